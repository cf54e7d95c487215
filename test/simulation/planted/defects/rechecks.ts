import type { Defect } from '../defect.ts';

const rechecker = 'src/controller/observe/rechecker.ts';
const vault = 'src/stores/vault/read.ts';

/** Rechecks that report a changed cluster as unchanged. */
export const recheckDefects: readonly Defect[] = [
  {
    name: 'recheck: the digest is not compared',
    why: 'a new leader goes unnoticed',
    edits: [
      {
        file: 'src/stores/common/recheck.ts',
        find: "sha256(digests.join('\\n')) === request.digest",
        replace: 'digests.length > 0',
      },
    ],
    likely: '45f',
  },
  {
    name: 'recheck: only the leader is queried',
    why: 'a follower that is cut off keeps counting as a live voter',
    edits: [
      {
        file: rechecker,
        find: 'members.map(({ view }) => view)',
        replace: 'members.slice(0, 1).map(({ view }) => view)',
      },
      { file: rechecker, find: 'rest.followers.map((pod) => access.readNode(pod, signal))', replace: '[]' },
    ],
    likely: '45d',
  },
  {
    name: 'recheck: changes in Kubernetes are ignored',
    why: 'a new spec is never acted on while the store stays the same',
    edits: [{ file: rechecker, find: 'this.#hasSameInputs(rest, inputs) &&', replace: '' }],
    likely: '47',
  },
  {
    name: 'recheck: etcd lists its members without a quorum read',
    why: 'a member that is cut off returns the same list from its local state',
    edits: [
      {
        file: 'src/stores/etcd/read.ts',
        find: 'queryWithToken(node, linearizableList(node))',
        replace: 'queryWithToken(node, { path: listPath, body: {} })',
      },
    ],
    likely: '45d',
  },
  {
    name: 'recheck: a standby of Vault need not apply the write',
    why: 'its health and forwarded responses stay good while it falls behind',
    edits: [{ file: vault, find: 'raft_applied_index < active.commitIndex', replace: 'raft_applied_index < 0n' }],
    likely: '45g',
  },
];
