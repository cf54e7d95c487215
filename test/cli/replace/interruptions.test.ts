import { describe, expect, test } from '@jest/globals';

import { KubeError } from '../../../src/kube/kube-error.ts';
import { faultsAfterSuccess, harmIn, leftoversIn } from './world/outcome.ts';
import type { Setup } from './world/state.ts';
import { pause, World } from './world/world.ts';

interface Scenario {
  readonly name: string;
  readonly pods: string;
  readonly setup: Setup;
}

const script = { name: 'a start script', pods: 'db-1', setup: { damaged: ['db-1'] } };
const selfRepair = { name: 'a script that repairs itself', pods: 'db-1', setup: { start: 'repairs' } } as const;
const fixedPeers = { name: 'a fixed peer list', pods: 'db-1', setup: { start: 'fixed', damaged: ['db-1'] } } as const;
const leader = { name: 'a live leader', pods: 'db-0', setup: {} };
const deadNode = { name: 'a dead node', pods: 'db-1', setup: { stranded: 'db-1' } };
const twoOfFive = {
  name: 'two of five',
  pods: 'db-1,db-3',
  setup: { replicas: 5, isOrdered: true, damaged: ['db-1', 'db-3'] },
};
const unscheduled = { name: 'a pod without a node', pods: 'db-1', setup: { unscheduled: 'db-1' } };
const scenarios: readonly Scenario[] = [script, selfRepair, fixedPeers, leader, deadNode, twoOfFive];

/** The timeout is just longer than a held pod has to wait for its release. */
const flags = { yes: true, timeout: 4 * pause } as const;

describe('the next run finishes a replacement', () => {
  test.each([...scenarios, unscheduled])('that was killed before or after any write: $name', async (scenario) => {
    const { remains } = await rehearse(scenario);
    expect(remains.length).toBeGreaterThan(10);
    for (const { at, world } of remains)
      expect({ at, faults: await faultsOfNextRun(world.fork(), scenario) }).toEqual({ at, faults: [] });
  });

  // The signal is only checked between writes, so one that arrives before a write counts after it.
  test.each(scenarios)('that was interrupted during any change: $name', async (scenario) => {
    for (const change of (await rehearse(scenario)).changes) {
      const world = disturbed(scenario, change, (each) => each.interrupt());
      const { verdict, text } = await world.replace(scenario.pods, flags);
      const faults = [...faultsOfStop(world, scenario, text), ...(await faultsOfNextRun(world, scenario))];
      expect({ change, verdict, faults }).toEqual({ change, verdict: 'unknown', faults: [] });
    }
  });
});

describe('a second voter that fails after any step', () => {
  test.each(scenarios)('for good costs no data, and if it returns the next run finishes: $name', async (scenario) => {
    for (const step of (await rehearse(scenario)).steps) {
      const world = disturbed(scenario, step, (each) => failAnother(each, scenario));
      const { verdict, text } = await world.replace(scenario.pods, flags);
      const lost = world.fork();
      for (const pod of lost.state.failed) Object.assign(lost.state.disks[`pv-${pod}`] ?? {}, { isDamaged: true });
      const faults = [...faultsOfStop(lost, scenario, text)];
      world.recover();
      world.pass(pause);
      faults.push(
        ...(verdict === 'healthy' ? faultsAfterSuccess(world, scenario.pods) : await faultsOfNextRun(world, scenario)),
      );
      expect({ step, faults }).toEqual({ step, faults: [] });
    }
  });

  test.each(scenarios)('for a while only delays the run: $name', async (scenario) => {
    for (const step of (await rehearse(scenario)).steps) {
      const world = disturbed(scenario, step, (each) => {
        failAnother(each, scenario);
        each.onPause = () => {
          each.recover();
          each.pass(0);
        };
        // After the last step, the run may end without another pause.
        each.after('delete leases', each.onPause);
      });
      expect({ step, faults: await faultsOfNextRun(world, scenario) }).toEqual({ step, faults: [] });
    }
  });
});

test('a step whose response is lost does no harm, and the run finishes', async () => {
  for (const step of (await rehearse(fixedPeers)).steps) {
    const world = disturbed(fixedPeers, step, () => {
      throw new KubeError('timeout', 'no response');
    });
    expect({ step, faults: await faultsOfNextRun(world, fixedPeers) }).toEqual({ step, faults: [] });
  }
});

interface Write {
  readonly index: number;
  readonly name: string;
}

interface Rehearsal {
  /** Each distinct state that a kill before or after a write leaves. */
  readonly remains: readonly { readonly at: string; readonly world: World }[];
  /** The writes that do more than renew the Lease. */
  readonly changes: readonly Write[];
  /** Those of them that go to a pod, a volume or etcd. */
  readonly steps: readonly Write[];
}

const rehearsals = new Map<Scenario, Promise<Rehearsal>>();

async function rehearse(scenario: Scenario): Promise<Rehearsal> {
  const rehearsal = rehearsals.get(scenario) ?? runUndisturbed(scenario);
  rehearsals.set(scenario, rehearsal);
  return rehearsal;
}

async function runUndisturbed(scenario: Scenario): Promise<Rehearsal> {
  const world = World.of(scenario.setup);
  const remains: Rehearsal['remains'][number][] = [];
  const changes: Write[] = [];
  let last = '';
  world.onWrite = (moment, name) => {
    const state = JSON.stringify(world.state, (key, value: unknown) =>
      key === 'renewTime' || key === 'resourceVersion' ? undefined : value,
    );
    if (state === last) return;
    last = state;
    remains.push({ at: `${moment} write ${world.writes.length}: ${name}`, world: world.fork() });
    if (moment === 'after') changes.push({ index: world.writes.length, name });
  };
  expect(await faultsOfNextRun(world, scenario)).toEqual([]);
  // After the last write the replacement is complete, and the same command is a new request.
  expect(changes.pop()?.name).toBe('delete leases raft-restart-db');
  return { remains: remains.slice(0, -1), changes, steps: changes.filter(({ name }) => !name.includes('leases')) };
}

function disturbed({ setup }: Scenario, { index }: Write, disturb: (world: World) => void): World {
  const world = World.of(setup);
  world.onWrite = (moment) => {
    if (moment === 'after' && world.writes.length === index) disturb(world);
  };
  return world;
}

/** The leader, unless it is being replaced. */
function failAnother(world: World, { pods }: Scenario): void {
  const others = world.etcd.liveVoters.filter(({ pod }) => !pods.includes(pod));
  world.fail(String((others.find(({ id }) => id === world.state.cluster.leader) ?? others[0])?.pod));
}

async function faultsOfNextRun(world: World, { pods }: Scenario): Promise<readonly string[]> {
  const { verdict, text, out } = await world.replace(pods, flags);
  const unnamed = pods.split(',').filter((pod) => !out.includes(`The old data is on PersistentVolume pv-${pod}.`));
  return [...faultsAfterSuccess(world, pods), ...(verdict === 'healthy' && unnamed.length === 0 ? [] : [text])];
}

/** A run that ends early may leave its record. It may hold only a pod that cannot return, and has to say so. */
function faultsOfStop(world: World, { pods }: Scenario, text: string): readonly string[] {
  const hasOldMember = (pod: string) =>
    world.state.cluster.members.some(({ id }) => id === world.state.disks[`pv-${pod}`]?.member);
  const stopped = pods.split(',').filter((pod) => !hasOldMember(pod) && text.includes(`Pod ${pod} stays stopped`));
  const allowed = new Set(['Lease', ...stopped.map((pod) => `finalizer on ${pod}`)]);
  return [...harmIn(world, pods), ...leftoversIn(world).filter((each) => !allowed.has(each))];
}
