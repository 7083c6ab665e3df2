import { stringify } from 'yaml';
import type { DocumentError } from '../document/document-error';
import { type Path, readYaml, splitDocuments } from '../document/read-yaml';
import type { PlanHop, PlanHost } from '../schema';
import { ForeignDocument, type SkipReasonsByPath } from './foreign-document';
import type { ImportResult } from './imported';
import { nodeNames } from './node-names';
import { excludeNonMembers } from './non-members';
import { importedPlan } from './plan-of-hosts';
import type { SecretList } from './secret-list';

/** The fields that an importer reads, for docs/reference/formats.md. `*` matches any one key. */
export type ImporterFieldPaths = Set<string>;

/** A host in another installer's configuration. `path` locates it in the document. */
export type ForeignHost = {
  /** The name in the file; '' if unnamed. */
  given: string;
  path: Path;
  address: string;
  internalAddress: string;
  user: string;
  port: number | undefined;
  via?: PlanHop[];
  roles: PlanHost['roles'];
};

export type ForeignCluster = {
  name: string;
  hosts: readonly ForeignHost[];
  /** The remaining plan fields. */
  rest: object;
  secrets: SecretList;
};

/** Parses a multi-document YAML text and collects all errors. At least one document is required. */
export function readDocuments(
  text: string,
  reasons: SkipReasonsByPath,
  asked?: ImporterFieldPaths,
): { documents: ForeignDocument[]; errors: DocumentError[] } {
  const readings = splitDocuments(text).map((part) => readYaml(part));
  const none: DocumentError = { code: 'noHosts', line: 1, column: 1, path: '', found: '', needed: '' };
  if (readings.length === 0) return { documents: [], errors: [none] };
  return {
    documents: readings.flatMap((yaml) => ('placeOf' in yaml ? [new ForeignDocument(yaml, reasons, asked)] : [])),
    errors: readings.flatMap(({ errors }) => errors),
  };
}

/** Builds the plan, naming its hosts and listing the fields that weren't imported. */
export function planOfCluster(
  documents: readonly ForeignDocument[],
  { name, hosts, rest, secrets }: ForeignCluster,
): ImportResult {
  const [file] = documents;
  if (file && hosts.length === 0 && documents.every(({ errors }) => errors.length === 0)) file.say('noHosts', [], '');
  const errors = documents.flatMap((document) => document.errors);
  if (errors.length > 0) return { imported: null, errors };
  const named = hosts.map(({ given, path }) => ({
    given,
    path: given,
    line: file?.lineOf(path) ?? 1,
    hasPurpose: true,
  }));
  const { names, guesses } = nodeNames(named);
  const whole = importedPlan({
    name,
    hosts: hosts.map(({ address, internalAddress, user, port, via, roles }, index) => ({
      name: names[index],
      address,
      internalAddress: internalAddress === address ? '' : internalAddress,
      ssh: { user, port, ...(via ? { via } : {}) },
      roles: [...new Set(roles)],
    })),
    entry: { api: { kind: 'host' }, application: { kind: 'none' } },
    ...rest,
  });
  const { plan, nonMembers, notes } = excludeNonMembers(whole, named, secrets);
  guesses.push(...documents.flatMap((document) => document.guesses));
  const listed = documents.flatMap((document) => document.notCarriedOver());
  const notCarriedOver = [...listed, ...notes].sort((a, b) => a.line - b.line);
  return { imported: { plan, nonMembers, notCarriedOver, guesses, secrets: secrets.of(name) }, errors: [] };
}

/** Extracts the Kubernetes version from `1.30.2+k0s.0` or `v1.28.7-rancher1-1`. Reports an unparsable value. */
export function releaseOf(file: ForeignDocument, path: Path, written = file.text(...path)): { version?: string } {
  const release = /^v?(\d+\.\d+\.\d+)(?:[-+].*)?$/.exec(written)?.[1];
  if (written !== '' && release === undefined) file.note(path, 'unusable', written);
  return release === undefined ? {} : { version: `v${release}` };
}

/**
 * The CNI plugin. An unsupported one is reported and replaced by flannel.
 * @param usual the installer's default
 */
export function cniOf(file: ForeignDocument, path: Path, usual: string): 'flannel' | 'calico' | 'cilium' | 'existing' {
  const plugin = (file.text(...path) || usual).toLowerCase();
  if (plugin === 'flannel' || plugin === 'calico' || plugin === 'cilium') return plugin;
  if (plugin === 'none' || plugin === 'custom') return 'existing';
  file.note(path, 'otherCni', plugin);
  return 'flannel';
}

/**
 * A kubeadm override that adds SANs to the API server certificate.
 * @param from the source field
 */
export function certificateNames(names: readonly string[], from: string): string {
  if (names.length === 0) return '';
  const document = {
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    kind: 'ClusterConfiguration',
    apiServer: { certSANs: names },
  };
  return `# ${from}\n${stringify(document)}`;
}

/**
 * Reads a login's password, key and key file. `SecretList.addLogin` uses the first that is set; the rest are reported.
 */
export function loginOf(file: ForeignDocument, fields: Record<'password' | 'key' | 'keyFile', Path>) {
  const key = file.secret(...fields.key);
  const login = {
    password: file.secret(...fields.password),
    key: key && `${key.trimEnd()}\n`,
    keyFile: file.text(...fields.keyFile),
  };
  const given = (['password', 'key', 'keyFile'] as const).filter((field) => login[field] !== '');
  for (const field of given.slice(1)) file.leave(fields[field], 'oneLogin');
  return login;
}
