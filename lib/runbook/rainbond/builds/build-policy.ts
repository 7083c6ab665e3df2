import { registryNameAddress } from '@/lib/plan/images/registry-name';
import { policyApiVersion } from '@/lib/plan/kubernetes/failover';
import { buildCaOf } from '@/lib/plan/rainbond/build-registries';
import { sharesPackages } from '@/lib/plan/rainbond/uploaded-packages';
import type { Plan } from '@/lib/plan/schema';
import { builtInRegistry } from '../images/registry';
import { namespace } from '../names';
import { proxySecretName, proxyVariables } from './builder-variables';
import { buildKitConfig } from './buildkit-config';
import { hostPackagesFolder, packagesMount, packagesVolume } from './packages';

const name = 'slipway-builds';
const caFolder = '/etc/slipway-ca';

/**
 * A build pod mutation. `patches` are CEL lists of JSON patches, applied in order. `expected` is text that the mutated
 * pod must contain.
 */
type Mutation = { patches: string[]; expected: string };

/** CEL accepts a map with values of different types only if each is `dyn`. */
function literal(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const entries = Object.entries(value).map(([key, each]) => `${JSON.stringify(key)}: dyn(${literal(each)})`);
  return `{${entries.join(', ')}}`;
}

const patch = (op: string, path: string, value: unknown) =>
  `[JSONPatch{op: "${op}", path: ${path}, value: ${literal(value)}}]`;

/** @param list the list's CEL path, relative to the pod spec */
const pointerTo = (list: string) => `/spec/${list.replace('[0].', '/0/')}`;

/** Replaces `field` of the first item that passes `test`, a CEL condition on `item`. */
function replace(list: string, test: string, field: string, value: unknown, otherwise = '[]'): string {
  const items = `object.spec.${list}`;
  const path = `"${pointerTo(list)}/" + string(${items}.map(item, ${test}).indexOf(true)) + "${field}"`;
  return `has(${items}) && ${items}.exists(item, ${test}) ? ${patch('replace', path, value)} : (${otherwise})`;
}

/** Adds a list item, or replaces the item with the same name. */
function put<Item extends { name: string }>(list: string, item: Item): string {
  const at = pointerTo(list);
  const add = `has(object.spec.${list}) ? ${patch('add', `"${at}/-"`, item)} : ${patch('add', `"${at}"`, [item])}`;
  return replace(list, `item.name == "${item.name}"`, '', item, add);
}

/** rbd-chaos resolves the registry to the first listed gateway pod, ready or not (`getHostAlias`). */
const registryAddress = (address: string): Mutation => ({
  patches: [replace('hostAliases', `"${builtInRegistry}" in item.hostnames`, '/ip', address)],
  expected: `"${address}"`,
});

/** Every build overwrites Rainbond's own ConfigMap, so editing that has no effect. */
const configuration: Mutation = {
  patches: [replace('volumes', 'item.name == "buildkittoml" && has(item.configMap)', '/configMap/name', name)],
  expected: `"${name}"},"name":"buildkittoml"`,
};

/**
 * The `ca` setting in buildkitd.toml isn't enough, because buildctl fetches registry tokens itself and doesn't read
 * that file.
 */
const trust: Mutation = {
  patches: [
    put('volumes', { name, configMap: { name, items: [{ key: 'ca.crt', path: 'ca.crt' }] } }),
    put('containers[0].volumeMounts', { name, mountPath: caFolder }),
    put('containers[0].env', { name: 'SSL_CERT_DIR', value: `/etc/ssl/certs:${caFolder}` }),
  ],
  expected: caFolder,
};

/** Rainbond passes the proxy to BuildKit only from 6.9.8, with the password in the pod's spec, and never to RUN instructions. */
function proxy(variables: { name: string }[]): Mutation {
  const args = 'object.spec.containers[0].args';
  // Insert these before the component's build arguments, which take precedence.
  const buildArguments = variables.map(({ name }) =>
    patch('add', '"/spec/containers/0/args/1"', `--opt=build-arg:${name}=$(${name})`),
  );
  return {
    patches: [
      ...variables.map((variable) => put('containers[0].env', variable)),
      `has(${args}) && "dockerfile.v0" in ${args} && ${args}[0] == "build" ? ${buildArguments.join(' + ')} : []`,
    ],
    expected: proxySecretName,
  };
}

/** Buildpacks and generated Dockerfiles mount a package's own folder from the host. */
function packageFolder(): Mutation {
  const prefix = `${hostPackagesFolder}/`;
  const indexIn = (list: string) => `string(object.spec.${list}.map(item, item.name).indexOf(volume.name))`;
  const forEach = (change: string) =>
    `has(object.spec.volumes) ? object.spec.volumes.filter(volume, has(volume.hostPath) && volume.hostPath.path.startsWith("${prefix}")).map(volume, JSONPatch{${change}}) : []`;
  return {
    patches: [
      forEach(
        `op: "add", path: "/spec/containers/0/volumeMounts/" + ${indexIn('containers[0].volumeMounts')} + "/subPath", value: volume.hostPath.path.substring(${prefix.length})`,
      ),
      forEach(
        `op: "replace", path: "/spec/volumes/" + ${indexIn('volumes')}, value: {"name": dyn(volume.name), "persistentVolumeClaim": dyn(${literal(packagesVolume.persistentVolumeClaim)})}`,
      ),
    ],
    expected: '"subPath":"components/',
  };
}

/** A build of a package's own Dockerfile mounts the host's whole /grdata, and names the folder in an argument. */
function packageContext(): Mutation {
  const args = 'object.spec.containers[0].args';
  const readsPackage = `has(${args}) && ${args}.exists(arg, arg.startsWith("context=${packagesMount.mountPath}/"))`;
  return {
    patches: [put('volumes', packagesVolume), put('containers[0].volumeMounts', packagesMount)].map(
      (change) => `${readsPackage} ? (${change}) : []`,
    ),
    expected: `"mountPath":"${packagesMount.mountPath}"`,
  };
}

/**
 * Builds the admission policy for Rainbond's build pods and the files that it mounts. Returns no objects if the pods
 * need no changes.
 */
export function buildPolicy(plan: Plan) {
  const address = registryNameAddress(plan);
  const config = buildKitConfig(plan);
  const ca = buildCaOf(plan);
  const variables = proxyVariables(plan);
  const mutations = [
    ...(address ? [registryAddress(address)] : []),
    ...(config ? [configuration] : []),
    ...(ca ? [trust] : []),
    ...(variables.length > 0 ? [proxy(variables)] : []),
    ...(sharesPackages(plan) ? [packageFolder(), packageContext()] : []),
  ];
  if (mutations.length === 0) return { objects: [], expected: [] };
  const apiVersion = policyApiVersion(plan);
  const data = { ...(config && { buildkittoml: config }), ...(ca && { 'ca.crt': `${ca}\n` }) };
  const spec = {
    matchConstraints: {
      resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
      objectSelector: { matchLabels: { job: 'codebuild' } },
    },
    failurePolicy: 'Fail',
    reinvocationPolicy: 'Never',
    mutations: mutations
      .flatMap(({ patches }) => patches)
      .map((expression) => ({ patchType: 'JSONPatch', jsonPatch: { expression } })),
  };
  return {
    objects: [
      ...(config || ca ? [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data }] : []),
      { apiVersion, kind: 'MutatingAdmissionPolicy', metadata: { name }, spec },
      { apiVersion, kind: 'MutatingAdmissionPolicyBinding', metadata: { name }, spec: { policyName: name } },
    ],
    expected: mutations.map(({ expected }) => expected),
  };
}
