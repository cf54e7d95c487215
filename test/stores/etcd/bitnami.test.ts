import { describe, expect, test } from '@jest/globals';

import { startupIn } from '../../../src/controller/cache/pod-template.ts';
import { bitnamiContainer } from '../../e2e/bitnami/chart.ts';
import type { Release } from '../../e2e/bitnami/chart.ts';

const only = ['etcd-0', 'etcd-1', 'etcd-2'];
const [joinValue, snapshotValue] = ['initialClusterState=existing', 'startFromSnapshot.enabled=false'];
const fromSnapshot = { 'startFromSnapshot.enabled': 'true' };
const withRecovery = { 'disasterRecovery.enabled': 'true' };

/** `changes` replace fields of the container, and `env` is added to its variables. */
function startupOf(release: Release, changes: object = {}, ...env: readonly { readonly name: string }[]) {
  const container = bitnamiContainer(release, 'etcd', 'db');
  return startupIn({ containers: [{ ...container, env: [...container.env, ...env], ...changes }] });
}

const variable = (name: string, value: string) => ({ name, value });

describe.each([
  { chart: 6, isMilvus: false, waits: false },
  { chart: 7, isMilvus: false, waits: false },
  { chart: 8, isMilvus: false, waits: true },
  { chart: 9, isMilvus: false, waits: true },
  { chart: 10, isMilvus: false, waits: true },
  { chart: 6, isMilvus: true, waits: false },
  { chart: 8, isMilvus: true, waits: false },
])('an empty pod of chart $chart (Milvus: $isMilvus)', ({ waits, ...installed }) => {
  const upgraded = { ...installed, isUpgraded: true };
  const adds = { kind: 'addsItself', source: 'bitnami', ...(waits && { waitsForPeers: true }) };

  test('starts a second cluster after an installation, until the chart value is set', () => {
    expect(startupOf(installed)).toEqual({ kind: 'bootstraps', only, chartValues: [joinValue] });
    expect(startupOf({ ...installed, values: { initialClusterState: 'existing' } })).toEqual(adds);
  });

  test('adds itself after an upgrade, with or without the hook, unless the values pin the state', () => {
    expect(startupOf(upgraded)).toEqual(adds);
    expect(startupOf({ ...upgraded, values: { removeMemberOnContainerTermination: 'false' } })).toEqual(adds);
    expect(startupOf({ ...upgraded, values: { initialClusterState: 'new' } })?.kind).toBe('bootstraps');
  });

  test('starts a second cluster from a snapshot in either state, even if it is not listed', () => {
    const [both, one] = [installed, upgraded].map((release) => startupOf({ ...release, values: fromSnapshot }));
    expect(both).toEqual({ kind: 'bootstraps', chartValues: [joinValue, snapshotValue] });
    expect(one).toEqual({ kind: 'bootstraps', chartValues: [snapshotValue] });
  });

  test('is not known to join with disaster recovery', () => {
    expect(startupOf({ ...upgraded, values: withRecovery })).toBeUndefined();
  });
});

describe.each([11, 12])('a pod of chart %i', (chart) => {
  test('repairs itself, however it was deployed', () => {
    for (const release of [{ chart }, { chart, isUpgraded: true }])
      expect(startupOf(release)).toEqual({ kind: 'repairsItself', source: 'bitnami', waitsForPeers: true });
  });

  test('starts a second cluster from a snapshot', () => {
    expect(startupOf({ chart, values: fromSnapshot })).toEqual({ kind: 'bootstraps', chartValues: [snapshotValue] });
  });

  test('is not known to join with disaster recovery', () => {
    expect(startupOf({ chart, values: withRecovery })).toBeUndefined();
  });

  test('may get a state from a ConfigMap', () => {
    expect(startupOf({ chart }, { envFrom: [{ configMapRef: { name: 'extra' } }] })).toBeUndefined();
  });
});

describe.each([6, 7, 8, 9, 10, 11, 12])('after an upgrade of chart %i, an empty pod', (chart) => {
  const release = { chart, isUpgraded: true };

  test('starts a cluster of its own if the chart has one replica, or the list one peer', () => {
    expect(startupOf({ ...release, values: { replicaCount: '1' } })).toEqual({ kind: 'bootstraps' });
    const alone = variable('ETCD_INITIAL_CLUSTER', 'etcd-0=http://etcd-0:2380');
    expect(startupOf(release, {}, alone)).toEqual({ kind: 'bootstraps' });
  });

  test('is not known to join with a configuration file', () => {
    expect(startupOf({ ...release, values: { configuration: 'name: etcd' } })).toBeUndefined();
    expect(startupOf(release, {}, variable('ETCD_CFG_NAME', 'etcd'))).toBeUndefined();
  });

  test('is not known to join if a command replaces the script, or changes its settings', () => {
    const script = 'exec /opt/bitnami/scripts/etcd/entrypoint.sh /opt/bitnami/scripts/etcd/run.sh';
    const through = (text: string) => startupOf(release, { command: ['bash', '-c', text] });
    expect(through(script)).toEqual(startupOf(release));
    expect(through(`[ $N != 0 ] || exec etcd; ${script}`)).toBeUndefined();
    expect(through(`export ETCD_INITIAL_CLUSTER_STATE=$STATE; ${script}`)).toBeUndefined();
    expect(startupOf(release, { command: ['sleep'], args: ['infinity'] })).toBeUndefined();
  });

  test('is not trusted if a setting comes from elsewhere', () => {
    const elsewhere = (name: string) => ({ name, valueFrom: { configMapKeyRef: { name: 'extra', key: name } } });
    expect(startupOf(release, {}, elsewhere('ETCD_INITIAL_CLUSTER_STATE'))).toBeUndefined();
    expect(startupOf(release, {}, elsewhere('ETCD_START_FROM_SNAPSHOT'))?.kind).toBe('bootstraps');
  });
});

test('an installation whose peer list cannot be read starts a second cluster in any pod', () => {
  expect(startupOf({ chart: 10 }, {}, variable('ETCD_INITIAL_CLUSTER', '$(PEERS)'))).toEqual({
    kind: 'bootstraps',
    chartValues: [joinValue],
  });
});

test('a manifest that uses the image without the snapshot variables restores nothing', () => {
  const env = [variable('ETCD_ON_K8S', 'yes'), variable('ETCD_INITIAL_CLUSTER', 'a=http://a:2380,b=http://b:2380')];
  expect(startupOf({ chart: 12 }, { env })).toEqual({ kind: 'repairsItself', source: 'bitnami' });
});
