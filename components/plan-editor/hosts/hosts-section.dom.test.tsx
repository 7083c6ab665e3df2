import { screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openPlanList } from '@/components/plans/testing';
import { button, chooseOption, fill, user } from '@/components/ui/testing/dom';
import { buildPlan } from '@/lib/plan/testing/build-plan';
import { openEditor, pasteHosts, rolePicker, undo } from '../testing';

const rolesOf = (host: string) =>
  within(rolePicker(host))
    .queryAllByRole('button', { pressed: true })
    .map((role) => role.textContent);

async function openProposal(name: string) {
  await user.click(button(name));
  return within(await screen.findByRole('dialog', { name: 'Assign roles' }));
}

async function closeProposal(name: string) {
  const dialog = screen.getByRole('dialog');
  await user.click(button(name, dialog));
  await waitFor(() => expect(dialog).not.toBeInTheDocument());
}

test('assigns roles to six pasted hosts with an explanation, as one undo step, and then proposes no changes', async () => {
  const list = openPlanList();
  await user.click(button('paste hosts and let Slipway assign roles'));
  const creating = within(screen.getByRole('dialog', { name: 'New plan' }));
  expect(creating.queryAllByRole('radio')).toEqual([]);
  await fill(creating.getByLabelText('Cluster name'), 'pasted');
  await user.click(screen.getByLabelText('Kubernetes only'));
  await user.click(button('Create plan'));
  const editor = openEditor(await list.created());
  await pasteHosts('10.77.0.[11-16]');

  expect(screen.getByText(/6 hosts have no role yet/)).toBeVisible();
  const proposal = await openProposal('Show the proposal');
  await waitFor(() => expect(proposal.getByText('hosts.node-1')).toBeVisible());
  expect(proposal.getByRole('list', { name: 'Why' })).toHaveTextContent(
    'node-1, node-2, node-3 are control planes with etcd: 3 members, of which 1 can fail.',
  );
  expect(proposal.getByRole('list', { name: 'Unmet requirements' })).toHaveTextContent(
    'Spreading hosts requires 3 failure domains, and the plan has 0.',
  );
  await closeProposal('Cancel');
  expect(rolesOf('node-1')).toEqual([]);

  await openProposal('Assign roles');
  await closeProposal('Assign');
  expect(rolesOf('node-1')).toEqual(['control plane', 'etcd']);
  expect(rolesOf('node-6')).toEqual(['worker', 'gateway', 'build']);
  expect(screen.queryByText(/6 hosts have no role yet/)).toBeNull();

  await undo();
  for (const host of ['node-1', 'node-6']) expect(rolesOf(host)).toEqual([]);
  await user.keyboard('{Control>}{Shift>}z{/Shift}{/Control}');
  expect(rolesOf('node-6')).toEqual(['worker', 'gateway', 'build']);

  openEditor(await editor.saved());
  const repeated = await openProposal('Assign roles');
  await waitFor(() => expect(repeated.getByText('No changes: the hosts already have these roles.')).toBeVisible());
  expect(repeated.queryByRole('button', { name: 'Assign' })).toBeNull();
  await closeProposal('Close');
});

test('toggles the etcd role separately, and sets the host that runs Slipway', async () => {
  const plan = buildPlan(['control-plane etcd', 'worker']);
  const editor = openEditor(plan);
  const etcd = button('etcd', rolePicker('node-1'));
  await user.click(etcd);
  expect(rolesOf('node-1')).toEqual(['control plane']);
  await user.click(etcd);
  expect(rolesOf('node-1')).toEqual(['control plane', 'etcd']);

  const select = screen.getByRole('combobox', { name: /Where Slipway runs/ });
  const warning = /Slipway runs on node-2, a host of this cluster/;
  await chooseOption(select, /^node-2/);
  expect(screen.getByText(warning)).toBeVisible();
  await chooseOption(select, 'A machine outside the cluster');
  expect(screen.queryByText(warning)).toBeNull();
  expect(await editor.saved()).toEqual(plan);
});
