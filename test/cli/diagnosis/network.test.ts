import { expect, test } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { etcd, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';
import { screen } from '../report/screen.ts';

const selector = { 'app.kubernetes.io/name': 'store', 'app.kubernetes.io/instance': 'db', component: 'server' };
const header = { cluster_id: '1', raft_term: '3' };
const members = [0, 1, 2].map((ordinal) => ({ ID: `${ordinal + 1}`, name: `db-${ordinal}` }));
const leaderless = (id: number): Responder => {
  const body = { header: { ...header, member_id: `${id}` }, version: '3.7.3', raftTerm: '3', raftIndex: '9', members };
  return () => [200, body];
};
const peerUrl = { name: 'PEER_URL', value: 'http://$(POD_NAME).db-internal:2380' };
const good = { clusterIP: 'None', publishNotReadyAddresses: true, selector };
const hiding = { ...good, publishNotReadyAddresses: undefined };
const denyAll = { podSelector: {}, policyTypes: ['Ingress', 'Egress'] };
const pending = { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] };

const objectOf = (name: string, fields: object) => ({ metadata: metadataOf(name), ...fields });

interface Given {
  /** Null for none. */
  readonly service?: object | null;
  readonly policies?: readonly object[];
  readonly container?: object;
  readonly pods?: readonly Responder[];
  readonly podStatuses?: Readonly<Record<number, object>>;
  readonly forbidden?: readonly string[];
  /** Seconds since the containers started. */
  readonly age?: number;
  readonly policyAge?: number;
  readonly logs?: Readonly<Record<string, string>>;
}

/** Three etcd pods that run, are not Ready and have no leader. */
async function sessionOn({
  service = good,
  policies = [],
  container,
  podStatuses,
  age = 60,
  policyAge = 0,
  ...rest
}: Given) {
  const ago = (seconds: number) => new Date(new ManualClock().now().wall - seconds * 1000).toISOString();
  const running = (ordinal: number) => {
    const startedAt = ago(age);
    return {
      phase: 'Running',
      podIP: `127.0.0.${ordinal + 1}`,
      conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: startedAt }],
      containerStatuses: [{ name: 'etcd', state: { running: { startedAt } } }],
    };
  };
  return fakeCluster({
    containers: [{ name: 'etcd', image: 'etcd', env: [peerUrl], ...container }],
    pods: [1, 2, 3].map(leaderless),
    podStatuses: { 0: running(0), 1: running(1), 2: running(2), ...podStatuses },
    labels: selector,
    objects: {
      services: service ? [objectOf('db-internal', { spec: service })] : [],
      networkpolicies: policies.map((spec, index) => ({
        metadata: { ...metadataOf(`policy-${index}`), creationTimestamp: ago(policyAge) },
        spec,
      })),
      configmaps: [objectOf('peers', { data: { PEERS: 'db-0.db-internal' } })],
    },
    ...rest,
  });
}

const target = { kind: 'StatefulSet', names: ['db'] } as const;

async function reportOn(given: Given) {
  const { session, written } = await sessionOn(given);
  await status({ ...session, output: 'json' }, target, {});
  const report = JSON.parse(written.out) as ReportData;
  const ofNetwork = report.findings.filter(({ cause }) => /^(Service|Polic)/.test(cause));
  return { ...report, ofNetwork, named: ofNetwork.map(({ source, cause }) => `${source} ${cause}`) };
}

test.each<[string, Given, string, string]>([
  ['is missing', { service: null }, 'ServiceMissing', 'CreateHeadlessService'],
  ['misses the pods', { service: { ...good, selector: { app: 'old' } } }, 'ServiceMissesPods', 'SetServiceSelector'],
  ['hides unready pods', { service: hiding }, 'ServiceHidesPods', 'PublishUnreadyPods'],
  [
    'hides pods whose peers are in a ConfigMap',
    { service: hiding, container: { env: [], envFrom: [{ configMapRef: { name: 'peers' } }] } },
    'ServiceHidesPods',
    'PublishUnreadyPods',
  ],
  ['has an IP', { service: { ...good, clusterIP: '10.0.0.9' } }, 'ServiceNotHeadless', 'EditService'],
])('a Service that %s is the first cause', async (_, given, cause, kind) => {
  const { findings, nextStep } = await reportOn(given);
  expect(findings[0]).toMatchObject({ source: 'Network', cause, steps: [{ kind }] });
  // A step in words yields to a look at a pod.
  expect(nextStep?.cause).toBe(kind === 'EditService' ? 'CauseUnknown' : cause);
});

test.each<[string, Given, readonly string[]]>([
  ['all is well with the network', {}, []],
  ['the pods use IPs', { service: hiding, container: { env: [] } }, []],
  ['the pods use IPs and have no Service', { service: null, container: { env: [] } }, ['Remark ServiceMissing']],
  ['the Service has no selector', { service: { clusterIP: 'None' } }, []],
  ['the pods have just started', { service: hiding, age: 5 }, ['Remark ServiceHidesPods']],
  [
    'a quorum is unschedulable',
    { service: hiding, podStatuses: { 1: pending, 2: pending } },
    ['Remark ServiceHidesPods'],
  ],
  [
    'the password is wrong',
    {
      policies: [denyAll],
      pods: [0, 1, 2].map(() => () => [401, { code: 16, message: 'etcdserver: invalid auth token' }]),
    },
    ['Remark PolicyBlocksPeers'],
  ],
  [
    'a policy admits the peers',
    { policies: [{ ...denyAll, ingress: [{}], egress: [{}] }] },
    ['Remark PoliciesSelectPods'],
  ],
  ['a policy selects other pods', { policies: [{ ...denyAll, podSelector: { matchLabels: { app: 'web' } } }] }, []],
])('the network is not blamed if %s', async (_, given, named) => {
  const report = await reportOn(given);
  expect(report.named).toEqual(named);
  expect(report.nextStep?.source).not.toBe('Network');
});

test('a policy that blocks the peers outranks a Service that may work', async () => {
  const { named, nextStep } = await reportOn({ service: { ...good, clusterIP: '10.0.0.9' }, policies: [denyAll] });
  expect(named).toEqual(['Network PolicyBlocksPeers', 'Remark ServiceNotHeadless']);
  const names = { selector, needsIngress: true, needsEgress: true, needsDns: true };
  expect(nextStep?.steps).toMatchObject([{ kind: 'AllowPeers', names }]);
});

test('the new policy allows DNS over UDP and TCP, also on the port of OpenShift', async () => {
  const { nextStep } = await reportOn({ policies: [denyAll] });
  const { spec } = JSON.parse(/'(.*)'/.exec(nextStep?.steps[0]?.command ?? '')?.[1] ?? '') as { spec: object };
  const ports = [{ port: 53, protocol: 'UDP' }, { port: 53 }, { port: 5353, protocol: 'UDP' }, { port: 5353 }];
  expect(spec).toHaveProperty('egress', [{ to: [{ podSelector: { matchLabels: selector } }] }, { ports }]);
});

test('the new policy names only the direction that is isolated', async () => {
  const egress = [{ ports: [{ port: 53, protocol: 'UDP' }] }];
  const { nextStep } = await reportOn({ policies: [{ ...denyAll, policyTypes: ['Egress'], egress }] });
  const { spec } = JSON.parse(/'(.*)'/.exec(nextStep?.steps[0]?.command ?? '')?.[1] ?? '') as { spec: object };
  const podSelector = { matchLabels: selector };
  expect(spec).toEqual({ podSelector, policyTypes: ['Egress'], egress: [{ to: [{ podSelector }] }] });
});

test('there is no command if the new policy would isolate pods that are open', async () => {
  const podSelector = { matchLabels: { 'statefulset.kubernetes.io/pod-name': 'db-1' } };
  const { ofNetwork } = await reportOn({ policies: [{ ...denyAll, podSelector }] });
  expect(ofNetwork).toMatchObject([{ subjects: ['db-1'], steps: [{ kind: 'EditNetworkPolicies' }] }]);
});

const silent: Responder = () => [502, ''];
const following = (id: number): Responder => {
  const state = { leader: '1', raftTerm: '3', raftIndex: '9', raftAppliedIndex: '9', hash: 1 };
  return () => [200, { header: { ...header, member_id: `${id}`, revision: '5' }, version: '3.7.3', members, ...state }];
};

test.each([
  ['disprove a policy that is older than they are', 600, ['Remark PoliciesSelectPods']],
  ['cast doubt on a policy that is newer than their connections', 10, ['Remark PolicyBlocksPeers']],
])('live peers %s', async (_, policyAge, named) => {
  const report = await reportOn({ policies: [denyAll], policyAge, pods: [following(1), following(2), silent] });
  expect(report.named).toEqual(named);
  expect(report.ofNetwork.flatMap(({ steps }) => steps)).toEqual([]);
});

test('live peers say nothing about a policy that selects only the other pod', async () => {
  const podSelector = { matchLabels: { 'statefulset.kubernetes.io/pod-name': 'db-2' } };
  const pods = [following(1), following(2), silent];
  const { named } = await reportOn({ policies: [{ ...denyAll, podSelector }], policyAge: 600, pods });
  expect(named).toEqual(['Network PolicyBlocksPeers']);
});

test.each([
  ['the best that is known', {}, 'Container CauseUnknown'],
  ['secondary while too few pods run', { 1: pending, 2: pending }, 'Log ErrorsLogged'],
])('the errors of a pod that runs and does not join are %s', async (_, podStatuses, expected) => {
  const logs = { 'db-0': `${new Date(new ManualClock().now().wall).toISOString()} [ERROR] bad certificate\n` };
  const { findings } = await reportOn({ pods: [silent, leaderless(2), leaderless(3)], podStatuses, logs });
  const quoting = findings.filter(({ message }) => message.includes('bad certificate'));
  expect(quoting.map(({ source, cause }) => `${source} ${cause}`)).toEqual([expected]);
});

test('the step names its Service', async () => {
  const { nextStep } = await reportOn({ service: hiding });
  expect(nextStep?.steps[0]?.message).toMatch(/^To publish the pods that are not Ready in Service db-internal, run /);
});

test('the peer port is that of the pod spec', async () => {
  const policies = [{ podSelector: {}, policyTypes: ['Ingress'], ingress: [{ ports: [{ port: 7001 }] }] }];
  const args = ['--listen-peer-urls=http://0.0.0.0:7001'];
  expect((await reportOn({ policies })).named).toEqual(['Network PolicyBlocksPeers']);
  expect((await reportOn({ policies, container: { args } })).named).toEqual(['Remark PoliciesSelectPods']);
});

test('without the permissions, the verdict stays and the report says what is missing', async () => {
  const allowed = await reportOn({ service: null });
  const { verdict, findings, named } = await reportOn({
    service: null,
    forbidden: ['get services', 'list networkpolicies'],
  });
  expect([verdict, named]).toEqual([allowed.verdict, []]);
  expect(findings.filter(({ cause }) => cause === 'EvidenceUnread').map(({ message }) => message)).toEqual([
    expect.stringContaining('get services'),
    expect.stringContaining('list networkpolicies'),
  ]);
});

test('neither is read for a healthy store', async () => {
  const { verdict, findings } = await reportOn({
    pods: [etcd],
    age: 5,
    forbidden: ['get services', 'list networkpolicies'],
  });
  expect([verdict, findings.filter(({ cause }) => cause === 'EvidenceUnread')]).toEqual(['healthy', []]);
});

test('a store with quorum and no Ready pod is not healthy', async () => {
  const { verdict, summary, nextStep } = await reportOn({ pods: [etcd] });
  expect([verdict, summary]).toEqual(['findings', 'No pod is Ready.']);
  expect(nextStep).toMatchObject({
    cause: 'NoPodReady',
    steps: [{ kind: 'DescribePod' }, { kind: 'EditPodTemplate' }],
  });
});

test.each<[Given, string]>([
  [{ service: null }, 'kubectl create'],
  [{ service: hiding }, 'kubectl patch service'],
  [{ policies: [denyAll] }, 'kubectl create'],
])('the cause and its command fit on one screen (%#)', async (given, command) => {
  const { session } = await sessionOn(given);
  const { terminal, written } = screen({ env: { COLUMNS: '80' } });
  await status({ ...session, terminal }, target, {});
  const lines = written.out.trimEnd().split('\n');
  expect(lines.reduce((rows, { length }) => rows + Math.max(1, Math.ceil(length / 80)), 0)).toBeLessThanOrEqual(24);
  expect(written.out.replaceAll(/[\s\\]+/g, ' ')).toContain(command);
});
