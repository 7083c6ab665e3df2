import type { PlanHost } from '../schema';

type AnyRole = PlanHost['roles'][number];

/** Two-word roles are matched first, so that a MySQL primary isn't taken for a control plane. */
const compounds: [AnyRole, RegExp][] = [
  ['nfs-primary', /\bnfs ?(primary|servers?)\b/g],
  ['nfs-secondary', /\bnfs ?secondary\b/g],
  ['mysql-primary', /\bmysql ?primary\b/g],
  ['mysql-replica', /\bmysql ?replicas?\b/g],
];

/** Keywords that identify a role anywhere in a phrase. */
const stems: [AnyRole, RegExp][] = [
  [
    'control-plane',
    /\b(control ?planes?|masters?|controllers?|control|ctrl|cp|managers?|apiserver(?! (s?lb|vip|endpoint|load|proxy|负载)))\b|主?控制(平面|面|器)?(?!台)|主控|管控|(管理|主)(?=节点| *$)/g,
  ],
  ['etcd', /\betcds?\b/g],
  [
    'worker',
    /\b(workers?|work|minions?|slaves?|computes?|data ?planes?|kube let)\b|工作(负载)?|计算|(从|子|业务|应用)(?=节点| *$)/g,
  ],
  ['gateway', /\b(gateways?|ingress)\b|网关/g],
  ['build', /\b(builds?|builders?|chaos)\b|构建/g],
];

/** Excludes other software's masters and workers, and negated roles. */
const notOurs =
  /\b(mysql|mariadb|db|database|redis|mongo\w*|postgres\w*|pg|es|elastic\w*|kafka|spark|hadoop|jenkins|gitlab|salt|puppet|ansible|nfs|ceph|dns|lb|load ?balancers?|haproxy|keepalived|nginx|harbor|domain|non?|not|del|remove)\b|数据库|存储|负载均衡|镜像仓库|非/;
/** Programs in a list of a node's components that add no role. */
const nodePrograms = /\b(kube (proxy|adm|ctl)|(kube )?scheduler|containerd|docker|flanneld?|calico|coredns)\b/g;
const kubernetes = /k8s|k3s|k0s|rke2?\b|kubernetes|kube|\brbd|rainbond/g;
const machine = /\b(nodes?|servers?|agents?|hosts?|machines?|vms?)\b|节点|服务器|主机/g;
const filler =
  /\b(kube|cluster|group|role|and|new|prod|production|test|dev|staging)\b|集群|[含兼和与及一二三四五六七八九十号]/g;

/** Normalizes a phrase to lowercase words without digits or punctuation. Kubernetes synonyms become `kube`. */
const wordsOf = (phrase: string) =>
  phrase
    .normalize('NFKC')
    .replace(/([a-z])([A-Z](?=[a-z]))|_/g, '$1 $2')
    .toLowerCase()
    .replace(/(?<![a-z])(master|worker|etcd)(?=node)/g, '$1 ')
    .replace(kubernetes, ' kube ')
    .replace(/\P{L}+/gu, ' ')
    .replace(/ingress controllers?/, 'ingress')
    .trim();

const unknownIn = (words: string) => words.replace(machine, ' ').replace(filler, ' ').replace(/ +/g, ' ').trim();

export const namesOtherSoftware = (phrase: string): boolean => notOurs.test(wordsOf(phrase));

/** Whether the group names follow K3s or RKE2, where "server" means a control plane node rather than any machine. */
export function serversAreControlPlanes(phrases: Iterable<string>): boolean {
  return Array.from(phrases).some(
    (phrase) => /k3s|rke2/i.test(phrase) || /^(kube )?agents?( ?(nodes?|节点))?$/.test(wordsOf(phrase)),
  );
}

/**
 * Extracts the roles and unrecognised words from a group name or a phrase such as `Control Plane Node 2`.
 * @param servers see `serversAreControlPlanes`
 */
export function rolesOfPhrase(phrase: string, servers = false): { roles: AnyRole[]; unknown: string } {
  const words = wordsOf(phrase);
  const found: { role: AnyRole; at: number }[] = [];
  let rest = words;
  const take = (patterns: typeof stems) => {
    for (const [role, pattern] of patterns) {
      const at = rest.search(pattern);
      if (at >= 0) found.push({ role, at });
      rest = rest.replace(pattern, (match) => ' '.repeat(match.length));
    }
  };
  take(compounds);
  // Only a word before the role qualifies it: `redis master`, but not `master nfs`.
  const other = rest.search(notOurs);
  if (other < 0 || stems.some(([, stem]) => rest.slice(0, other).search(stem) >= 0)) take(stems);
  const unknown = unknownIn(rest);
  const roles = found.sort((a, b) => a.at - b.at).map(({ role }) => role);
  if (unknown === 'mysql' || unknown === 'ceph') return { roles: [...roles, unknown], unknown: '' };
  if (roles.length > 0) return { roles, unknown: unknownIn(rest.replace(nodePrograms, ' ')) };
  if (words !== '' && words.replace(nodePrograms, '').trim() === '') return { roles, unknown: '' };
  // Words such as "node" imply a role only when unqualified: a storage node isn't a worker.
  const alone = unknown === '' || /\bkube (node|agent|server)s?$/.test(words);
  if (alone && servers && /\bservers?\b/.test(words)) return { roles: ['control-plane'], unknown: '' };
  if (alone && /\b(node|agent)s?\b/.test(words)) return { roles: ['worker'], unknown: '' };
  return { roles: [], unknown: phrase.trim() };
}

/** The phrases of a cell such as `master, etcd`. */
export const phrasesOf = (cell: string): string[] => cell.split(/[,;|+/、&\n]+/).filter((each) => each.trim() !== '');
