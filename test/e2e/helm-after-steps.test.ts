/** A real `helm upgrade` follows every kind of step that edits a StatefulSet, a Service or a RaftCluster of a chart. */
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { afterAll, beforeAll, expect, test } from '@jest/globals';

import { commandLine } from '../../src/api/advice/command.ts';
import type { CommandKind } from '../../src/api/advice/command.ts';
import { plainShell } from '../../src/api/advice/commands/builder.ts';
import { kinds, sampleNamespace, samplesOf } from '../advice/sample-commands.ts';
import { startBed } from '../testbed/bed.ts';
import type { Bed } from '../testbed/bed.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { helmMajor } from './chart/helm-version.ts';
import { raftClustersServed } from './harness/setup/served.ts';
import { shell, userEnvironment } from './plugin/shell.ts';
import type { Variables } from './plugin/shell.ts';

let bed: Bed;
let env: Variables;

beforeAll(async () => {
  bed = await startBed();
  await bed.namespace(sampleNamespace);
  await bed.kubectl(['apply', '--server-side', '-k', join(import.meta.dirname, '../../crds')]);
  await raftClustersServed(bed);
  const helm = await buildHelm(() => undefined, helmMajor);
  env = { ...userEnvironment(bed, dirname(helm)), KUBECONFIG: bed.adminKubeconfig };
}, 1_500_000);

afterAll(() => bed.stop());

/** The chart sets every field that a step may change, to a value that the step does not want. */
const chartValues = {
  replicas: 1,
  strategy: 'OnDelete',
  whenScaled: 'Delete',
  mode: 'Observe',
  publishes: false,
  selects: 'other',
};

/** The steps that change such a field, with the value that they tell the user to change too. */
const changedValues: Partial<Record<CommandKind, Partial<typeof chartValues>>> = {
  ScaleStatefulSet: { replicas: 3 },
  UseRollingUpdate: { strategy: 'RollingUpdate' },
  RetainPvcs: { whenScaled: 'Retain' },
  LeaveObserveMode: { mode: 'Automatic' },
  PublishUnreadyPods: { publishes: true },
  SetServiceSelector: { selects: 'db' },
};

function writeChart(values: typeof chartValues, version: number): string {
  const labels = { app: 'db' };
  const statefulSet = {
    replicas: values.replicas,
    updateStrategy: { type: values.strategy },
    persistentVolumeClaimRetentionPolicy: { whenScaled: values.whenScaled },
    selector: { matchLabels: labels },
    template: {
      metadata: { labels, annotations: { version: `${version}` } },
      spec: { schedulingGates: [{ name: 'never' }], containers: [{ name: 'store', image: 'none' }] },
    },
  };
  const raftCluster = {
    store: { type: 'Etcd' },
    members: [{ statefulSet: 'db' }],
    removal: { mode: values.mode },
    admin: { pollInterval: `${version}m` },
  };
  const service = { clusterIP: 'None', publishNotReadyAddresses: values.publishes, selector: { app: values.selects } };
  const objects = [
    { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db' }, spec: service },
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec: statefulSet },
    { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster', metadata: { name: 'db' }, spec: raftCluster },
  ];
  const templates = bed.run.folder('chart', 'templates');
  for (const object of objects) writeFileSync(join(templates, `${object.kind}.yaml`), JSON.stringify(object, null, 2));
  writeFileSync(join(templates, '../Chart.yaml'), 'apiVersion: v2\nname: db\nversion: 1.0.0\n');
  return dirname(templates);
}

function release(values: typeof chartValues, version: number) {
  return shell(`helm upgrade --install db ${writeChart(values, version)} -n ${sampleNamespace}`, env);
}

/** Each part of a kind's command line that edits one of these objects. */
function editsOf(kind: CommandKind): readonly string[] {
  const line = samplesOf(kind).flatMap((command) => commandLine(command, plainShell) ?? [])[0] ?? '';
  return line
    .split(' && ')
    .filter((part) => /^kubectl (-n \S+ )?(patch|scale|annotate) (statefulset|sts|raft|service)\b/.test(part))
    .map((part) => part.replace(' pvc/data-db-1', ''));
}

const editing = kinds.filter((kind) => editsOf(kind).length > 0);

test('the steps that edit a chart are found', () =>
  expect(editing).toEqual(expect.arrayContaining([...Object.keys(changedValues), 'SetPartition', 'Decommission'])));

test.each(editing)('helm upgrade works after %s', async (kind) => {
  // A partition is only valid in a rolling update.
  const values = kind === 'SetPartition' ? { ...chartValues, strategy: 'RollingUpdate' } : chartValues;
  await shell(`helm uninstall db -n ${sampleNamespace} --ignore-not-found --wait`, env);
  expect(await release(values, 1)).toMatchObject({ code: 0 });
  for (const edit of editsOf(kind)) expect(await shell(edit, env)).toMatchObject({ code: 0 });
  const changed = changedValues[kind];
  const conflicts = changed !== undefined && helmMajor === 4;
  const unchanged = await release(values, 2);
  expect([unchanged.code === 0, unchanged.stderr.includes('conflict')]).toEqual([!conflicts, conflicts]);
  expect(await release({ ...values, ...changed }, 3)).toMatchObject({ code: 0 });
});
