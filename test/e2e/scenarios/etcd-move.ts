import { expect } from '@jest/globals';

import { blocksOf } from '../../documents/pages.ts';
import { slowToCampaign } from '../harness/setup/elsewhere.ts';
import { EtcdUser } from '../harness/users/etcd-user.ts';
import { everyGuard, installDisruptionGuard } from '../harness/setup/every-guard.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import { scenario } from '../harness/scenario.ts';
import type { Scene } from '../harness/scene.ts';
import { TwoClusters } from '../harness/setup/two-clusters.ts';

const page = 'docs/guides/move-between-clusters.md';
const voters = ['etcd-0', 'etcd-1', 'etcd-2'];
const members = [{ statefulSet: 'etcd' }];

export const movedBetweenClusters = scenario('move: to a second control plane, following the guide', (scene) =>
  TwoClusters.beside(scene, async (clusters) => {
    const { source, target, oldRaft, newRaft } = await setUp(clusters);
    const user = await EtcdUser.withData(scene, source, target);
    const guide = new Guide(clusters, user);
    const reported = async (old: string, added: string) => {
      await readyReasonIs(oldRaft, old);
      await readyReasonIs(newRaft, added);
    };
    const arrive = async (ordinal: number) => {
      await clusters.copyVolume(`data-etcd-${ordinal}`, 'old', 'new');
      await guide.follow('3. ');
      await user.writesMore();
    };

    await source.leadBy('etcd-0');
    await guide.follow('1. ', '2. ');
    await guide.expectRefused('2. ', '3. ');
    // A copy that takes longer than the delay.
    await oldRaft.conditionIs('Ready', { reason: 'Settling' });
    await oldRaft.verdictIs('etcd-2', 'Blocked', 'ObserveOnly');
    await reported('DeadVoterPending', 'Hibernating');
    await arrive(2);
    await reported('Unmanaged', 'LeaderUnmanaged');

    await guide.expectRefused('Abort: start');
    await guide.follow('Abort: stop');
    await clusters.copyVolume('data-etcd-2', 'new', 'old');
    await guide.follow('Abort: start', '2. ', 'Abort: stop', 'Abort: start');
    await oldRaft.settledAs({ voters, tolerance: 1 }, source);

    await source.leadBy('etcd-0');
    for (const ordinal of [2, 1]) {
      await guide.follow('2. ');
      await arrive(ordinal);
    }
    await newRaft.becomes('two pods', ({ statefulSets = [] }) => statefulSets[0]?.replicas === 2);
    await reported('Unmanaged', 'LeaderUnmanaged');
    await guide.follow('2. ');
    await arrive(0);
    await reported('Hibernating', 'Healthy');

    await guide.disableDeletionGuard();
    await guide.follow('4. ');
    await newRaft.settledAs({ voters, tolerance: 1 }, target);
    await user.expectNoLoss(3, 'movedBetweenClusters');
    expect(guide.unread).toEqual([]);
  }),
);

/** The old cluster removes members automatically and has every guard. The new one is as the guide requires. */
async function setUp(clusters: TwoClusters) {
  const [source, target] = await Promise.all([
    clusters.old.store(3, clusters.etcdIn('old')),
    clusters.new.store(0, clusters.etcdIn('new', { start: 3, flags: slowToCampaign })),
    installGuards(clusters.old),
  ]);
  const oldRaft = await clusters.old.raftCluster({ members, ...everyGuard }, 'etcd');
  const newRaft = await clusters.new.raftCluster({ members, removal: { mode: 'Observe' } }, 'etcd');
  await Promise.all([clusters.old.operator(), clusters.new.operator()]);
  await oldRaft.settledAs({ voters }, source);
  await oldRaft.conditionIs('DisruptionGuarded', { status: 'True' });
  for (const raft of [oldRaft, newRaft]) raft.changedByOthers();
  return { source, target, oldRaft, newRaft };
}

async function installGuards(scene: Scene): Promise<void> {
  const { suite, namespace } = scene;
  await installDisruptionGuard(scene);
  await Promise.all([suite.guard(), suite.permit('deletion-guard')]);
  await suite.kubectl(['label', 'namespace', namespace, 'raftcluster.dev/scale-down-guard=enabled']);
}

async function readyReasonIs(raft: RaftCluster, expected: string): Promise<void> {
  await raft.becomes(`Ready ${expected}`, ({ conditions = [] }) =>
    conditions.some(({ type, reason }) => type === 'Ready' && reason === expected),
  );
}

/** Pastes the guide's blocks unchanged, each after its settings. A section is named by the start of its heading. */
class Guide {
  readonly #clusters: TwoClusters;
  readonly #user: EtcdUser;
  readonly #read = new Set<string>();

  constructor(clusters: TwoClusters, user: EtcdUser) {
    this.#clusters = clusters;
    this.#user = user;
  }

  get unread(): readonly string[] {
    return commandsUnder(page, '').filter((text) => !this.#read.has(text));
  }

  async follow(...headings: readonly string[]): Promise<void> {
    for (const text of headings.flatMap((heading) => commandsUnder(page, heading))) {
      const { status, output } = await this.#paste(text);
      if (status !== 0) throw new Error(`status ${status}:\n${output}`);
      this.#user.note(text, page);
    }
  }

  /** Each block must fail before it changes anything. */
  async expectRefused(...headings: readonly string[]): Promise<void> {
    for (const text of headings.flatMap((heading) => commandsUnder(page, heading))) {
      const { status, output } = await this.#paste(text);
      expect(status).not.toBe(0);
      expect(output).not.toMatch(/ patched| updated in cluster/);
    }
  }

  async disableDeletionGuard(): Promise<void> {
    const [text = ''] = commandsUnder('docs/guides/deletion-guard.md', 'Tear down a store');
    expect(await this.#clusters.paste(text.replaceAll(' -n store', ''))).toMatchObject({ status: 0 });
  }

  #paste(text: string) {
    const texts = [...commandsUnder(page, 'Settings'), text];
    for (const each of texts) this.#read.add(each);
    return this.#clusters.paste(texts.join(''));
  }
}

function commandsUnder(file: string, heading: string): readonly string[] {
  const blocks = blocksOf(file).filter(({ language, section }) => language === 'sh' && section.startsWith(heading));
  if (blocks.length === 0) throw new Error(`${file} has no commands under "${heading}"`);
  return blocks.map(({ text }) => text);
}
