/** A user interrupts a replacement in each of its halves, and continues with what `status` prints. */
import { expect } from '@jest/globals';

import type { Scene } from '../harness/scene.ts';
import { joinExisting, underWrites } from './etcd.ts';
import { Site } from './site.ts';

const pod = 'arc-1';
const headline = /Unfinished replacement: arc-1\./;

export const unfinishedCases = [['etcd', 'an unfinished replacement is a finding', interruptedTwice]] as const;

async function interruptedTwice(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { options: { etcd: { startup: 'fixedList' } } });
  await underWrites(site, async () => {
    await joinExisting(site, pod);
    const command = await site.commandFor(pod);
    await site.replacing([pod], async () => {
      await interruptAfter('Removed member', command, site);
      await expectReported('PodTerminating', site);
      await interruptAfter(`Released pod ${pod}`, await site.advisedFor(pod), site);
      await site.raft.becomes('a live learner', ({ members = [] }) =>
        members.some(({ live, suffrage }) => live && suffrage !== 'Voter'),
      );
      await expectReported('MemberMissing', site);
      const output = await site.admin.replace(await site.advisedFor(pod));
      expect(output).not.toContain('Removed member');
      return output;
    });
    await site.expectWhole(pod);
    await site.admin.until('kubectl raft status sts/arc', 0, /Healthy/);
  });
}

/** First suspends the run. It then still holds its Lease, and must not be a finding. */
async function interruptAfter(step: string, command: string, { admin }: Site): Promise<void> {
  let during: ReturnType<typeof admin.run> | undefined;
  const { code } = await admin.confirm(command, (line, signal) => {
    if (during !== undefined || !line.startsWith(step)) return;
    signal('SIGSTOP');
    during = admin.run('kubectl raft status sts/arc').finally(() => {
      signal('SIGINT');
      signal('SIGCONT');
    });
  });
  expect(code).not.toBe(0);
  expect((await during)?.output).not.toMatch(headline);
}

async function expectReported(reason: 'PodTerminating' | 'MemberMissing', { admin, raft, scene }: Site): Promise<void> {
  await raft.becomes(`Reconciling ${reason}`, ({ conditions = [] }) =>
    conditions.some(
      (each) => each.type === 'Reconciling' && each.reason === reason && each.message.includes('--abort'),
    ),
  );
  for (const overview of ['status', 'scan']) await admin.until(`kubectl raft ${overview}`, 1, headline);
  for (const target of ['arc', 'sts/arc']) {
    const output = await admin.until(`kubectl raft status ${target}`, 1, headline);
    expect(output).toContain(`kubectl raft replace ${target} -n ${scene.namespace} --pod=${pod} --abort`);
  }
}
