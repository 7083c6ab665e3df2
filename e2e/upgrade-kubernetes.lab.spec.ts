import { expect, test } from '@playwright/test';
import { openTab } from './testing/cluster-page';
import { installedCluster } from './testing/installed-cluster';
import { artifacts, checkHosts, install, planAddress, review } from './testing/journey';
import { lab } from './testing/lab';
import { installZstd, nextBundle, nextVersion, startWithTypedName, whileWriting } from './testing/operations';
import { expectRunSuccess } from './testing/run-log';

const cluster = installedCluster();

test('upgrades Kubernetes to the next minor version once the bundle contains it', async () => {
  const { facts, kubeconfig, page } = cluster;
  const next = await nextBundle(facts);
  test.skip(next === null, 'there is no second version of Kubernetes: see docs/develop/testing.md');
  test.setTimeout(50 * 60_000);
  const plan = planAddress(page);
  const upgradePage = async () => {
    await page.goto(`${plan}/cluster/maintenance`);
    await page.getByRole('link', { name: 'Upgrade Kubernetes…' }).click();
  };
  // The lab's bundles use zstd. For hosts without it, Slipway would decompress and upload a gigabyte.
  await installZstd(facts);
  await page.goto(plan);
  await checkHosts(page);
  await expect(page.getByRole('button', { name: /^Check (\d+ )?hosts?$/ })).toBeEnabled();
  await artifacts(page, facts);
  await upgradePage();
  await expect(page.getByText(/which isn’t a valid upgrade target/).first()).toBeVisible();
  await page.goto(plan);
  await artifacts(page, { ...facts, bundle: next ?? '' });
  await upgradePage();
  await expect(page.getByText(/you can’t roll back to v1\.36\.3/)).toBeVisible();
  await expect(page.getByText(/^etcd 3\.6\.8 is first upgraded to a newer patch/)).toBeVisible();
  await expect(page.getByText(`registry.k8s.io/kube-apiserver:${nextVersion}`, { exact: true })).toBeVisible();
  const accept = page.getByRole('checkbox', { name: 'I accept the listed risks' });
  if (await accept.isVisible()) await accept.check();
  await expect(page.getByRole('button', { name: 'Upgrade Kubernetes…' })).toBeEnabled();
  await whileWriting(page, kubeconfig, 'the next minor version', async () => {
    await startWithTypedName(page, 'Upgrade Kubernetes…', 'lab', 'Upgrade lab');
    await cluster.ends(page.getByText(`The cluster runs Kubernetes ${nextVersion}`), 400);
  });
  expect(await lab.kubectl('node1', "get nodes --no-headers | awk '{print $2, $5}' | sort -u")).toBe(
    `Ready ${nextVersion}\n`,
  );
  for (const { name } of facts.hosts)
    expect(await lab.ssh(name, "sed -n 's/^ *image: //p' /etc/kubernetes/manifests/etcd.yaml")).toContain('etcd:3.7');
});

test('patches an older runc from the bundle', async () => {
  const { facts, page } = cluster;
  test.setTimeout(20 * 60_000);
  const runc = '/usr/local/sbin/runc';
  const versionOn = async (host: string) => /[\d.]+/.exec(await lab.ssh(host, `${runc} --version`))?.[0];
  const bundled = await versionOn('node1');
  // The lab builds only one runc, so a wrapper reports an older patch.
  const older = bundled?.replace(/\d+$/, '0');
  const wrapper = `#!/bin/sh\n[ "$1" = --version ] && echo runc version ${older} || exec ${runc}.real "$@"`;
  for (const { name } of facts.hosts)
    await lab.ssh(
      name,
      `cp ${runc}{,.real} && echo '${wrapper}' > ${runc}.old && chmod +x ${runc}.old && mv ${runc}{.old,}`,
    );
  await page.goto(`${planAddress(page)}/cluster/maintenance`);
  await expect(page.getByText(`runc ${older}`)).toBeVisible({ timeout: 120_000 });
  await page.getByRole('link', { name: 'Patch components…' }).click();
  await startWithTypedName(page, 'Patch components…', 'lab', 'Patch lab');
  await expectRunSuccess(page, page.getByText('The patches are installed'));
  for (const { name } of facts.hosts) expect(await versionOn(name)).toBe(bundled);
});

test('the plan matches the upgraded cluster, and a later install succeeds', async () => {
  const { page } = cluster;
  await page.goto(`${planAddress(page)}/cluster`);
  await expect(page.getByText('The plan was changed after it was installed')).toHaveCount(0);
  await openTab(page, 'Hosts');
  await expect(page.locator('[data-node="node3"]')).toBeVisible();
  await page.goto(planAddress(page));
  await review(page);
  await install(page);
  await expectRunSuccess(
    page,
    page.getByText('No changes were needed').or(page.getByText(/^Kubernetes is running on/)),
  );
  expect(await lab.nodes()).toEqual(['node1 Ready', 'node2 Ready', 'node3 Ready']);
});
