/** The live leader of an etcd with a fixed peer list takes every kind of step, apart from those for a dead node or an alarm. */
import { expect } from '@jest/globals';

import { holdFinalizer } from '../../../src/cli/replace/hold.ts';
import { Guard } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import type { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import type { Scene } from '../harness/scene.ts';
import { hasReleasedCommit, installReleasedPlugin } from '../installation/released-operator.ts';
import { joinExisting, underWrites } from './etcd.ts';
import { Site } from './site.ts';

const pod = 'arc-1';
const otherVoter = 'arc-2';

/** How the line of each step begins, in their order. */
const steps = [
  'Set PersistentVolume',
  'Transferred leadership',
  'Added a finalizer',
  'Stopping pod',
  'Removed member',
  'Added a learner',
  'Deleted PVC',
  'Released pod arc-1, which Kubernetes',
  'Promoted learner',
] as const;

type Step = (typeof steps)[number];

interface Stage {
  readonly site: Site;
  readonly command: string;
  readonly writes: AcknowledgedWrites;
}

/** After `interrupt`, the same command has to finish the replacement. */
async function interrupted(scene: Scene, interrupt: (stage: Stage) => Promise<void>): Promise<string> {
  const site = await Site.start(scene, { options: { etcd: { startup: 'fixedList' } }, rights: 'cluster' });
  let output = '';
  await underWrites(site, async (writes) => {
    await joinExisting(site, pod);
    await site.store.leadBy(pod);
    const command = await site.commandFor(pod);
    output = await site.replacing([pod], async () => {
      await interrupt({ site, command, writes });
      return site.admin.replace(command);
    });
    await site.expectWhole(pod);
  });
  return output;
}

export async function killedAfterEveryStep(scene: Scene): Promise<void> {
  const last = await interrupted(scene, async (stage) => {
    const taken: Step[] = [];
    while (!taken.includes('Promoted learner')) {
      taken.push(...stepsIn(await killAfter(steps, stage)));
      await stage.writes.more(20);
      await releaseLease(scene);
    }
    expect(taken.filter(isCertain)).toEqual(steps.filter(isCertain));
  });
  expect(stepsIn(last)).toEqual([]);
}

/** Version 0.5.0. */
const lastPlugin = '3bd7a6d7';

/** A clone without the history has none. */
export const lastReleaseCases = (
  hasReleasedCommit ? (['Stopping pod', 'Removed member', 'Added a learner', 'Deleted PVC'] as const) : []
).map(
  (step) =>
    [
      'etcd',
      `begun by the last release, and killed after "${step}"`,
      (scene: Scene) => begunByLastRelease(scene, step),
    ] as const,
);

/** The two plugins take each step once between them. */
async function begunByLastRelease(scene: Scene, step: Step): Promise<void> {
  const folder = await installReleasedPlugin(scene.suite.bed.run.folder(`plugin-of-${scene.namespace}`), lastPlugin);
  const released = `env PATH="${folder}:$PATH"`;
  let first = '';
  const last = await interrupted(scene, async (stage) => {
    expect((await stage.site.admin.run(`${released} kubectl raft replace --help`)).output).toMatch(
      /^(?![^]*--no-backup)[^]*--abort/,
    );
    first = await killAfter([step], { ...stage, command: `${released} ${stage.command}` });
    await stage.writes.more(20);
    await releaseLease(scene);
  });
  expect([...stepsIn(first), ...stepsIn(last)].filter(isCertain)).toEqual(steps.filter(isCertain));
  expect(stepsIn(last)).toContain('Promoted learner');
}

export async function leaseExpires(scene: Scene): Promise<void> {
  const last = await interrupted(scene, async (stage) => {
    await killAfter(['Removed member'], stage);
    await stage.site.admin.until(`${stage.command} --dry-run`, 1, /is running, or was killed/);
  });
  expect(last).toContain('Another restart or replacement holds Lease raft-restart-arc.');
  expect(last).not.toContain('is not a member');
}

/** The pod keeps running or returns, so that the store serves without the failed voter. */
export async function voterFailsEarly(scene: Scene): Promise<void> {
  await interrupted(scene, async (stage) => {
    for (const step of ['Set PersistentVolume', 'Added a finalizer', 'Stopping pod'] as const)
      await whileVoterIsDown(step, stage, async (output) => {
        expect(output).not.toContain('Removed member');
        if (step === 'Stopping pod') expect(output).toContain(`Released pod ${pod}, which restarts on its old volume.`);
        await stage.writes.more(20);
        expect(await isHeld(scene)).toBe(false);
      });
  });
}

/** One of two voters has no quorum, so the empty pod must not start, and its learner must not be promoted. */
export async function voterFailsLate(scene: Scene): Promise<void> {
  await interrupted(scene, async (stage) => {
    const { volumes, store } = stage.site;
    const { uid } = (await volumes.pvcOf(pod)).metadata;
    for (const step of ['Removed member', 'Added a learner'] as const)
      await whileVoterIsDown(step, stage, async () => {
        const { metadata } = await volumes.pvcOf(pod);
        expectSafe([metadata.uid, metadata.deletionTimestamp]).toEqual([uid, undefined]);
      });
    await whileVoterIsDown('Deleted PVC', stage, async (output) => {
      expect(output).toContain(`Pod ${pod} stays stopped`);
      expectSafe([await isHeld(scene), ...store.uidsOf([pod])]).toEqual([true, undefined]);
    });
    await whileVoterIsDown('Released pod arc-1, which Kubernetes', stage, async (output) => {
      expect(output).not.toMatch(/Promoted learner|revert/);
    });
  });
}

/** The run is suspended, so it still holds its Lease, and continues after the abort. */
export async function givenUp(scene: Scene): Promise<void> {
  await interrupted(scene, async (stage) => {
    const { site, command } = stage;
    const { volumeName } = (await site.volumes.pvcOf(pod)).spec;
    let aborted: Promise<unknown> | undefined;
    const { output } = await site.admin.confirm(command, (line, signal) => {
      if (aborted !== undefined || !line.startsWith('Stopping pod')) return;
      signal('SIGSTOP');
      aborted = site.admin.run(`${command} --abort`).finally(() => signal('SIGCONT'));
    });
    expect(await aborted).toMatchObject({ code: 0, output: expect.stringContaining('Restored the reclaim policy') });
    expect(output).toContain(`Pod ${pod} was not replaced.`);
    await site.expectWhole(pod);
    expect(await new Guard(scene).kubectl('get', `pv/${volumeName}`)).toContain('Delete');

    await killAfter(['Removed member'], stage);
    await site.admin.until(`${command} --abort`, 1, /cannot rejoin with that data.*finish it with/s);
    expect(await isHeld(scene).catch(() => false)).toBe(false);
    expect(await new Guard(scene).kubectl('get', 'lease/raft-restart-arc')).not.toContain('kubectl-raft-');
  });
}

export async function killedBeforeVoterFails(scene: Scene): Promise<void> {
  await interrupted(scene, async (stage) => {
    const { site, command, writes } = stage;
    await killAfter(['Stopping pod'], stage);
    await site.volumes.agent.killAndStayDown(site.store.pod(otherVoter));
    const { output } = await site.admin.confirm(command);
    expect(output).toContain(`Released pod ${pod}, which restarts on its old volume.`);
    expect(output).not.toContain('holds Lease');
    await writes.more(20);
    site.volumes.agent.release(site.store.pod(otherVoter));
    await site.expectWhole(pod);
  });
}

async function killAfter(lastSteps: readonly Step[], { site, command }: Stage): Promise<string> {
  const { code, output } = await site.admin.confirm(command, (line, signal) => {
    if (lastSteps.some((step) => line.startsWith(step))) signal('SIGKILL');
  });
  expect({ code, output }).toMatchObject({ code: -1 });
  return output;
}

/** Suspends the plugin after `step` until the other voter is dead. The run must fail, and the voter returns after `check`. */
async function whileVoterIsDown(step: Step, stage: Stage, check: (output: string) => Promise<void>): Promise<void> {
  const { admin, store, raft, volumes } = stage.site;
  let failure: Promise<unknown> | undefined;
  const result = await admin.confirm(`${stage.command} --timeout=25s`, (line, signal) => {
    if (failure !== undefined || !line.startsWith(step)) return;
    signal('SIGSTOP');
    failure = volumes.agent.killAndStayDown(store.pod(otherVoter)).finally(() => signal('SIGCONT'));
  });
  await failure;
  expect(stepsIn(result.output).at(-1)).toBe(step);
  expect(result.code).toBeGreaterThan(0);
  await check(result.output);
  volumes.agent.release(store.pod(otherVoter));
  await stage.writes.more(20);
  await raft.becomes(`${otherVoter} live`, ({ members = [] }) =>
    members.some(({ id, live }) => id === otherVoter && live),
  );
}

/** The next run would otherwise wait for the Lease of a killed one to expire. */
async function releaseLease(scene: Scene): Promise<void> {
  await new Guard(scene).kubectl('patch', 'lease/raft-restart-arc', '-p', '{"spec":{"holderIdentity":null}}');
}

/** An election can repeat the transfer, or make it unnecessary. */
function isCertain(step: Step): boolean {
  return step !== 'Transferred leadership';
}

function stepsIn(output: string): readonly Step[] {
  return output.split('\n').flatMap((line) => steps.filter((step) => line.startsWith(step)));
}

async function isHeld(scene: Scene): Promise<boolean> {
  const finalizers = await new Guard(scene).kubectl('get', 'pod', pod, '-o', 'jsonpath={.metadata.finalizers}');
  return finalizers.includes(holdFinalizer);
}
