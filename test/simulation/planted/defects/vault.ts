import type { Defect } from '../defect.ts';

const liveness = 'src/membership/views/liveness.ts';
const standby = 'src/stores/vault/read.ts';
const probe = 'src/stores/vault-api/read.ts';

/** Defects with a store that gives only inferred evidence. */
export const vaultDefects: readonly Defect[] = [
  {
    name: 'Vault: a forwarded response counts as a witness',
    why: 'forwarding works while Raft is cut, so a standby that does not vote is counted as live',
    edits: [
      {
        file: standby,
        find: 'configuration: [],\n    configurationInferred: true,',
        replace: 'configuration: members,',
      },
      {
        file: standby,
        find: 'hasGrown(before, after) ? 0 : null,\n    confirmed: false,',
        replace: '0,\n    confirmed: true,',
      },
    ],
    likely: 'v1',
  },
  {
    name: 'Vault: a forwarded write counts as contact',
    why: 'only the growth of its own log shows that a standby hears the leader',
    edits: [{ file: standby, find: 'hasGrown(before, after) ? 0 : null', replace: '0' }],
    likely: 'v1',
  },
  {
    name: 'Vault: a configuration is inferred from nothing',
    why: 'a standby holds the configuration only once it has applied the write that confirmed it',
    edits: [
      {
        file: liveness,
        find: 'if (isInferred) return appliedBehind(counted, leader, reads);',
        replace: 'if (isInferred) return undefined;',
      },
    ],
    likely: 'v2',
  },
  {
    name: 'Vault: the end of the log counts as committed',
    why: 'raft_committed_index includes entries that were never committed',
    edits: [
      {
        file: standby,
        find: 'raft_committed_index,\n    commitIndex: after.raft_applied_index',
        replace: 'raft_committed_index,\n    commitIndex: after.raft_committed_index',
      },
    ],
    likely: 'v2',
  },
  {
    name: 'Vault: reads prove a quorum',
    why: 'an active node without quorum serves reads until its lease ends, and equal indexes prove no contact',
    edits: [
      { file: probe, find: '  const renewal = ', replace: '  if (node.timeout > 0) return true;\n  const renewal = ' },
      { file: probe, find: 'after.raft_committed_index > before', replace: 'after.raft_committed_index >= before' },
    ],
    likely: 'v4',
  },
  {
    name: 'Vault: a sealed voter may still vote',
    why: 'a quorum that is lost to sealed pods is reported as unknown',
    edits: [
      {
        file: 'src/membership/views/no-leader.ts',
        find: '...sealed, ...removed, ...empty, ...withoutLeader]',
        replace: '...removed, ...empty, ...withoutLeader]',
      },
    ],
    likely: 'v5',
  },
  {
    name: 'Vault: a member is removed before its pod stops',
    why: 'a running standby that sees its removal seals itself for good, even if the removal is rolled back',
    edits: [
      {
        file: 'src/stores/vault/driver.ts',
        find: 'export function createVaultDriver(): StoreDriver {',
        replace:
          'export function createVaultDriver(): StoreDriver {\n  const driver = create();\n' +
          '  return { ...driver, traits: { ...driver.traits, exitsWhenRemoved: true } };\n}\nfunction create(): StoreDriver {',
      },
    ],
    likely: 'v8',
  },
  {
    name: 'Vault: any recent contact is a sign of life',
    why: 'autopilot shows a stopped member for 10 s, so the operator tells users to stop a process that has exited',
    edits: [
      {
        file: 'src/membership/state/signs-of-life.ts',
        find: 'latest < absentSince + reportAge',
        replace: 'latest < absentSince - longestSilence',
      },
    ],
    likely: 'v8',
  },
  {
    name: 'Vault: a member that autopilot does not list counts as silent',
    why: 'a standby that still runs is removed, which seals it for good',
    edits: [
      {
        file: 'src/stores/vault-api/read.ts',
        find: 'members.map((id) =>',
        replace: 'members.slice(0, 0).map((id) =>',
      },
    ],
    likely: '11e',
  },
];
