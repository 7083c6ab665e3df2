import type { Language } from '@/lib/i18n/languages';
import { textsOf } from '@/lib/i18n/messages';
import { withoutValues } from './preflight-page';

type Section = {
  /** Places in the catalogues: a text, or what happened and what to do, by code. */
  texts: string[];
  heading: string;
  about: string;
  columns: string[];
};

const intro: Record<Language, string[]> = {
  en: [
    '# Troubleshooting',
    '',
    'Search this page for the error code or for words from the message. *Italics* stand for values.',
    '',
    '| Symptom | Where to look |',
    '|---|---|',
    '| Slipway doesn’t start | The last line of its output. For [the service](../admin/service.md), run `journalctl -u slipway` |',
    '| An internal error with an ID | Search Slipway’s log for the ID |',
    '| A run failed | The run page shows the first error, the command and its last output. You can download the whole log there |',
    '| Preflight reports a finding | The finding explains the fix. See also [all checks](../../reference/preflight.md) |',
    '| Pages or forms fail behind a proxy | [HTTPS and reverse proxies](../admin/https.md#troubleshooting) |',
    '| New or redeployed applications return 404, 502 or 504 | [Check each gateway](gateways.md#check-a-gateway) |',
    '| No owner can sign in | [Reset a password](../admin/users.md#when-no-owner-can-sign-in) |',
  ],
  zh: [
    '# 故障排查',
    '',
    '在本页搜索错误代码或提示中的文字。*斜体*代表具体的值。',
    '',
    '| 现象 | 排查方法 |',
    '|---|---|',
    '| Slipway 无法启动 | 查看输出的最后一行。以[服务](../admin/service.md)运行时，执行 `journalctl -u slipway` |',
    '| 提示内部错误并给出编号 | 在 Slipway 日志中搜索该编号 |',
    '| 运行失败 | 运行页面会显示第一个错误、失败的命令及其最后的输出，也可以下载完整日志 |',
    '| 预检发现问题 | 按提示处理，另见[全部检查项](../../reference/preflight.md) |',
    '| 使用代理后页面打不开或表单被拒绝 | [HTTPS 与反向代理](../admin/https.md#常见问题) |',
    '| 新建或重新部署的应用返回 404、502 或 504 | [检查每个网关](gateways.md#检查网关) |',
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
      ...{ texts: ['run.causes'], heading: '失败的步骤', columns: ['代码', '已知原因', '处理方法'] },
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
      about: '页面上的操作被拒绝。[HTTP API](../admin/api.md) 在 `error` 中返回相同的代码。',
    },
    {
      ...{ texts: ['api.errors'], heading: 'HTTP API', columns: ['代码', '提示'] },
      about: '脚本得到的提示与页面不同，或只有脚本会得到的代码。',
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

/** A text for a cell; that it is about `host` is clear. */
const cell = (text: string) =>
  withoutValues(text)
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
