import { describe, expect, test } from '@jest/globals';

import { commandLine, restoreCommand } from '../../../src/api/advice/command.ts';
import { plainShell } from '../../../src/api/advice/commands/builder.ts';
import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import type { StoredFinding } from '../../../src/api/status-findings.ts';
import { removalChecks } from '../../../src/membership/checks/removal-checks.ts';
import { invalidSpecStatus } from '../../../src/membership/status/unpolled.ts';
import { settled } from '../checks/row.ts';
import { rowsOf } from '../checks/rows.ts';
import { cluster } from '../cluster.ts';
import { rows } from '../plan/check-rows.ts';
import { tables } from '../plan/check-tables.ts';
import { scalingTo } from '../plan/scaling-clusters.ts';

const site = { namespace: 'db', raftCluster: 'arc' };

/** It says why it has no step, or the plugin can rebuild every step from the status. */
function hasAdvice({ steps = [], noStep }: StoredFinding): boolean {
  return steps.length > 0 ? steps.every((step) => restoreCommand({ ...step, ...site })) : noStep !== undefined;
}

/** Something is being deleted, or the cause is not the member. */
const mayLackStep = new Set(['InvalidSpec', 'TargetMissing', 'TargetIsLeader', 'ViewsDisagree']);

const blocking = removalChecks
  .flatMap(([check]) => rowsOf(check, 'comparison'))
  .filter(({ expected }) => /^(Blocked|Unmanaged)/.test(expected));

test.each(blocking)('$expected has a step, or says why not: $name', ({ given, member }) => {
  const world = given();
  const { findings = [], members = [], leader } = world.reconcile().status;
  const { id, name = id } = members.find((row) => row.id === world.id(member)) ?? { id: member };
  const own = findings.filter(({ source, subjects }) => source === 'Member' && subjects?.[0] === name);
  const withoutStep = own.filter(({ steps }) => !steps).map(({ cause }) => cause);
  // Without a leader, the finding on quorum stands for the members.
  if (leader !== undefined)
    expect([own.length, withoutStep.filter((cause) => !mayLackStep.has(cause))]).toEqual([1, []]);
  expect([...own, ...stalledIn({ findings })].filter((finding) => !hasAdvice(finding))).toEqual([]);
});

describe.each(tables)('$title', ({ names, passing, by }) => {
  test.each(names)('a stall on %s has a step', (name) => {
    const world = rows[name][0](passing(), 5 + by);
    world.reconcile();
    const { status } = world.after(601_000).reconcile();
    expect(stalledIn(status).filter((finding) => !hasAdvice(finding))).toEqual([]);
  });
});

function stalledIn({ findings = [] }: RaftClusterStatus): readonly StoredFinding[] {
  return findings.filter(({ source }) => source === 'Stalled');
}

test('an invalid spec has a step', () => {
  const status = invalidSpecStatus('spec.replicas is too large.', settled().context());
  expect(stalledIn(status)).toMatchObject([{ cause: 'InvalidSpec', steps: [{ kind: 'CorrectSpec' }] }]);
});

test('a size that another client set can be kept or reverted', () => {
  const world = scalingTo(4);
  world.reconcile();
  world.scale('arc', 4).reconcile();
  expect(stalledIn(world.scale('arc', 5).reconcile().status)).toMatchObject([
    { cause: 'ScalingOverruled', steps: [{ kind: 'ScaleRaftCluster', replicas: 5 }, { kind: 'Reconcile' }] },
  ]);
});

test('one command decommissions all members of a deleted StatefulSet', () => {
  const { findings = [] } = cluster()
    .set('arc')
    .voters(3)
    .set('zone', { replicas: 2 })
    .voters(2, 'zone')
    .polledFor(0)
    .missing('zone')
    .reconcile().status;
  const [step] = findings.find(({ subjects }) => subjects?.[0] === 'zone-0')?.steps ?? [];
  const command = step && restoreCommand({ ...step, ...site });
  expect(step?.condition).toBe('If its members are permanently gone');
  expect(command && commandLine(command, plainShell)).toBe(
    `kubectl patch raft arc -n db --field-manager=raft-manual --type=merge -p '{"spec":{"decommission":["zone-0","zone-1"]}}'`,
  );
});
