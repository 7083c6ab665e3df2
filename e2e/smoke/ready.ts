import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { z } from 'zod';

/**
 * A client for the real or stub Rainbond console. It deploys applications as a user would, independently of Slipway.
 */

export type Login = { user: string; password: string };

export type Application = {
  alias: string;
  /** The application's domain at the gateway. */
  host: string;
  /** @param word letters, digits and dashes, at most 64 */
  write(word: string): Promise<void>;
  read(): Promise<string>;
  /** Redeploys through the queue, builder and worker, and waits for a new pod. Rejects at once on an API error. */
  redeploy(timeoutMs?: number): Promise<void>;
  remove(): Promise<void>;
};

type ComponentSpec = {
  name: string;
  image: string;
  port: number;
  protocol: 'http' | 'tcp';
  stateful?: boolean;
  /** Rainbond's default is amd64. */
  arch?: string;
  /** The mount path. */
  volume?: string;
  env?: Record<string, string>;
  /** The ID of a component that this one depends on. */
  dependsOn?: string;
};

/** `port` is the port that the Dockerfile exposes. */
type SourceSpec = { name: string; gitUrl: string; port: number };

type Component = {
  alias: string;
  /** Exposes the component's port through the gateway and returns its domain. */
  publish(): Promise<string>;
  /** Resolves when a new pod runs. */
  deploy(timeoutMs?: number): Promise<void>;
  /** Resolves when `replicas` pods are running. The component must already be deployed. */
  scale(replicas: number): Promise<void>;
};

export type RainbondConsole = {
  /** Returns the new application's ID. Replaces an application with the same name. */
  createApplication(name: string): Promise<number>;
  addComponent(application: number, spec: ComponentSpec): Promise<Component & { id: string }>;
  /** Requires the real Rainbond. */
  addSourceComponent(application: number, spec: SourceSpec): Promise<Component>;
  /** Resolves when the console accepts the action. Stopping deletes a component's workload and keeps its claims. */
  operate(alias: string, action: 'start' | 'stop'): Promise<unknown>;
  /** Returns the application names. */
  applications(): Promise<string[]>;
  /**
   * Deploys the test server and waits until it responds through the gateway. Replaces an application with the same
   * name. Set `gateway` for a console outside the cluster.
   */
  deploy(
    name: string,
    options?: { volume?: boolean; timeoutMs?: number; image?: string; gateway?: string },
  ): Promise<Application>;
};

/** The install's test server, which stays in the built-in registry (lib/runbook/rainbond/verify/test-server.ts). */
const testImage = 'goodrain.me/slipway-proof/server:amd64';
const usualTimeoutMs = 240_000;

type Sent = { method: string; path: string; headers: Record<string, string>; body?: string };

/** Uses a new connection each time: a keep-alive connection would hang after its host is killed. */
function send(host: string, at: number, { body = '', headers, ...options }: Sent, timeoutMs: number) {
  return new Promise<{ status: number; text: string }>((resolve, reject) => {
    // The Rainbond console returns 500 for a login request without a User-Agent.
    const all = { ...headers, 'user-agent': 'slipway-test', 'content-length': String(Buffer.byteLength(body)) };
    const signal = AbortSignal.timeout(timeoutMs);
    request({ ...options, host, port: at, headers: all, agent: false, signal }, (response) => {
      response
        .toArray()
        .then((parts) => resolve({ status: response.statusCode ?? 0, text: Buffer.concat(parts).toString() }), reject);
    })
      .on('error', reject)
      .end(body);
  });
}

/** Returns the application's response body. Rejects unless the status is 200. */
export async function requestThroughGateway(
  entry: string,
  host: string,
  method: string,
  path: string,
): Promise<string> {
  const { status, text } = await send(entry, 80, { method, path, headers: { host } }, 5000);
  if (status !== 200) throw new Error(`${method} http://${host}${path}: ${status} ${text.slice(0, 200)}`);
  return text;
}

async function until<T>(what: string, timeoutMs: number, attempt: () => Promise<T>): Promise<T> {
  const end = Date.now() + timeoutMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > end) throw new Error(`Waited ${timeoutMs / 1000} s for ${what}: ${error}`);
      await sleep(1000);
    }
  }
}

const answerSchema = z.object({
  code: z.literal(200),
  data: z.object({ bean: z.unknown(), list: z.unknown() }).partial(),
});
const podList = z.array(z.object({ pod_name: z.string(), pod_status: z.string() })).nullish();
const podsSchema = z.object({ new_pods: podList, old_pods: podList }).catch({});

/** @param entry the applications' virtual IP or load balancer address */
export async function signIn(entry: string, { user, password }: Login, consolePort = 7070): Promise<RainbondConsole> {
  async function call(sent: Sent) {
    const { status, text } = await send(entry, consolePort, { ...sent, path: `/console/${sent.path}` }, 20_000);
    const answer = status === 200 ? answerSchema.safeParse(JSON.parse(text)) : null;
    if (!answer?.success) throw new Error(`${sent.method} ${sent.path}: ${status} ${text.slice(0, 300)}`);
    return answer.data.data;
  }
  const signedIn = await call({
    method: 'POST',
    path: 'users/login',
    headers: { 'content-type': 'application/x-www-form-urlencoded' },
    body: new URLSearchParams({ nick_name: user, password }).toString(),
  });
  const { token } = z.object({ token: z.string() }).parse(signedIn.bean);
  const team = (method: string, path: string, body?: object) =>
    call({
      method,
      path: `teams/default/${path}${path.includes('?') ? '&' : '?'}region_name=rainbond`,
      headers: { 'content-type': 'application/json', authorization: `GRJWT ${token}` },
      body: body && JSON.stringify(body),
    });

  const groups = async () =>
    z.array(z.object({ group_name: z.string(), group_id: z.number() })).parse((await team('GET', 'groups')).list);

  async function remove(name: string): Promise<void> {
    for (const { group_name, group_id } of await groups())
      if (group_name === name) await team('DELETE', `groups/${group_id}/handle`);
  }

  async function createApplication(name: string): Promise<number> {
    await remove(name);
    const group = await team('POST', 'groups', { app_name: name, k8s_app: name, region_name: 'rainbond' });
    return z.object({ group_id: z.number() }).parse(group.bean).group_id;
  }

  async function addComponent(application: number, spec: ComponentSpec): Promise<Component & { id: string }> {
    const { name, image, port, protocol, stateful, arch, volume, env = {}, dependsOn } = spec;
    const component = await team('POST', 'apps/docker_run', {
      group_id: application,
      image_type: 'docker_image',
      docker_cmd: image,
      arch,
      service_cname: name,
      k8s_component_name: name,
    });
    const alias = z.object({ service_alias: z.string() }).parse(component.bean).service_alias;
    await team('PUT', `apps/${alias}/buildsource`, { service_source: 'docker_run', image, cmd: '', arch });
    // The deployment type determines the access mode of volumes that are added later.
    if (stateful) await team('PUT', `apps/${alias}/deploytype`, { extend_method: 'state_singleton' });
    for (const [attr_name, attr_value] of Object.entries(env))
      await team('POST', `apps/${alias}/envs`, { name: '', attr_name, attr_value, scope: 'inner' });
    await team('POST', `apps/${alias}/ports`, { port, protocol, is_inner_service: true });
    const data = { volume_name: 'data', volume_path: volume, volume_type: 'share-file', volume_capacity: 1 };
    if (volume) await team('POST', `apps/${alias}/volumes`, data);
    const created = await createInRegion(alias, port);
    if (dependsOn) await team('POST', `apps/${alias}/dependency`, { dep_service_id: dependsOn });
    return { ...created, id: z.object({ service_id: z.string() }).parse(component.bean).service_id };
  }

  async function addSourceComponent(application: number, { name, gitUrl, port }: SourceSpec): Promise<Component> {
    const component = await team('POST', 'apps/source_code', {
      group_id: application,
      code_from: 'gitlab_manual',
      server_type: 'git',
      git_url: gitUrl,
      code_version: 'master',
      service_cname: name,
      k8s_component_name: name,
      arch: 'amd64',
    });
    const alias = z.object({ service_alias: z.string() }).parse(component.bean).service_alias;
    const started = await team('POST', `apps/${alias}/check`, {});
    const { check_uuid } = z.object({ check_uuid: z.string() }).parse(started.bean);
    const ended = z.looseObject({ check_status: z.enum(['success', 'failure']) });
    // Reading the result saves the detected language and port.
    const result = await until(`the detection of ${gitUrl}`, usualTimeoutMs, async () =>
      ended.parse((await team('GET', `apps/${alias}/check?check_uuid=${check_uuid}`)).bean),
    );
    if (result.check_status === 'failure') throw new Error(`Rainbond rejected ${gitUrl}: ${JSON.stringify(result)}`);
    return createInRegion(alias, port);
  }

  async function createInRegion(alias: string, port: number): Promise<Component> {
    await team('POST', `apps/${alias}/build`, { is_deploy: false });
    return {
      alias,
      publish: () => publish(alias, port),
      deploy: (timeoutMs = usualTimeoutMs) => redeploy(alias, timeoutMs),
      scale: (replicas) => scale(alias, replicas),
    };
  }

  async function publish(alias: string, port: number): Promise<string> {
    await team('PUT', `apps/${alias}/ports/${port}`, { action: 'open_outer' });
    const ports = z.tuple([z.object({ bind_domains: z.tuple([z.object({ domain_name: z.string() })]) })]);
    return ports.parse((await team('GET', `apps/${alias}/ports`)).list)[0].bind_domains[0].domain_name;
  }

  const pods = async (alias: string) => podsSchema.parse((await team('GET', `apps/${alias}/pods`)).list);

  async function scale(alias: string, replicas: number): Promise<void> {
    // The console returns 409 until the previous action has ended.
    await until(`${alias} to be scaled`, usualTimeoutMs, () =>
      team('POST', `apps/${alias}/horizontal`, { new_node: replicas }),
    );
    await until(`${replicas} pods of ${alias}`, usualTimeoutMs, async () => {
      const now = (await pods(alias)).new_pods ?? [];
      if (now.filter((pod) => pod.pod_status === 'RUNNING').length !== replicas) throw new Error(JSON.stringify(now));
    });
  }

  async function redeploy(alias: string, timeoutMs: number): Promise<void> {
    const before = await pods(alias);
    const known = [...(before.new_pods ?? []), ...(before.old_pods ?? [])].map((pod) => pod.pod_name);
    await team('POST', `apps/${alias}/deploy`, {});
    await until(`a new pod of ${alias}`, timeoutMs, async () => {
      const now = (await pods(alias)).new_pods ?? [];
      if (!now.some((pod) => pod.pod_status === 'RUNNING' && !known.includes(pod.pod_name)))
        throw new Error(JSON.stringify(now));
    });
  }

  return {
    createApplication,
    addComponent,
    addSourceComponent,
    operate: (alias, action) =>
      until(`${alias} to ${action}`, usualTimeoutMs, () => team('POST', `apps/${alias}/${action}`, {})),
    applications: async () => (await groups()).map(({ group_name }) => group_name),
    async deploy(name, { volume = true, timeoutMs = usualTimeoutMs, image = testImage, gateway = entry } = {}) {
      const server = await addComponent(await createApplication(name), {
        name: 'server',
        image,
        port: 8080,
        protocol: 'http',
        ...(volume && { volume: '/data' }),
      });
      const host = await server.publish();
      await server.deploy(timeoutMs);
      const ask = (method: string, path: string) => requestThroughGateway(gateway, host, method, path);
      await until(`${host} at the entry`, timeoutMs, () => ask('GET', '/'));
      return {
        alias: server.alias,
        host,
        read: () => ask('GET', '/'),
        async write(word) {
          const stored = await ask('PUT', `/${word}`);
          if (stored !== word) throw new Error(`${host} stored '${stored}' instead of '${word}'`);
        },
        redeploy: server.deploy,
        remove: () => remove(name),
      };
    },
  };
}

/** Fetches the Rainbond administrator's login from Slipway, using the page's session. */
export async function loginOf(page: Page, consoleUrl: string, planId: string): Promise<Login & { url: string }> {
  const answer = await page.request.get(`${consoleUrl}/api/plans/${planId}/rainbond-login`);
  if (!answer.ok()) throw new Error(`Rainbond's login: ${answer.status()} ${await answer.text()}`);
  return z.object({ url: z.string(), user: z.string(), password: z.string() }).parse(await answer.json());
}

/** Returns whether anonymous registration is rejected with 403. */
export async function registrationIsClosed(entry: string): Promise<boolean> {
  const password = 'a-long-password';
  const body = JSON.stringify({
    user_name: 'stranger',
    email: 'stranger@example.com',
    password,
    password_repeat: password,
  });
  const sent = {
    method: 'POST',
    path: '/console/users/register',
    headers: { 'content-type': 'application/json' },
    body,
  };
  return (await send(entry, 7070, sent, 20_000)).status === 403;
}
