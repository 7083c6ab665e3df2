import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { nextStage, type Result, resultSchema } from '@/bin/your-hosts/result';
import type { Language } from '@/lib/i18n/languages';

const texts = {
  en: {
    head: ['Date', 'Slipway', 'Machines', 'Plan', 'Drilled hosts', 'Retries', 'Result'],
    none: 'No result has been recorded.',
    passed: 'Passed',
    failed: 'Failed: ',
    unfinished: 'Unfinished: ',
  },
  zh: {
    head: ['日期', 'Slipway', '机器', '集群方案', '演练主机数', '重试次数', '结果'],
    none: '尚无记录。',
    passed: '通过',
    failed: '失败：',
    unfinished: '未完成：',
  },
};

export const readResults = (folder: string): Result[] =>
  globSync('*.json', { cwd: folder })
    .sort()
    .map((name) => {
      const file = path.join(folder, name);
      try {
        return resultSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
      } catch (cause) {
        throw new Error(`${file} is not a result.json of the your-hosts scenario`, { cause });
      }
    });

/** Replaces the paragraph after the marker with the results of `your-hosts` on physical and virtual machines. */
export function withMachineResults(page: string, results: Result[], language: Language): string {
  const text = texts[language];
  const rows = results
    .filter(({ machines }) => machines.length > 0 && !machines.some(({ container }) => container))
    .map(({ date, slipway, machines, plan, drill, stages }) => {
      const systems = machines.map(
        ({ system, version, architecture, virtualization }) =>
          `${system} ${version} ${architecture}${virtualization === 'none' ? '' : ` (${virtualization})`}`,
      );
      const stage = nextStage({ stages });
      return [
        date,
        slipway,
        [...new Set(systems)].join(', '),
        `Kubernetes ${plan.kubernetes}, Rainbond ${plan.rainbond}, ${plan.storage}, ${plan.database}, ${plan.source}${plan.overrides ? ', overrides' : ''}`,
        `${drill.length}/${machines.length}`,
        Object.values(stages).reduce((sum, { attempts }) => sum + attempts - 1, 0),
        stage ? (stages[stage]?.state === 'failed' ? text.failed : text.unfinished) + stage : text.passed,
      ];
    });
  const table = [text.head, text.head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
  return page.replace(/(?<=<!-- e2e\/results -->\n\n)(.+\n)+/, `${rows.length > 0 ? table : text.none}\n`);
}
