import { expect } from '@playwright/test';
import { openTab } from '../testing/cluster-page';
import { install, review } from '../testing/journey';
import { lab } from '../testing/lab';
import { waitForMysqlGroup } from '../testing/mysql';
import { backUpEtcd, startWithTypedName } from '../testing/operations';
import { expectRunSuccess } from '../testing/run-log';
import { type DayTwo, onAll } from './cluster';

const authority = () => lab.ssh('node1', 'cat /etc/kubernetes/pki/ca.crt');

async function installAgain({ page, plan, facts }: DayTwo): Promise<void> {
  await page.goto(plan);
  await review(page);
  await install(page);
  await expectRunSuccess(page, page.getByText('Kubernetes is running on 3 nodes'));
  await waitForMysqlGroup(facts);
}

export async function installAfterManualReset(cluster: DayTwo): Promise<void> {
  const before = await authority();
  for (const { name } of cluster.facts.hosts.toReversed()) await lab.ssh(name, 'kubeadm reset --force');
  await installAgain(cluster);
  expect(await authority()).not.toBe(before);
}

export async function resetAndInstall(cluster: DayTwo): Promise<void> {
  const { page, plan, facts } = cluster;
  const before = await authority();
  const snapshot = await (await backUpEtcd(page, plan)).getAttribute('data-snapshot');
  await onAll(cluster, 'echo kept > /usr/local/bin/site-tool');
  await openTab(page, 'Maintenance');
  await page.getByRole('link', { name: 'Reset hosts…' }).click();
  await expect(page.getByText(/^All MySQL databases on .*\/var\/lib\/slipway\/mysql/)).toBeVisible();
  await startWithTypedName(page, 'Reset hosts…', 'lab', 'Delete cluster lab');
  await expectRunSuccess(page, page.getByText('The hosts are reset'));

  const left = `ls -d /etc/kubernetes /var/lib/{kubelet,containerd,etcd/member} /var/lib/slipway/{mysql,stamps,owner} /usr/local/bin/kube* 2> /dev/null
pidof containerd kubelet etcd kube-apiserver mysqld keepalived
ip -o address | grep -F -e cni0 -e flannel -e ' ${facts.vip}/'
iptables-save 2> /dev/null | grep -e KUBE- -e SLIPWAY-
grep slipway /etc/hosts
cat /usr/local/bin/site-tool`;
  expect(await onAll(cluster, left)).toEqual(['kept', 'kept', 'kept']);

  await installAgain(cluster);
  expect(await authority()).not.toBe(before);
  await page.goto(`${plan}/cluster/backups`);
  await expect(page.locator(`[data-snapshot="${snapshot}"]`).first()).toBeVisible();
}
