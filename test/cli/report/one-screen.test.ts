import { describe, expect, test } from '@jest/globals';

import type { Message } from '../../../src/api/advice/message.ts';
import { step } from '../../../src/api/advice/step.ts';
import { sentences } from '../../../src/api/advice/text.ts';
import { dataOf } from '../../../src/cli/report/data.ts';
import { found } from '../../../src/cli/diagnosis/findings.ts';
import type { Report } from '../../../src/cli/diagnosis/report.ts';
import { screenText } from '../../../src/cli/report/screen.ts';
import { reportText } from '../../../src/cli/report/text.ts';
import { BrokenStore } from '../fakes/broken-store.ts';
import type { Shape } from '../fakes/broken-store.ts';
import { screen } from './screen.ts';

const three: Shape = { type: 'Etcd', sets: { etcd: 3 } };
const shapes: readonly (readonly [string, Shape])[] = [
  ['three members', three],
  ['five members', { type: 'Etcd', sets: { 'milvus-production-etcd': 5 } }],
  [
    'Arc’s roles',
    { type: 'Arc', sets: { 'arc-enterprise-writer': 3, 'arc-enterprise-compactor': 1, 'arc-enterprise-reader': 2 } },
  ],
];

const time = '2027-01-31T11:59:00Z';
const crashed = {
  phase: 'Running',
  podIP: '10.0.0.1',
  containerStatuses: [
    {
      name: 'store',
      ready: false,
      restartCount: 5,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
      lastState: { terminated: { exitCode: 137, reason: 'OOMKilled', startedAt: time, finishedAt: time } },
    },
  ],
};
const noNode =
  '0/9 nodes are available: 3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, ' +
  '6 node(s) had volume node affinity conflict.';
const pending = {
  phase: 'Pending',
  conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: noNode }],
};

type Failure = (store: BrokenStore) => void;

function withoutMajority(fail: (store: BrokenStore, pod: string) => unknown): Failure {
  return (store) => {
    store.world.leader(undefined);
    for (const pod of store.pods.slice(0, Math.ceil(store.pods.length / 2))) fail(store, pod);
  };
}

function everyPod(fail: (store: BrokenStore, pod: string) => unknown): Failure {
  return (store) => store.pods.forEach((pod) => fail(store, pod));
}

const majorityCrashed = withoutMajority((store, pod) => store.stop(pod, crashed));
const unknownCa = 'TLS failed: the server certificate is signed by an unknown CA';

const failures: readonly (readonly [string, Failure, cause: RegExp, command: RegExp])[] = [
  [
    'one pod crash-loops',
    (store) => store.stop(store.pods[0] ?? '', crashed),
    /OOMKilled/,
    /^kubectl raft restart .* --pod=/,
  ],
  [
    'one pod hangs',
    (store) => store.fail(store.pods[0] ?? '', 'timeout', 'request timed out'),
    /timed out|does not respond/,
    /^kubectl raft restart .* --pod=/,
  ],
  ['a majority crash-loops', majorityCrashed, /OOMKilled/, /^kubectl logs /],
  [
    'a majority is Pending',
    withoutMajority((store, pod) => store.stop(pod, pending)),
    /affinity conflict/,
    /^kubectl describe pod /,
  ],
  ['every pod crash-loops', everyPod((store, pod) => store.stop(pod, crashed)), /OOMKilled/, /^kubectl logs /],
  [
    'the CA has changed',
    everyPod((store, pod) => store.fail(pod, 'tls', unknownCa)),
    /unknown CA/,
    /^kubectl (raft status|logs) /,
  ],
  [
    'the password is wrong',
    everyPod((store, pod) => store.fail(pod, 'unauthorized', 'invalid password')),
    /invalid password/,
    /^kubectl (raft status|raft reconcile) /,
  ],
];

/** As a terminal of 80 columns shows it. */
function shown(report: Report, ...notes: readonly string[]) {
  const { terminal, written } = screen({ isTTY: true, env: { NO_COLOR: '1', TERM: 'dumb' } });
  terminal.note(...notes);
  terminal.print(screenText(report, 0, (lines) => terminal.fits(lines)));
  const lines = (written.err + written.out).trimEnd().split('\n');
  const commands = lines.filter((line) => line.startsWith('    ')).map((line) => line.trim());
  const [above = ''] = written.out.split(/^MEMBER /m);
  return {
    text: written.out,
    rows: lines.flatMap((line) => line.match(/.{1,80}/g) ?? ['']).length,
    folded: lines.filter((line) => line.length > 80 && !commands.includes(line.trim())),
    above: above.replaceAll('\n  ', ' '),
    commands,
  };
}

function reportOn(shape: Shape, failure: Failure, kind: 'RaftCluster' | 'StatefulSet' = 'RaftCluster'): Report {
  const store = new BrokenStore(shape);
  failure(store);
  return store.reportOn(kind);
}

describe.each(shapes)('a store with %s', (_, shape) => {
  describe.each(['RaftCluster', 'StatefulSet'] as const)('named as a %s', (kind) => {
    test.each(failures)('fits on one screen if %s', (__, failure, cause, command) => {
      const report = reportOn(shape, failure, kind);
      const notes = kind === 'StatefulSet' ? ['db/etcd: using the CA in Secret etcd-tls, key ca.crt.'] : [];
      const { text, rows, folded, above, commands } = shown(report, ...notes);
      expect(report.verdict).not.toBe('healthy');
      expect(rows).toBeLessThan(24);
      expect(folded).toEqual([]);
      expect(above).toMatch(cause);
      for (const [set, replicas] of Object.entries(shape.sets))
        expect(text.match(new RegExp(`^${set}-\\d  `, 'gm'))).toHaveLength(replicas);
      expect(commands).toEqual([expect.stringMatching(command)]);
      const unadvised = dataOf(report).findings.filter(({ steps, noStep }) => steps.length === 0 && !noStep);
      expect(unadvised.filter(({ source }) => source !== 'Remark')).toEqual([]);
      expect(text.slice(text.indexOf(commands[0] ?? ''))).not.toMatch(/^MEMBER /m);
    });
  });
});

test.each(['RaftCluster', 'StatefulSet'] as const)('no member of a %s is live without a leader', (kind) => {
  const report = reportOn(three, (store) => store.world.leader(undefined), kind);
  expect(report).toMatchObject({ verdict: 'findings', liveVoters: 0, faultTolerance: -2 });
  expect(report.members.map(({ state }) => state)).toEqual(['responding', 'responding', 'responding']);
  expect(shown(report).text).not.toMatch(/\blive\b/);
});

describe.each(['RaftCluster', 'StatefulSet'] as const)('the verdicts of the operator on a %s', (kind) => {
  test('a majority that does not run has lost quorum', () => {
    const report = reportOn(three, majorityCrashed, kind);
    expect([report.verdict, report.summary]).toEqual(['findings', 'Quorum is lost. 2 members not live.']);
    expect(shown(report).text).not.toMatch(/cannot connect|Cannot determine|Not running:/);
  });

  test('a majority that hangs has probably lost quorum', () => {
    const report = reportOn(
      three,
      withoutMajority((store, pod) => store.fail(pod, 'timeout', 'request timed out')),
      kind,
    );
    expect([report.verdict, report.summary]).toEqual(['findings', 'Quorum is probably lost.']);
    expect(report.members.map(({ state }) => state)).toEqual(['responding', 'unknown', 'unknown']);
  });

  test('a pod on a lost node is not live, and its node is named', () => {
    const conditions = [
      { type: 'Ready', status: 'False' },
      { type: 'ContainersReady', status: 'True' },
    ];
    const report = reportOn(three, (store) => store.stop('etcd-2', { phase: 'Running', conditions }), kind);
    expect(report.members[2]?.state).toBe('not live');
    expect(shown(report).above).toMatch(/^etcd-2: Node ip-\S+ is not Ready\.$/m);
  });

  test('a store that fails every request is a finding even without a verified leader', () => {
    const response = {
      kind: 'failed',
      failure: 'unreachable',
      message: 'no audit device',
      failsClients: true,
    } as const;
    const report = reportOn(
      three,
      everyPod((store, pod) => store.world.responds(pod, response)),
      kind,
    );
    expect([report.verdict, report.summary]).toEqual([
      'findings',
      expect.stringMatching(/^The store refuses writes\./),
    ]);
  });

  test('a first pod that waits for quorum under OrderedReady is named as the cause', () => {
    const report = reportOn(
      three,
      ({ world }) =>
        world.leader(undefined).pod('etcd-0', { ready: false }).pod('etcd-1', 'absent').pod('etcd-2', 'absent'),
      kind,
    );
    const { above, rows } = shown(report);
    expect([report.verdict, rows < 24]).toEqual(['findings', true]);
    expect(above).toContain('creates no pod while etcd-0 is not Ready (podManagementPolicy: OrderedReady)');
  });
});

test.each(['RaftCluster', 'StatefulSet'] as const)('a %s that refuses writes boasts of no tolerance', (kind) => {
  const report = reportOn(
    three,
    ({ world }) => world.responds('etcd-0', { alarms: [{ name: 'NOSPACE', members: [] }] }),
    kind,
  );
  expect([report.verdict, report.summary]).toEqual(['findings', 'The store refuses writes.']);
  expect(shown(report).above).toContain('etcd raised the NOSPACE alarm and rejects writes.');
});

test('a member that reports only that it has no leader is responding', () => {
  const report = reportOn(three, (store) => {
    majorityCrashed(store);
    store.fail('etcd-0', 'leaderless', 'no leader');
  });
  expect([report.summary, report.members[0]?.state]).toEqual(['Quorum is lost. 2 members not live.', 'responding']);
});

test('a large store shows the members that need attention, and counts the others', () => {
  const report = reportOn({ type: 'Etcd', sets: { etcd: 30 } }, (store) => store.stop('etcd-29', crashed));
  const { text, rows } = shown(report);
  expect(rows).toBeLessThan(24);
  expect(text).toMatch(/^etcd-0 +leader [^]*^etcd-29 .* not live.*\n24 more members, 24 of them live\.$/m);
});

function withCauses(...causes: readonly Message[]): Report {
  return {
    ...reportOn(three, majorityCrashed),
    findings: causes.map((each) => found('QuorumLost', 'QuorumLost', each)),
  };
}

describe('a message that does not fit', () => {
  const filler = 'This sentence takes up most of a line of the screen, as many do. '.repeat(20);
  const command = { kind: 'ScaleStatefulSet', namespace: 'db', statefulSet: 'etcd', replicas: 3 } as const;
  const scale = step(command, { lead: 'Run' });

  test.each([
    ['before it', [sentences(`${filler}Check the volumes first.`, scale)]],
    ['after it', [sentences(scale, `${filler}That erases its data.`)]],
    ['in an earlier message', [`${filler}Do not scale up.`, sentences(scale)]],
  ])('only looks at a pod if the warning about a command is %s', (_, causes) => {
    const { rows, commands, text } = shown(withCauses(...causes));
    expect([rows < 24, commands]).toEqual([true, ['kubectl logs -n db etcd-1 --tail=50']]);
    expect(text).toMatch(/add -o wide\.\n$/);
  });

  test('is whole in the full report', () => {
    const { terminal, written } = screen({ env: { COLUMNS: '2000' } });
    terminal.print(reportText(withCauses(sentences(filler.trim(), scale)), 0));
    expect(written.out).toContain(`${filler}Run:\n    kubectl scale statefulset/etcd -n db --replicas=3\n`);
  });
});

describe('the next step', () => {
  const names = { namespace: 'db', pods: ['a-0'] };
  const log = step({ kind: 'ShowLog', ...names }, { lead: 'Check' });
  const describePod = (isSequel?: true) => step({ kind: 'DescribePod', ...names }, { lead: 'Run', isSequel });
  const revert = step({ kind: 'RevertTemplate', statefulSet: 'a' }, { lead: 'Revert it' });

  test('keeps its warning, and leaves out later steps', () =>
    expect(shown(withCauses(sentences('Down.', log, 'Keep it.', describePod()))).text).toMatch(
      /\nDown\.\n[^]*\nCheck:\n {4}kubectl logs -n db a-0\n {2}Keep it\.\nFor the next steps, add -o wide\.\n$/,
    ));

  test('includes its second half', () =>
    expect(shown(withCauses(sentences(log, describePod(true)))).commands).toHaveLength(2));

  test('follows a step that is only described, which stays with its cause', () => {
    const { above, commands } = shown(withCauses(sentences('New.', revert), sentences('Down.', revert, log)));
    expect(above).toContain('\nNew. Revert it.\nDown. Revert it.\n');
    expect(commands).toEqual(['kubectl logs -n db a-0']);
  });
});

test('a URL of the manual is shown whole, or as its path if it would displace the next step', () => {
  const filesUrl = `https://git.example/team/raftcluster-operator/blob/${'0'.repeat(40)}/`;
  const page = 'docs/runbooks/quorum-lost.md';
  const list = step({ kind: 'ListPvcs', namespace: 'db' }, { lead: 'Run' });
  const withLink = (link: string) => withCauses(sentences(`No leader (${link}).`, list));
  const links = new Set<string | undefined>();
  // Each note leaves one row less.
  for (let notes: string[] = []; notes.length < 24; notes = [...notes, 'A note.']) {
    const { text, commands } = shown(withLink(filesUrl + page), ...notes);
    expect(commands).toEqual(shown(withLink(page), ...notes).commands);
    links.add(/\((\S*(?:git\.example|docs)\S*)\)/.exec(text)?.[1]);
  }
  expect([...links]).toEqual([filesUrl + page, page, undefined]);
});
