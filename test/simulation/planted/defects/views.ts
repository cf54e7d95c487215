import type { Defect } from '../defect.ts';

const liveness = 'src/membership/views/liveness.ts';
const raftState = 'src/membership/views/raft-state.ts';

/** Defects in interpreting the store's responses. */
export const viewDefects: readonly Defect[] = [
  {
    name: 'follower’s view trusted',
    why: 'a follower may lag: the configuration is the leader’s',
    edits: [
      {
        file: raftState,
        find: 'leader?.view.configuration ?? newestConfiguration(views)',
        replace: 'views.find(({ view }) => view.role === "Follower")?.view.configuration ?? newestConfiguration(views)',
      },
    ],
    likely: '22a',
  },
  {
    name: 'leader taken from the first response',
    why: 'of several nodes that claim leadership, only the one with the highest term can be right',
    edits: [
      {
        file: 'src/membership/views/leadership.ts',
        find: "    .filter(({ view }) => view.role === 'Leader')\n    .toSorted((a, b) => (a.view.term < b.view.term ? 1 : a.view.term > b.view.term ? -1 : 0));",
        replace: "    .filter(({ view }) => view.role === 'Leader')\n    .slice(0, 1);",
      },
    ],
    likely: '23a',
  },
  {
    name: 'a leader in an earlier term counts at once',
    why: 'empty pods that started a new cluster outvote the one that has the data, and it is scaled away',
    edits: [
      {
        file: 'src/membership/views/cluster-state.ts',
        find: "if (other) return withoutLeader(other, 'Unknown', learnerLeader);",
        replace: '',
      },
    ],
    likely: '23c',
  },
  {
    name: 'another leader in the same term counts at once',
    why: 'a new cluster begins with the term in which the old one may still be',
    edits: [
      {
        file: 'src/membership/views/history.ts',
        find: 'view.term < known || (view.term === known && podUid !== leaderPodUid)',
        replace: 'view.term < known',
      },
    ],
    likely: '23d',
  },
  {
    name: 'second leader never becomes a split brain',
    why: 'a node that keeps claiming leadership in a lower term leads another cluster',
    edits: [
      {
        file: 'src/membership/views/cluster-state.ts',
        find: 'claim.view.term === highest || (since !== undefined && claim.queriedAt >= since + staleClaimGrace)',
        replace: 'since === undefined && claim.view.term === highest',
      },
    ],
    likely: '23a',
  },
  {
    name: 'latest configuration taken as committed',
    why: 'what a leader has appended may never be committed',
    edits: [
      {
        file: 'src/membership/views/commit-proof.ts',
        find: 'view.commitIndex >= lastLogIndex',
        replace: '(view.lastLogIndex ?? 0n) >= lastLogIndex',
      },
      {
        file: liveness,
        find: "if (!isInferred && !sameConfiguration(view.configuration, leader.configuration)) return 'otherConfiguration';",
        replace: '',
      },
    ],
    likely: '22b',
  },
  {
    name: 'log of a follower not compared',
    why: 'a follower whose log is stuck cannot help to commit',
    edits: [
      {
        file: liveness,
        find: "return newestIndex(view) < committed ? 'lagging' : undefined;",
        replace: 'return undefined;',
      },
    ],
    likely: '45b',
  },
  {
    name: 'every responding member counts as live',
    why: 'Ready and responding is not the same as being a voter that follows the leader',
    edits: [
      {
        file: liveness,
        find: "  if (view.leaderId === null) return 'noLeader';\n",
        replace: '  if (view.memberId !== null) return undefined;\n',
      },
    ],
    likely: '36',
  },
  {
    name: 'forwarded responses count twice',
    why: 'a node that only relays the leader’s response does not confirm it',
    edits: [{ file: liveness, find: "  if (view.forwarded) return 'forwarded';\n", replace: '' }],
    likely: '46',
  },
  {
    name: 'terminating voters count as live',
    why: 'a pod that is Terminating is about to stop',
    edits: [
      {
        file: raftState,
        find: 'stayingVoters: new Set(liveVoters.filter((id) => !leaving.has(id))),',
        replace: 'stayingVoters: new Set(liveVoters.filter((id) => !leaving.has(id) || true)),',
      },
    ],
    likely: '9b',
  },
  {
    name: 'quorum rounded down',
    why: 'half of the voters are not a majority',
    edits: [
      {
        file: 'src/membership/views/quorum.ts',
        find: 'return Math.floor(voters / 2) + 1;',
        replace: 'return Math.ceil(voters / 2);',
      },
    ],
  },
  {
    name: 'enabled:false treated as no response',
    why: 'a standalone node is a different problem from one that hangs',
    edits: [
      {
        file: 'src/stores/arc/read.ts',
        find: "if (!response.enabled) return { kind: 'notClustered', message: excerpt(response.reason, token) || 'not clustered' };",
        replace: "if (!response.enabled) return failed('unreachable', excerpt(response.reason, token));",
      },
    ],
    likely: '24',
  },
  {
    name: 'heartbeat compared with our clock',
    why: 'the store’s clock may be minutes off, so its timestamps are compared only with each other',
    edits: [
      {
        file: 'src/membership/checks/delay-checks.ts',
        find: '  const until = (silenceTimerOf(target, memory)?.heardAt ?? -Infinity) + longestSilence;',
        replace:
          "  const record = silenceTimerOf(target, memory)?.report.record;\n  const age = now.wall - Date.parse((record && 'lastHeard' in record && record.lastHeard) || '');\n  const until = age <= longestSilence ? now.monotonic + 1000 : -Infinity;",
      },
    ],
    likely: '44',
  },
  {
    name: 'sign of life not compared',
    why: 'an advancing timestamp means that the process is running, even if its pod is gone',
    edits: [
      {
        file: 'src/membership/state/signs-of-life.ts',
        find: "'lastHeard' in record ? record.lastHeard : record.received",
        replace: "'lastHeard' in record ? '' : record.received",
      },
    ],
    likely: '11b',
  },
  {
    name: 'sign of life compared at once',
    why: 'within two heartbeat intervals, a stopped process looks like a running one',
    edits: [
      {
        file: 'src/membership/state/signs-of-life.ts',
        find: 'unchangedFor(2 * heartbeatInterval)',
        replace: 'unchangedFor(-Infinity)',
      },
    ],
    likely: '65p',
  },
  {
    name: 'an address in another namespace counts as local',
    why: 'a member that runs elsewhere is removed as the absent local pod of the same name',
    edits: [
      {
        file: 'src/membership/model/peer-address.ts',
        find: 'if (!view.configuration.some(isForeign)) return view;',
        replace: 'if (view.configuration.length > 0) return view;',
      },
    ],
    likely: '25b',
  },
];
