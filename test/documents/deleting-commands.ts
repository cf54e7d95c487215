/** Every command that deletes something, in a status message, a sample or a page, and the test that follows it. */

/** The scenarios in test/e2e/scenarios that follow advice on real etcd and then read every acknowledged write back. */
export type AdviceTest =
  | 'downAndUp'
  | 'plannedDownAndUp'
  | 'quickstart'
  | 'preUpgradeJob'
  | 'lostDisk'
  | 'lostDiskByStatus'
  | 'lostDiskBySample'
  | 'keptVolume'
  | 'orderedReady'
  | 'stuckSurplus'
  | 'movedBetweenClusters'
  | 'recoverEtcd';

/** The scenarios that follow the status on real NATS, where every scenario ends by reading all data back. */
export const natsAdviceTests = ['receiverFreezes', 'removedWhileRunning'] as const;

/** The scenarios in test/e2e/sequences, each with the words by which it finds the advice that it runs. */
export const sequenceTests = { grownVolumes: 'Grow volumes', forcedReplace: 'To keep its pods and PVCs, run' } as const;

interface Followed {
  readonly file: string;
  /** In the order in which they appear, repeats included. A builder serves several messages, so its entries count as one set. */
  readonly commands: readonly string[];
  /**
   * `recoverVault` runs its whole page on real Vault, and `withIpAddresses` is in test/e2e/plugin. `replace` is
   * test/e2e/replace.test.ts, and `matrix` is test/matrix.
   */
  readonly by:
    | AdviceTest
    | 'recoverVault'
    | 'withIpAddresses'
    | 'replace'
    | 'matrix'
    | (typeof natsAdviceTests)[number]
    | keyof typeof sequenceTests;
}

const pvc = 'kubectl delete pvc';
const pod = 'kubectl delete pod';
const member = 'etcdctl member remove';

const removePeer = 'operator raft remove-peer';
const builders = 'src/api/advice/commands';
const deletions = `${builders}/deletions.ts`;

export const followed: readonly Followed[] = [
  { file: deletions, commands: [pvc, pod], by: 'downAndUp' },
  { file: deletions, commands: [pvc], by: 'plannedDownAndUp' },
  { file: deletions, commands: [pod], by: 'stuckSurplus' },
  { file: deletions, commands: [member, pod], by: 'lostDiskByStatus' },
  { file: deletions, commands: [pod], by: 'receiverFreezes' },
  { file: deletions, commands: [pod], by: 'removedWhileRunning' },
  { file: deletions, commands: [pod], by: 'matrix' },
  { file: `${builders}/etcd.ts`, commands: [member], by: 'lostDiskByStatus' },
  { file: `${builders}/plugin/replacement.ts`, commands: ['kubectl delete pv'], by: 'replace' },
  { file: `${builders}/vault.ts`, commands: [removePeer], by: 'withIpAddresses' },
  {
    file: 'docs/guides/replace-member.md',
    commands: ['kubectl delete statefulset', 'kubectl delete statefulset'],
    by: 'replace',
  },
  { file: 'docs/guides/replace-member.md', commands: [pvc, pod], by: 'keptVolume' },
  { file: 'docs/guides/replace-member.md', commands: [member, pod], by: 'lostDisk' },
  { file: 'docs/guides/replace-member.md', commands: [pvc, pod], by: 'preUpgradeJob' },
  { file: 'docs/quickstart.md', commands: [pvc], by: 'quickstart' },
  {
    file: 'docs/guides/move-between-clusters.md',
    commands: ['kubectl delete statefulset', pvc],
    by: 'movedBetweenClusters',
  },
  { file: 'docs/guides/scale-down-guard.md', commands: ['kubectl delete statefulset'], by: 'grownVolumes' },
  { file: 'docs/runbooks/quorum-lost.md', commands: ['kubectl delete statefulset'], by: 'orderedReady' },
  { file: 'docs/runbooks/recover-etcd.md', commands: [pod, pvc, pod], by: 'recoverEtcd' },
  { file: 'docs/runbooks/recover-vault.md', commands: [pvc, pod, pod], by: 'recoverVault' },
  ...[
    `${builders}/policies.ts`,
    'config/deletion-guard/policies.yaml',
    'charts/raftcluster-operator/templates/deletion-guard.yaml',
  ].map((file): Followed => ({ file, commands: ['kubectl delete statefulset'], by: 'forcedReplace' })),
  { file: 'config/samples/etcd.yaml', commands: [member], by: 'lostDiskBySample' },
];

/** These delete the operator or its own objects, and no pod, volume or member of a store. */
const ofTheOperator =
  /^(kubectl delete (raft|raftclusters?|crd|lease|pdb|-k|clusterrole\w*|validatingadmission\w+)|helm uninstall)$/;

/** The deleting commands in a text, without their arguments: `kubectl delete pvc`. */
export function deletingCommandsIn(text: string): readonly string[] {
  return [...text.replaceAll(dryRun, '').replaceAll('kubectl`delete', 'kubectl delete').matchAll(deleting)]
    .map(({ 0: whole, groups = {} }) =>
      groups['verb'] === undefined ? whole : `kubectl ${groups['verb']} ${groups['what'] ?? ''}`.trim(),
    )
    .filter((command) => !ofTheOperator.test(command));
}

/** An example that tests whether the API server would allow a request. */
const dryRun = /^\$ kubectl [\w ./=-]+ --dry-run=server$/gm;
const options = String.raw`(?: +(?:-n +\S+|--[\w-]+(?:=\S+)?))*`;
const deleting = new RegExp(
  [
    String.raw`\bkubectl${options} +(?<verb>delete|drain)${options} +(?<what>-[kf]|[\w$]+)`,
    String.raw`\betcdctl${options} (?:member remove|del|snapshot restore)\b`,
    String.raw`\b(?:helm uninstall|operator raft remove-peer|rm -\w*r\w*)\b`,
    String.raw`(?:-X ?|--request )DELETE\b`,
  ].join('|'),
  'g',
);

/** What a scenario must have run, as `source: command`. Commands from source files reach it through the status. */
export function deletionsOwedBy(test: AdviceTest): readonly string[] {
  return followed
    .filter(({ by }) => by === test)
    .flatMap(({ file, commands }) =>
      commands.map((command) => `${file.startsWith('src/') ? 'status' : file}: ${command}`),
    );
}
