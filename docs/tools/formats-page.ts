import { readFileSync } from 'node:fs';
import path from 'node:path';
import { textLimits } from '@/lib/plan/document/text-limits';
import { type Column, columnKinds } from '@/lib/plan/import/columns';
import type { ImporterFieldPaths } from '@/lib/plan/import/foreign-cluster';
import type { SkipReasonsByPath } from '@/lib/plan/import/foreign-document';
import { meanings } from '@/lib/plan/import/import-ansible';
import { importK0sctl, k0sctlReasons } from '@/lib/plan/import/import-k0sctl';
import { importKubekey, kubekeyReasons } from '@/lib/plan/import/import-kubekey';
import { importRke, rkeReasons } from '@/lib/plan/import/import-rke';
import { importRoi, roiReasons } from '@/lib/plan/import/import-roi';
import { importSealos, sealosReasons } from '@/lib/plan/import/import-sealos';
import { type ImportFormat, type ImportReason, type ImportResult, importFormats } from '@/lib/plan/import/imported';
import { sshKeywords } from '@/lib/plan/import/read-ssh-config';
import messages from '@/messages/en/plan.json';

const root = path.resolve(import.meta.dirname, '../..');

/** The files that each format accepts. */
const files: Record<ImportFormat, string> = {
  slipway: '`plan.yaml`, exported from Slipway or stored in git. JSON is also accepted',
  roi: '`cluster.yaml` from Rainbond’s offline installer',
  rke: '`cluster.yml`',
  kubekey: 'KubeKey 3: `config.yaml`. KubeKey 4: `inventory.yaml`, followed by a `---` line and its `config.yaml`',
  sealos: '`Clusterfile`',
  k0sctl: '`k0sctl.yaml`',
  ansible:
    'INI, YAML, or the JSON output of `ansible-inventory --list` or an inventory script. Includes Kubespray inventories',
  sshConfig: '`~/.ssh/config`',
  csv: 'A table (`.xlsx`, CSV, Markdown or aligned text), lines such as `node-1 10.0.0.11`, ssh commands, or `/etc/hosts`',
};

const detectedBy: Record<Column, string> = {
  name: 'The header, or unique values such as `k8s-01`',
  address:
    'Values such as `10.0.0.11`, `10.0.0.11/24`, `ops@10.0.0.11:2222`, `10.0.0.11-13` or DNS names. If there are two address columns, the public one is used',
  internalAddress: 'A second address column. If a host has no other address, this one is also used as its `address`',
  port: 'The header, or values such as `22`, `2222` or `ssh/2222`',
  user: 'The header, or values such as `root` or `ubuntu`',
  password: 'A header that contains password, PW, 密码 or 口令. In a table without headers, the column after the user',
  login: 'Values such as `root/secret`',
  keyPath: 'The header, or paths of key files',
  sudoPassword: 'A password header that also contains sudo or become',
  roles: 'Values such as `Control Plane Node`, `master、etcd` or `计算节点`, or one column per role with check marks',
  domain: 'A header that contains rack, zone, 机柜 or 可用区',
  hypervisor: 'A header that contains ESXi, hypervisor or 宿主机. The value becomes the failure domain',
  jump: 'A header that contains jump, bastion or 跳板机',
  ignore: 'Any other column, such as BMC addresses or gateways. The import lists its header but never its values',
};

type Definition = {
  format: ImportFormat;
  sample: string;
  read: (text: string, name: string, asked: ImporterFieldPaths) => ImportResult;
  left: SkipReasonsByPath;
  /** Matches path segments that are sample-specific names. */
  named?: RegExp;
};

const samples = 'lib/plan/import';
const definitions: Definition[] = [
  { format: 'roi', sample: 'samples/roi-production.yaml', read: importRoi, left: roiReasons },
  { format: 'rke', sample: 'samples/rke-cluster.yml', read: importRke, left: rkeReasons },
  {
    ...{ format: 'kubekey', sample: 'cases/kubekey/cluster.yaml', read: importKubekey, left: kubekeyReasons.cluster },
    named: /(?<=auths\.)[\w.:]+?(?=\.\w+$)/,
  },
  {
    ...{ format: 'kubekey', sample: 'cases/kubekey/inventory-4.yaml', read: importKubekey },
    ...{ left: kubekeyReasons.inventory, named: /(?<=^spec\.hosts\.)[^.]+/ },
  },
  { format: 'sealos', sample: 'cases/sealos/Clusterfile', read: importSealos, left: sealosReasons },
  { format: 'k0sctl', sample: 'cases/k0sctl/k0sctl.yaml', read: importK0sctl, left: k0sctlReasons },
];

const formatNames = messages.import.formats;
const reasonTexts = messages.import.reasons;
const code = (texts: readonly string[]) => texts.map((text) => `\`${text}\``).join(', ');

/** The leaf fields that the importer accesses while reading the sample. */
function fieldsOf({ sample, read, named }: Definition): string[] {
  const asked: ImporterFieldPaths = new Set();
  const result = read(readFileSync(path.join(root, samples, sample), 'utf8'), 'sample', asked);
  if (!result.imported) throw new Error(`${sample}: ${JSON.stringify(result.errors)}`);
  const fields = [...new Set([...asked].map((field) => (named ? field.replace(named, '*') : field)))];
  return fields.filter((field) => field !== '' && !fields.some((other) => other.startsWith(`${field}.`))).toSorted();
}

function leftOf(reasons: SkipReasonsByPath): string[] {
  const byReason = Map.groupBy(Object.entries(reasons), ([, reason]) => reason);
  return [...byReason].map(([reason, places]: [ImportReason, [string, ImportReason][]]) => {
    return `| ${code(places.map(([place]) => place))} | ${reasonTexts[reason]} |`;
  });
}

export function formatsPage(): string {
  const sections = definitions.flatMap((definition) => [
    `### ${formatNames[definition.format]}${definition.sample.includes('inventory-4') ? ' 4' : ''}`,
    '',
    `Imported fields: ${code(fieldsOf(definition))}.`,
    '',
    '| Skipped fields | Reason |',
    '|---|---|',
    ...leftOf(definition.left),
    '',
  ]);
  return `${[
    '# Import formats',
    '',
    '<!-- Written by docs/tools/formats-page.ts from the readers: change those, then run `npx tsx docs/tools/write-pages.ts`. -->',
    '',
    '**Plans → Import a plan** and `./slipway plan import FILE` create a plan from any of these files. **Paste hosts** in the editor adds',
    'their hosts to a plan. All three use the same parsers. In the web interface, you can select, drop or paste a file.',
    '',
    '| Format | File |',
    '|---|---|',
    ...importFormats.map((format) => `| ${formatNames[format]} | ${files[format]} |`),
    '',
    '- The format is detected from the content. The file name is used only as the plan’s name.',
    '- Skipped and inferred values are listed with their line number and the reason.',
    '- A jump host without a role in the file stays a jump host and doesn’t become a node.',
    '  It is listed as skipped, and you can still select it in the editor.',
    '- Passwords are read literally: `012345` and `1e5` aren’t treated as numbers. They are stored as credentials, never in the plan.',
    '- Text files can be encoded in UTF-8, UTF-16, GB 18030 or Windows-1252, with any line endings. The last two encodings are inferred, and the import reports when it uses one.',
    `- A file can contain at most ${textLimits.bytes / 2 ** 20} MiB and ${textLimits.items.toLocaleString('en')} hosts (the Kubernetes node limit).`,
    '- The same limits apply to plan files. A `--facts` file can be up to 64 MiB as JSON or 1 MiB as YAML.',
    '- A YAML password that begins with `!`, `&`, `*`, `#` or `@` must be quoted. Values of unknown keys are never shown.',
    '- Import known_hosts files in **Settings → Host keys**, and a kubeconfig in **Plans → Existing cluster**.',
    '',
    '## Host tables',
    '',
    'Slipway detects the kind of each column from its values. Headers are optional hints, and up to 20 rows can precede them. To correct a column’s kind, use the selector',
    'above the column in the preview, or specify the column by number or header:',
    '',
    '    ./slipway plan import hosts.xlsx --column 3=address --column Remarks=ignore',
    '',
    'Slipway stacks side-by-side tables and joins address columns, unless your choices fit only the file’s own columns. The `Columns:` line shows the layout that was used.',
    '',
    '| Kind | Detected by |',
    '|---|---|',
    ...columnKinds.map((kind) => `| \`${kind}\` | ${detectedBy[kind]} |`),
    '',
    '- A table can have up to 256 columns, separated by tabs, commas, semicolons, vertical bars, their Chinese equivalents, or spaces. A first line such as `sep=;` sets the separator.',
    '- `-`, `N/A`, `<none>` and `无` are treated as empty cells. `同上` repeats the cell above.',
    '- JSON host lists, and notes such as `IP：10.0.0.11 用户：root` or `master: 10.0.0.11, 10.0.0.12`, are also read as tables.',
    '',
    'Specify a jump host as the name or address of another row, or as `user@address:port`. Separate multiple jump hosts with commas.',
    '',
    'In a plain list, each line contains addresses, a name and an address in either order, `user@address:port`, or an ssh command. Ranges such as',
    '`10.0.0.[11-13]` are supported, as is the `/etc/hosts` format, including aliases.',
    '',
    '### Rows and hosts',
    '',
    'Every IPv4 address in a table is either used or listed as skipped, except for netmasks, loopback addresses and text in passwords.',
    '',
    '| In the table | Result |',
    '|---|---|',
    '| A range: `10.0.0.11 ~ 13`, or columns `Start IP` and `End IP` | One host per address. Names can be a range or a list too: `cp01 ~ 03` |',
    '| A list: `10.0.0.11、10.0.0.12`, `10.0.0.11/12/13`, or lines in a cell | One host per address, if the row has as many names, or has no host name and the addresses share a /24, have three different last numbers, or look like one per zone in the role’s only row. Otherwise one host |',
    '| Names with addresses: `m1(10.0.0.11)、m2(10.0.0.12)` | One host per pair |',
    '| Names such as `master1` in the role column, and no name column | Used as both names and roles |',
    '| Empty role cells, as pasted from merged cells | The role above, if the hosts are unnamed or their names differ only in numbering. Write `-` for no role |',
    '| A column of addresses per role | One host per address |',
    '| A row per role, disk or interface of a host | One host with all roles and the first address |',
    '| Headings such as `Masters:` and `Workers:` | Roles for the rows below that have none |',
    '| A virtual IP | Skipped. With several control planes, a new plan uses it for the API, unless it is labelled for something else or there are several |',
    '| A network, reserved addresses, a default gateway, a DNS or NTP server | Skipped |',
    '',
    '### Workbooks',
    '',
    'Slipway reads the visible sheet that is most like a host list, and names it. To read another one, use the sheet selector in the preview, `--sheet NAME`,',
    'or `sheet` in `POST /api/v1/plans/import`, which takes the workbook in `fileBase64`.',
    '',
    '- A merged cell applies to every row that it spans. Hidden rows and struck-through text are skipped and listed.',
    '- The limits are 64 MiB for the file, 32 MiB for its uncompressed XML and 1 MiB for the sheet’s text. The API’s request size limit applies too.',
    '- Save `.xls`, `.ods` and encrypted workbooks as plain `.xlsx` first.',
    '',
    '## Ansible inventories',
    '',
    'Quoting, comments and variable precedence follow Ansible’s rules. Tests compare the results with recorded output of `ansible-inventory --list` (ansible-core 2.19).',
    'There is one intentional difference: numbers such as `0x10` are kept as written. `group_vars` and `host_vars` folders are not read.',
    '',
    'If some hosts are control planes or workers, those in other groups only, such as `ex_lb` or `harbor`, are skipped and listed. So are table rows with only an unknown role.',
    '`dns_domain` is read only from Kubespray’s inventories.',
    '',
    'Group names determine roles (`kube_control_plane`, `masters`, `kube_node`, `workers`, `etcd`). Host ranges are supported, such as `node[01:09]`, `cp-[a:c]`',
    'and `w[1:9:2]`. The first host in the `bastion` group is the jump host for all other hosts. For each setting, Slipway uses the first variable that is set:',
    '',
    '| Host or cluster setting | Variables |',
    '|---|---|',
    ...Object.entries(meanings).map(([meaning, names]) => `| ${meaning} | ${code(names)} |`),
    '',
    '## SSH configuration files',
    '',
    `Slipway reads ${code(sshKeywords)} and resolves them as \`ssh -G\` does. \`ProxyCommand\` is imported only if it runs ssh.`,
    '`Match` is evaluated for `all`, `host`, `originalhost` and `user`. Other criteria and `Include` are listed as skipped. Tests compare the results with `ssh -G`.',
    '',
    '## Cluster definitions from other installers',
    '',
    '`*` represents any list item or key.',
    '',
    ...sections,
  ]
    .join('\n')
    .trimEnd()}\n`;
}
