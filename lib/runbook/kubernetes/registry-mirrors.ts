import { hostsToml } from '@/lib/plan/sources/containerd-hosts';
import { imageServerOf } from '@/lib/plan/sources/login-hosts';
import { sourceProblems } from '@/lib/plan/sources/source-problems';
import { fileOrigins, type Sources } from '@/lib/plan/sources/sources';
import { certificatesPem } from '@/lib/text/pem';
import { CompileError } from '../compile-error';
import type { Context, Target } from '../context';
import { builtInRegistry } from '../rainbond/images/registry';
import type { SecretSpec, Step } from '../runbook';
import { file, step, stepId, verifyFilesScript } from '../step';

const certificates = '/etc/containerd/mirrors-ca.crt';

/** First line of each generated file. It marks the files that Slipway may delete. */
const mark = '# Written by Slipway from the mirrors of the plan, and again by its next install.';

type Plan = Context['plan'];

/**
 * Returns the plan's download sources. Returns null if there are none, which leaves containerd unchanged.
 *
 * @throws CompileError for invalid sources
 */
function chosenSources(plan: Plan): Sources | null {
  const { artifacts } = plan;
  const sources = artifacts.kind === 'online' ? artifacts.sources : undefined;
  if (!sources) return null;
  const [problem] = sourceProblems(sources);
  if (!problem) return { ...sources, mirrors: { ...signedInDirectly(plan, sources), ...sources.mirrors } };
  const path = ['artifacts.sources', ...problem.path].join('.');
  throw new CompileError('value-unusable', { path, found: problem.found });
}

/** Lists Rainbond's image registry as its own mirror, because containerd needs an entry to authenticate later pulls. */
function signedInDirectly(plan: Plan, { logins }: Sources): Sources['mirrors'] {
  const host = imageServerOf(plan);
  return host !== '' && Object.hasOwn(logins, host) ? { [host]: [`https://${host}`] } : {};
}

/** The application registry isn't mirrored, because a mirror would lack newly pushed images. */
const ownRegistry = ({ registry }: Plan): string => (registry.kind === 'external' ? registry.address : builtInRegistry);

function mirroredRegistries(plan: Plan, { mirrors }: Sources): string[] {
  return Object.keys(mirrors)
    .filter((origin) => !fileOrigins.includes(origin) && origin !== ownRegistry(plan))
    .sort();
}

/** Login secrets by mirror host. */
function loginSecrets({ logins }: Sources): Map<string, SecretSpec> {
  const named = Object.entries(logins).filter(([, { credential }]) => credential !== '');
  return new Map(
    named.map(([host, { user, credential }]) => [
      host,
      { id: `mirror-${host}`, scope: 'credential', credential, part: 'password', user },
    ]),
  );
}

/** Login secrets of only those mirrors that containerd uses. */
export function mirrorSecrets(plan: Plan): SecretSpec[] {
  const sources = chosenSources(plan);
  if (!sources) return [];
  const texts = filesOf(plan, sources).map(({ content }) => content);
  return [...loginSecrets(sources).values()].filter(({ id }) => texts.some((text) => text.includes(`@{secret:${id}|`)));
}

function filesOf(plan: Plan, sources: Sources) {
  const secrets = loginSecrets(sources);
  const authorizationFor = (host: string) => {
    const secret = secrets.get(host);
    return secret ? `Basic @{secret:${secret.id}|base64}` : '';
  };
  const hosts = mirroredRegistries(plan, sources).map((registry) => {
    const text = hostsToml(registry, sources, { ca: certificates, authorizationFor }) ?? '';
    const mode = text.includes('@{secret:') ? '0600' : '0644';
    return file(`/etc/containerd/certs.d/${registry}/hosts.toml`, mode, `${mark}\n${text}`);
  });
  const trusted = hosts.some(({ content }) => content.includes(certificates));
  return [...hosts, ...(trusted ? [file(certificates, '0644', `${certificatesPem(sources.ca).trim()}\n`)] : [])];
}

/**
 * Writes the plan's mirrors into containerd's registry configuration, so that applications use them too. Registries
 * removed from the plan are accessed directly again. Null if the plan has no mirror table.
 */
export function registryMirrors({ plan }: Context, host: Target): Step | null {
  const sources = chosenSources(plan);
  if (!sources) return null;
  const files = filesOf(plan, sources);
  const registries = mirroredRegistries(plan, sources);
  const former = `former() {
  local file folder
  for file in /etc/containerd/certs.d/*/hosts.toml; do
    [ -f "$file" ] && [ "$(head -n 1 "$file")" = '${mark}' ] || continue
    folder=\${file%/hosts.toml}
    [[ ' ${registries.join(' ')} ' == *" \${folder##*/} "* ]] || echo "$file"
  done
}`;
  return step({
    action: 'registry-mirrors',
    host: host.name,
    phase: 'runtime',
    needs: [stepId('container-runtime', host)],
    files,
    observe: `${verifyFilesScript(files)}
${former}
[ -z "$(former)" ] || exit 1`,
    act: `${former}
former | while read -r file; do
  rm -f "$file"
  rmdir --ignore-fail-on-non-empty "$(dirname "$file")"
done
echo 'Registries with containerd mirrors: ${registries.join(', ') || 'none'}'`,
    verify: `${verifyFilesScript(files)}
${former}
[ -z "$(former)" ] || { echo "not removed: $(former)" >&2; exit 1; }
grep -q 'config_path.*/etc/containerd/certs.d' /etc/containerd/config.toml || { echo 'containerd does not read /etc/containerd/certs.d: config_path is not set in /etc/containerd/config.toml' >&2; exit 1; }`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
