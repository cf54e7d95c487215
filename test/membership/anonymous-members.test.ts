import { describe, expect, test } from '@jest/globals';

import type { Reading, View } from '../../src/membership/model/evidence.ts';
import type { CachedObservation } from '../../src/membership/model/observation.ts';
import { withPodNames } from '../../src/membership/views/anonymous-members.ts';
import { removed } from './checks/row.ts';
import { Cluster } from './cluster.ts';
import { verifiedBy } from './proof.ts';

/** A store whose IDs and addresses name no pod. */
class Anonymous extends Cluster {
  /** The member as which a pod responds, if that is not its own. */
  readonly respondsAs = new Map<string, string>();
  hasAutopilot = true;

  override observe(): CachedObservation {
    const observed = super.observe();
    const readings = observed.readings.map((reading): Reading => {
      const { pod, result } = reading;
      return result.kind === 'view'
        ? { ...reading, result: { ...result, view: this.#hide(result.view, pod) } }
        : reading;
    });
    return { ...observed, readings: withPodNames(readings, this.status, this.settings()) };
  }

  rowOf(pod: string) {
    return this.reconcile().status.members?.find(({ id }) => id === this.id(pod));
  }

  #hide(view: View, pod: string): View {
    const memberId = this.id(this.respondsAs.get(pod) ?? pod);
    return {
      ...view,
      memberId,
      name: memberId,
      isAnonymous: true,
      configuration: view.configuration.map((member, index) => ({
        ...member,
        name: member.id,
        address: `10.0.0.${index}:8201`,
        isAnonymous: true,
      })),
      ...(!this.hasAutopilot && { records: new Map() }),
    };
  }
}

/** `voters` members, of which the first `replicas` have a pod. */
function vault(replicas: number, voters = replicas): Anonymous {
  return verifiedBy('quorumRead', () => new Anonymous().set('vault', { replicas, claims: ['data'] })).voters(voters);
}

/** The operator has seen all five pods, and the last is then scaled away. */
function scaledDown(): Anonymous {
  const world = vault(5);
  world.reconcile();
  return world.scale('vault', 4).lastHeartbeat('vault-4', 'long ago');
}

describe('a member with a random ID and an IP address', () => {
  test('is named after the pod that responds as it, and keeps the name while that is down', () => {
    const world = vault(3);
    expect(world.reconcile().status).toMatchObject({ leader: 'vault-0', voters: 3, liveVoters: 3 });
    expect(world.pod('vault-2', 'absent').rowOf('vault-2')).toMatchObject({
      name: 'vault-2',
      verdict: 'Keep',
      live: false,
    });
  });

  test('is removed after its pod was scaled away', () =>
    expect(scaledDown().settled().verdictOn('vault-4')).toBe(removed));

  test('stays while a desired pod is not live, because that may be its real pod', () => {
    const world = scaledDown().pod('vault-1', 'absent').settled();
    expect(world.verdictOn('vault-4')).toBe('Blocked IdentityAmbiguous');
    expect(world.rowOf('vault-4')?.message).toContain('It may belong to vault-1.');
    expect(
      world
        .spec({ decommission: [world.id('vault-4')] })
        .settled()
        .verdictOn('vault-4'),
    ).toBe(removed);
  });

  test('stays while the leader hears from it', () =>
    expect(scaledDown().lastHeartbeat('vault-4', 'just now').settled().verdictOn('vault-4')).toBe(
      'Blocked StillAlive',
    ));

  test('needs spec.decommission if the leader reports no heartbeats', () => {
    const world = scaledDown();
    world.hasAutopilot = false;
    expect(world.settled().verdictOn('vault-4')).toBe('Blocked IdentityAmbiguous');
    expect(world.rowOf('vault-4')?.message).toContain(`{"spec":{"decommission":["${world.id('vault-4')}"]}}`);
  });

  test('is not made live by a pod that inherits its address', () => {
    const world = scaledDown();
    world.respondsAs.set('vault-3', 'vault-4');
    const { status } = world.settled().reconcile();
    expect(status.liveVoters).toBe(3);
    expect(world.rowOf('vault-4')).toMatchObject({ name: 'vault-4', live: false, reason: 'IdentityAmbiguous' });
    expect(world.context().raft.newest.get('vault-3')?.result).toMatchObject({
      message: expect.stringContaining('which belongs to pod vault-4'),
    });
  });

  test('is named after neither of two pods that claim it', () => {
    const world = vault(5);
    world.respondsAs.set('vault-3', 'vault-4');
    expect(world.reconcile().status.liveVoters).toBe(3);
    expect(world.rowOf('vault-4')).not.toHaveProperty('name');
  });

  test('names the leader of a standby that shows no configuration', () => {
    const world = vault(3);
    const [leaderId, memberId] = [world.id('vault-0'), world.id('vault-1')];
    const { status } = world.reconcile();
    const view = {
      memberId,
      name: memberId,
      isAnonymous: true,
      leaderId,
      leaderName: leaderId,
      configuration: [],
    } as const;
    const { result, ...reading } = world.reading('vault-1', 0, 1);
    const standby = {
      ...reading,
      result: result.kind === 'view' ? { ...result, view: { ...result.view, ...view } } : result,
    };
    expect(withPodNames([standby], status, world.settings())).toMatchObject([
      { result: { view: { name: 'vault-1', leaderName: 'vault-0' } } },
    ]);
  });

  test('leaves the names of other members alone', () => {
    const world = vault(3);
    const named = world.reading('vault-0', 0, 1);
    const failed: Reading = { ...named, result: { kind: 'failed', failure: 'sealed', message: '' } };
    const [, anonymous = named] = world.observe().readings;
    expect(withPodNames([named, failed, anonymous], {}, world.settings()).slice(0, 2)).toEqual([named, failed]);
  });
});

describe('such a member whose pod has never responded', () => {
  const unknown = () => vault(4, 5).lastHeartbeat('vault-4', 'long ago');

  test('is removed only through the command in its message', () => {
    const world = unknown()
      .spec({ decommission: ['old-0'] })
      .settled();
    const id = world.id('vault-4');
    expect(world.verdictOn('vault-4')).toBe('Unmanaged Unmanaged');
    expect(world.rowOf('vault-4')?.message).toContain(`--type=merge -p '{"spec":{"decommission":["old-0","${id}"]}}'`);
    expect(
      world
        .spec({ decommission: [id] })
        .settled()
        .verdictOn('vault-4'),
    ).toBe(removed);
    world.hasAutopilot = false;
    expect(world.verdictOn('vault-4')).toBe(removed);
  });

  test('is not removed, even by spec.decommission, while it may belong to a desired pod', () => {
    const world = unknown().scale('vault', 5).pod('vault-4', 'absent').settled();
    expect(world.rowOf('vault-4')?.message).toMatch(/It may belong to vault-4, so do not remove it\.$/);
    world.spec({ decommission: [world.id('vault-4')] });
    expect(world.settled().verdictOn('vault-4')).toBe('Blocked IdentityAmbiguous');
  });

  test.each([[['vault-2']], [['vault-0', 'vault-2']]])('has its PVC guarded while %j are down', (down) => {
    const world = vault(3).spec({ deletionGuard: { volumes: true } });
    for (const pod of down) world.pod(pod, 'absent');
    expect(world.reconcile().status.deletionGuard?.persistentVolumeClaims).toContain('data-vault-2');
  });
});
