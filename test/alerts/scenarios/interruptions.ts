import { seconds } from '../mutations.ts';
import { ofCluster, operatorReports, reports, scenariosOf } from '../scenario.ts';
import type { Scenario } from '../scenario.ts';

type Labels = Scenario['labels'];
type State = readonly (readonly [metric: string, value: number, labels?: Labels])[];

const warning = (alert: string, labels: Labels = {}) =>
  scenariosOf(`RaftCluster${alert}`, { ...ofCluster('warning'), ...labels });

/** Up to `until`, `state` lasts for one minute and `between` for the next 90 s. Each round has another operator pod. */
function alternating(state: State, between: State, until = '30m'): readonly string[] {
  return Array.from({ length: Math.floor(seconds(until) / 150) + 1 }, (_, round) => {
    const from = (start: number, samples: number, series: State, pod: string) =>
      series.map(([metric, value, labels]) =>
        reports(metric, `${'_ '.repeat(round * 5 + start)}${value}x${samples - 1} stale`, labels, `${pod}-${round}`),
      );
    return [...from(0, 2, managed(state), 'a'), ...from(2, 3, between, 'b')];
  }).flat();
}

/** Adds the series that every RaftCluster has. */
function managed(state: State): State {
  return state.some(([metric]) => metric === 'suspended') ? state : [['suspended', 0], ...state];
}

/** The RaftCluster `name` is in each state for so many samples. An empty state exports nothing. */
function phases(name: string, ...all: readonly (readonly [samples: number, State])[]): readonly string[] {
  const samples = all.flatMap(([length, state]) => {
    const exported = state.length > 0 ? managed(state) : [];
    const values = new Map(
      exported.map(([metric, value, labels]) => [reports(metric, '', { ...labels, name }), value]),
    );
    return Array.from({ length }, () => values);
  });
  const series = new Set(samples.flatMap((values) => [...values.keys()]));
  return [...series].map((each) => each + samples.map((values) => values.get(each) ?? 'stale').join(' '));
}

const leads = (values: string, pod?: string) =>
  operatorReports('leader_election_master_status', values, { name: 'raftcluster-operator' }, pod);

const outage = (reason: string, tolerance?: number): State => [
  ['suspended', 0],
  ['voters', 3],
  ['ready', 0, { reason }],
  ...(tolerance === undefined ? [] : [['fault_tolerance', tolerance] as const]),
];
const breaks: readonly (readonly [string, State])[] = [
  ['failovers', []],
  ['lost quorums', outage('QuorumLost', -1)],
  ['elections', outage('NoLeader', 0)],
  ['failed polls', outage('AdminUnreachable')],
];
const following: State = [
  ['writes_refused', 0],
  ['fault_tolerance', 1],
  ['oldest_dead_voter_age_seconds', 0],
];
const healthy: State = [
  ...following,
  ['suspended', 0],
  ['voters', 3],
  ['dead_voters', 0],
  ['members', 3, { reason: 'InRange' }],
  ['node_fault_tolerance', 1],
  ['ready', 1, { reason: 'Healthy' }],
  ['disruption_guarded', 1, { reason: 'EvictionsAllowed' }],
  ['disruption_blocked', 0, { operation: 'rollout' }],
];

const [stuck, conflict, rollout] = [
  { reason: 'PodTerminating' },
  { reason: 'BudgetConflict' },
  { operation: 'rollout' },
];
const causes: readonly (readonly [alert: string, after: string, State, Labels?])[] = [
  ['StateUnknown', '10m', outage('AdminUnreachable')],
  [
    'NoFaultTolerance',
    '10m',
    [
      ['voters', 3],
      ['fault_tolerance', 0],
    ],
  ],
  ['SharedNode', '1h', [...following, ['node_fault_tolerance', 0]]],
  ['VoterNotLive', '30m', [...following, ['dead_voters', 1]]],
  ['ReplicasBehind', '10m', [...following, ['members_behind', 1]]],
  ['MayHaveLostDisk', '3m', [...following, ['members', 1, { reason: 'MayHaveLostDisk' }]]],
  ['MemberMissing', '10m', [...following, ['ready', 0, { reason: 'MemberMissing' }]]],
  ['RemovalUnconfirmed', '10m', [['stalled', 1, { reason: 'RemovalUnconfirmed' }]]],
  ['Stalled', '5m', [...following, ['stalled', 1, stuck]], stuck],
  ['DisruptionBlocked', '10m', [['disruption_blocked', 1, rollout]], rollout],
  ['GuardInactive', '15m', [['disruption_guarded', 0, conflict]], conflict],
];

const endings: Readonly<Record<string, State>> = {
  deleted: [],
  suspended: [['suspended', 1]],
  hibernating: outage('Hibernating'),
  healthy,
};
const starting = outage('ScalingUp');

/** States that resemble the cause of an alert, but must not raise it. */
const similar: Readonly<Record<string, Readonly<Record<string, State>>>> = {
  NoFaultTolerance: {
    single: [
      ['voters', 1],
      ['fault_tolerance', 0],
    ],
  },
  SharedNode: {
    intolerant: [
      ['fault_tolerance', 0],
      ['node_fault_tolerance', 0],
    ],
  },
  VoterNotLive: {
    intolerant: [...following, ['dead_voters', 1], ['fault_tolerance', 0]],
    removing: [...following, ['dead_voters', 1], ['oldest_dead_voter_age_seconds', 60]],
  },
  MemberMissing: { starting },
  RemovalUnconfirmed: { stuck: [['stalled', 1, stuck]] },
  Stalled: { starting, forbidden: [['stalled', 1, { reason: 'AdminForbidden' }]] },
  GuardInactive: {
    lifted: [['disruption_guarded', 0, { reason: 'GuardLifted' }]],
    guarded: [...outage('NoLeader'), ['disruption_guarded', 1, { reason: 'EvictionsBlocked' }]],
  },
};

const stall: State = [['stalled', 1, stuck]];
const stalled = warning('Stalled', stuck);
const overdue: State = [
  ['oldest_dead_voter_age_seconds', 2000],
  ['removal_delay_seconds', 60],
  ['wait_remaining_seconds', -1000, { kind: 'Removal' }],
];
const dead = warning('DeadVoterNotRemoved');
const aging = [reports('oldest_dead_voter_age_seconds', '0+30x200'), reports('removal_delay_seconds', '60x200')];
const blocked = warning('DisruptionBlocked', rollout);

export const interruptionScenarios = [
  ...causes.flatMap(([alert, after, state, labels]) => [
    ...breaks.map(([name, between]) =>
      warning(alert, labels)(`fires on time despite recurring ${name}`, {
        series: alternating(state, between, after),
        firesAt: [after],
      }),
    ),
    warning(alert, labels)('is silent about a cause that keeps ending', {
      series: alternating(state, healthy, after),
      silentAt: [after],
    }),
    warning(alert, labels)('is silent about a cause that ends just in time', {
      series: [
        leads('1x130'),
        ...Object.entries({ ...endings, ...similar[alert] }).flatMap(([name, next]) =>
          phases(name, [seconds(after) / 30 - 1, state], [4, next]),
        ),
      ],
      silentAt: [after],
    }),
    warning(alert, labels)('does not count a gap that precedes the cause', {
      series: Object.entries({ healthy, ...similar[alert] }).flatMap(([name, before]) =>
        phases(name, [1, before], [2, []], [seconds(after) / 30, state]),
      ),
      silentAt: [`${seconds(after) + 60}s`],
    }),
  ]),
  ...['SplitBrain', 'ViewsDisagree'].map((reason) =>
    stalled(`fires on time despite ${reason}`, {
      series: [leads('1x20'), ...phases('arc', [2, stall], [7, outage(reason)], [4, stall])],
      firesAt: ['5m'],
    }),
  ),
  stalled('fires on time if its replica loses the Lease for a while, and another one leads', {
    series: [leads('1 1 0x6 1x9'), leads('1x20', 'operator-b'), ...phases('arc', [2, stall], [7, []], [4, stall])],
    firesAt: ['5m'],
  }),
  stalled('is silent about a RaftCluster that is deleted soon after a failover', {
    series: [
      ...phases('arc', [6, stall], [9, []]),
      leads('0x5 1x20', 'operator-b'),
      reports('suspended', '_x6 0 stale', {}, 'operator-b'),
      reports('stalled', '_x6 1 stale', stuck, 'operator-b'),
    ],
    silentAt: ['5m'],
  }),
  dead('is silent about a cause that ends just in time', {
    series: [
      leads('1x30'),
      ...Object.entries(endings).flatMap(([name, next]) =>
        phases(name, [12, healthy], [1, [...overdue, ['fault_tolerance', 0]]], [8, next]),
      ),
    ],
    silentAt: ['7m', '9m'],
  }),
  ...breaks.map(([name, between]) =>
    dead(`fires despite recurring ${name}`, {
      series: alternating([...overdue, ['fault_tolerance', 0]], between.length > 0 ? [...overdue, ...between] : []),
      firesAt: ['6m', '30m'],
    }),
  ),
  dead('waits for the hourly limit or an evacuation, even if other work is overdue', {
    series: [
      ...aging,
      reports('fault_tolerance', '1x200'),
      reports('wait_remaining_seconds', '4501-30x200', { kind: 'Removal' }),
      reports('wait_remaining_seconds', '-60x200', { kind: 'Scaling' }),
    ],
    silentAt: ['20m', '76m'],
    firesAt: ['76m30s'],
  }),
  dead('is silent about failovers while the hourly limit holds the removal', {
    series: alternating(
      [...overdue.slice(0, 2), ['fault_tolerance', 0], ['wait_remaining_seconds', 1000, { kind: 'Removal' }]],
      [],
    ).filter((line) => !line.includes('"a-4"')) /* One longer gap. */,
    silentAt: ['12m', '30m'],
  }),
  dead('fires on time if an outage and a failover come just before the deadline', {
    series: [
      reports('oldest_dead_voter_age_seconds', '0+30x33 stale'),
      reports('removal_delay_seconds', '60x33 stale'),
      reports('suspended', '0x33 stale'),
      reports('fault_tolerance', '0x16 -1x16 stale'),
    ],
    firesAt: ['17m30s'],
  }),
  dead('leaves five minutes for the removal after a long outage', {
    series: [...aging, reports('fault_tolerance', '-1x119 0x80')],
    silentAt: ['30m', '65m'],
    firesAt: ['66m'],
  }),
  blocked('is silent about a rollout that replaces a pod every eight minutes, until it stops', {
    series: [
      reports('disruption_blocked', '1x100', rollout),
      reports('wait_remaining_seconds', '600-30x15 600-30x15 600-30x60', { kind: 'Rollout' }),
      reports('wait_remaining_seconds', '900x100', { kind: 'Removal' }),
    ],
    silentAt: ['10m', '15m', '26m'],
    firesAt: ['27m'],
  }),
  warning('RemovalUnconfirmed')('leaves other stalls to their own alert', {
    series: [reports('stalled', '1x60', stuck)],
    silentAt: ['10m'],
  }),
  scenariosOf('RaftClusterSuspended', ofCluster('info'))(
    'fires on time despite a failover, but not for a deleted RaftCluster',
    {
      series: [
        reports('suspended', '1x2877 stale', { name: 'deleted' }, 'operator-b'),
        leads('_x2870 1x20', 'operator-b'),
        reports('suspended', '1x99 stale'),
        reports('suspended', '_x103 1x2800', {}, 'operator-b'),
      ],
      firesAt: ['24h'],
    },
  ),
];
