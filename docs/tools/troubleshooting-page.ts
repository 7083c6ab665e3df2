import type { Language } from '@/lib/i18n/languages';
import { textsOf } from '@/lib/i18n/messages';
import { renderPlaceholderNames } from './preflight-page';

type Section = {
  /** Message key prefixes. Each maps error codes to a message, or to a cause and a remedy. */
  texts: string[];
  heading: string;
  about: string;
  columns: string[];
};

const intro: Record<Language, string[]> = {
  en: [
    '# Troubleshooting',
    '',
    'Start on the [cluster page](cluster-page.md), which lists each problem with its cause and action. If you have an error code or message, search this page for it. *Italics* stand for values. To ask for help, collect a [support bundle](support-bundle.md).',
    '',
    '## Cluster symptoms',
    '',
    '| Symptom | What to do |',
    '|---|---|',
    '| A node is NotReady | If SSH works, check `systemctl status kubelet containerd`, `journalctl -u kubelet` and `df -h`. Otherwise start the host, or [replace it](add-a-host.md) |',
    '| An application is unreachable | Check that its pods are Ready, that its domain resolves to the entry address, and that the topology shows a host with the virtual IP. Then [check each gateway](gateways.md#check-a-gateway) |',
    '| New or redeployed applications return 404, 502 or 504 | A gateway may have stale routes. [Check and restart it](gateways.md) |',
    '| Rainbond’s console or kubectl times out, but applications work | Check that your address is in the [admin networks](../install/admin-networks.md). If the API is down for everyone, check [etcd’s quorum](etcd-backup.md) |',
    '| kubectl reports Unauthorized or an expired certificate | Download a new [personal kubeconfig](../admin/users.md#personal-kubeconfigs), which lasts 30 days, or [renew the certificates](certificates.md) |',
    '| A pod is Pending | Read the events in `kubectl describe pod`. [Add a host](add-a-host.md) if CPU or memory is short, and check the [storage](../install/storage.md) if a claim is unbound. A pod with a local volume waits for its host |',
    '| A pod is in ImagePullBackOff | Check the image name and the [mirrors](../install/mirrors.md). At an offline site, [import the image](../install/builds.md) |',
    '| A pod stays Terminating on a lost host | [Confirm that the host is off](host-failure.md) |',
    '| An application gets no pods after a restore | If its claim has the label `slipway.io/restore-pending`, [restore the volume](restore-volume.md) |',
    '| MySQL accepts no writes | Start the missing hosts. Otherwise [recover the group](mysql-backup.md) or [switch the pair](../install/database.md) |',
    '| A backup is partial or has failed | The run page names each failed step. [Correct the cause](platform-backup.md#partial-backups) and back up again |',
    '| A backup warns about a running database | Choose a [consistent method](volume-backup.md) for its volume |',
    '| A deployment webhook gets 403 | Add the sender to the [webhook networks](../install/rainbond-console.md) |',
    '',
    '## Slipway symptoms',
    '',
    '| Symptom | Where to look |',
    '|---|---|',
    '| Slipway doesn’t start | The last line of its output. For [the service](../admin/service.md), run `journalctl -u slipway` |',
    '| An internal error with an ID | Search Slipway’s log for the ID |',
    '| A run failed | The run page shows the first error, the command and its last output. You can download the whole log there |',
    '| Preflight reports a finding | The finding explains the fix. See also [all checks](../../reference/preflight.md) |',
    '| Pages or forms fail behind a proxy | [HTTPS and reverse proxies](../admin/https.md#troubleshooting) |',
    '| No owner can sign in | [Reset a password](../admin/users.md#when-no-owner-can-sign-in) |',
  ],
  zh: [
    '# 故障排查',
    '',
    '请先查看[集群页面](cluster-page.md)，其中列出了每个问题的原因和处理入口。如有错误代码或提示，可在本页搜索。*斜体*代表具体的值。需要求助时，请收集[诊断包](support-bundle.md)。',
    '',
    '## 集群故障现象',
    '',
    '| 现象 | 处理方法 |',
    '|---|---|',
    '| 节点 NotReady | 如果 SSH 可用，检查 `systemctl status kubelet containerd`、`journalctl -u kubelet` 和 `df -h`。否则请启动或[更换主机](add-a-host.md) |',
    '| 应用无法访问 | 确认 Pod 已就绪、域名解析到入口地址、拓扑图中有主机持有虚拟 IP，再[检查每个网关](gateways.md#检查网关) |',
    '| 新建或重新部署的应用返回 404、502 或 504 | 网关的路由可能已过期，请[检查并重启网关](gateways.md) |',
    '| 应用正常，但 Rainbond 控制台或 kubectl 超时 | 确认您的地址在[管理网段](../install/admin-networks.md)内。如果所有人都无法访问 API，请检查 [etcd 的法定人数](etcd-backup.md) |',
    '| kubectl 提示 Unauthorized 或证书过期 | 重新下载[个人 kubeconfig](../admin/users.md#个人-kubeconfig)（有效期 30 天），或[续期证书](certificates.md) |',
    '| Pod 处于 Pending | 用 `kubectl describe pod` 查看事件。CPU 或内存不足时[添加主机](add-a-host.md)，PVC 未绑定时检查[存储](../install/storage.md)。使用本地卷的 Pod 会等待原主机恢复 |',
    '| Pod 处于 ImagePullBackOff | 检查镜像名称和[镜像源](../install/mirrors.md)。离线环境需先[导入镜像](../install/builds.md) |',
    '| 故障主机上的 Pod 一直 Terminating | [确认主机已关机](host-failure.md) |',
    '| 恢复后应用没有 Pod | 如果其 PVC 带有 `slipway.io/restore-pending` 标签，请[恢复该存储卷](restore-volume.md) |',
    '| MySQL 无法写入 | 启动缺失的主机。无法启动时，[重建多数派](mysql-backup.md)或[切换主从](../install/database.md) |',
    '| 备份不完整或失败 | 运行页面会列出失败的步骤。[排除原因](platform-backup.md#不完整的备份)后重新备份 |',
    '| 备份提示有运行中的数据库 | 为其存储卷选择[一致性备份方式](volume-backup.md) |',
    '| 部署 Webhook 返回 403 | 将发送方加入 [Webhook 网段](../install/rainbond-console.md) |',
    '',
    '## Slipway 故障现象',
    '',
    '| 现象 | 排查方法 |',
    '|---|---|',
    '| Slipway 无法启动 | 查看输出的最后一行。以[服务](../admin/service.md)运行时，执行 `journalctl -u slipway` |',
    '| 提示内部错误并给出编号 | 在 Slipway 日志中搜索该编号 |',
    '| 运行失败 | 运行页面会显示第一个错误、失败的命令及其最后的输出，也可以下载完整日志 |',
    '| 预检发现问题 | 按提示处理，另见[全部检查项](../../reference/preflight.md) |',
    '| 使用代理后页面打不开或表单被拒绝 | [HTTPS 与反向代理](../admin/https.md#常见问题) |',
    '| 所有者都无法登录 | [重置密码](../admin/users.md#所有者都无法登录时) |',
  ],
};

const sections: Record<Language, Section[]> = {
  en: [
    {
      ...{ texts: ['hosts.errors'], heading: 'Hosts', columns: ['Code', 'Message'] },
      about: 'SSH sign-in and remote commands. Failed steps use the same codes.',
    },
    {
      ...{ texts: ['run.causes'], heading: 'Failed steps', columns: ['Code', 'Cause', 'Action'] },
      about: 'The run page recognizes these causes in a step’s output.',
    },
    {
      ...{ texts: ['fetch.cause', 'fetch.advice'], heading: 'Downloads', columns: ['Code', 'Message', 'Action'] },
      about:
        'Files, images and packages that Slipway downloads from [upstream sources or mirrors](../install/mirrors.md).',
    },
    {
      ...{ texts: ['hosts.api'], heading: 'Kubernetes API', columns: ['Code', 'Message'] },
      about: 'Connections from Slipway to a cluster’s API server.',
    },
    {
      ...{ texts: ['errors'], heading: 'Pages', columns: ['Code', 'Message'] },
      about: 'Actions that Slipway refused. [The HTTP API](../admin/api.md#errors) returns the same codes in `error`.',
    },
    {
      ...{ texts: ['api.errors'], heading: 'HTTP API', columns: ['Code', 'Message'] },
      about: 'Codes and messages that only scripts receive.',
    },
  ],
  zh: [
    {
      ...{ texts: ['hosts.errors'], heading: '主机', columns: ['代码', '提示'] },
      about: '登录主机以及在主机上执行命令。步骤失败时的原因使用相同的代码。',
    },
    {
      ...{ texts: ['run.causes'], heading: '失败的步骤', columns: ['代码', '原因', '处理方法'] },
      about: '运行页面会在步骤的输出中识别以下原因。',
    },
    {
      ...{ texts: ['fetch.cause', 'fetch.advice'], heading: '下载', columns: ['代码', '提示', '处理方法'] },
      about: 'Slipway 从[官方源或镜像源](../install/mirrors.md)获取的文件、镜像和软件包。',
    },
    {
      ...{ texts: ['hosts.api'], heading: 'Kubernetes API', columns: ['代码', '提示'] },
      about: 'Slipway 与集群 API server 之间的通信。',
    },
    {
      ...{ texts: ['errors'], heading: '页面', columns: ['代码', '提示'] },
      about: '页面上的操作被拒绝。[HTTP API](../admin/api.md#错误) 在 `error` 中返回相同的代码。',
    },
    {
      ...{ texts: ['api.errors'], heading: 'HTTP API', columns: ['代码', '提示'] },
      about: '只有脚本会收到的代码和提示。',
    },
  ],
};

type Texts = { [key: string]: string | Texts };

function at(texts: Texts, place: string): Texts {
  const found = place
    .split('.')
    .reduce<string | Texts | undefined>((now, key) => (now as Texts | undefined)?.[key], texts);
  if (typeof found !== 'object') throw new Error(`There are no texts ${place}`);
  return found;
}

/** Formats a message as a table cell, without the redundant host prefix. */
const cell = (text: string) =>
  renderPlaceholderNames(text)
    .replace(/^\*host\*[:：] ?(.)/, (_, first: string) => first.toUpperCase())
    .replaceAll('|', '\\|');

export function troubleshootingPage(language: Language): string {
  const texts = textsOf(language) as unknown as Texts;
  const rowsOf = (places: string[]) => {
    const [first, ...more] = places.map((place) => at(texts, place));
    return Object.entries(first ?? {}).map(([code, text]) => {
      const parts = typeof text === 'string' ? [text, ...more.map((each) => String(each[code]))] : Object.values(text);
      return `| \`${code}\` | ${parts.map((part) => cell(String(part))).join(' | ')} |`;
    });
  };
  return `${[
    ...intro[language],
    '',
    '<!-- Written by docs/tools/troubleshooting-page.ts from messages: change those, then run `npx tsx docs/tools/write-pages.ts`. -->',
    ...sections[language].flatMap(({ texts: places, heading, about, columns }) => [
      ...['', `## ${heading}`, '', about, ''],
      `| ${columns.join(' | ')} |`,
      `|${'---|'.repeat(columns.length)}`,
      ...rowsOf(places),
    ]),
  ].join('\n')}\n`;
}
