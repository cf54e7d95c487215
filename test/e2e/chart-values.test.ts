import { describe, expect, test } from '@jest/globals';
import { cpSync, writeFileSync } from 'node:fs';
import { stringify } from 'yaml';

import { readOptions } from '../../src/options.ts';
import type { RunFolder } from '../testbed/run-folder.ts';
import { runHelm, helm } from './chart/helm.ts';
import type { HelmSetup } from './chart/helm.ts';
import { objectsByName } from './chart/objects.ts';
import type { ChartObject } from './chart/objects.ts';
import { withOfflineHelm } from './chart/offline-helm.ts';
import { chart } from './chart/rendered.ts';

let run: RunFolder;
let place: HelmSetup;

withOfflineHelm((helmSetup, folder) => {
  place = helmSetup;
  run = folder;
});

/** Renders the chart with a values file. */
async function rendered(values: object, path = chart): Promise<string> {
  const file = `${run.folder('values')}/values.yaml`;
  writeFileSync(file, stringify(values, { compat: 'yaml-1.1' }));
  return helm(place, 'template', 'raftcluster-operator', path, '-n', 'demo', '--values', file);
}

const everything = { networkPolicy: { enabled: true }, dashboard: { enabled: true }, alerts: { enabled: true } };

describe('accepts values as Terraform, Flux and parent charts convert them', () => {
  test.each([
    [{ replicas: '3' }, { replicas: 3 }],
    [{ replicas: null, logLevel: null, resources: null, affinity: null }, {}],
    [{ image: null, networkPolicy: { enabled: true, storePorts: null } }, { networkPolicy: { enabled: true } }],
    [{ image: { tag: 20261217 } }, { image: { tag: '20261217' } }],
    [{ image: { pullSecrets: ['regcred'] } }, { image: { pullSecrets: [{ name: 'regcred' }] } }],
    [
      { namespaced: 'false', ui: { enabled: 'true' } },
      { namespaced: false, ui: { enabled: true } },
    ],
    [
      { networkPolicy: { enabled: 'true', storePorts: ['8000', 2379], apiServerPorts: ['8443'] } },
      { networkPolicy: { enabled: true, storePorts: [8000, 2379], apiServerPorts: [8443] } },
    ],
    [{ podLabels: { tier: 1, shared: true } }, { podLabels: { tier: '1', shared: 'true' } }],
    [{ extraEnv: [{ name: 'X', value: 5 }] }, { extraEnv: [{ name: 'X', value: '5' }] }],
    [{ leaderElection: null, proxy: null, priorityClass: { name: null } }, {}],
    [{ proxy: { noProxy: ['10.96.0.0/12', '.example'] } }, { proxy: { noProxy: '10.96.0.0/12,.example' } }],
    [
      { logLevel: 'DEBUG', image: { pullPolicy: 'always' } },
      { logLevel: 'debug', image: { pullPolicy: 'Always' } },
    ],
    [{ logLevel: 'Warning', image: { pullPolicy: 'IFNOTPRESENT' } }, { logLevel: 'warn' }],
    [
      { namespaced: 'True', crds: { enabled: 'FALSE' }, ui: { enabled: 'yes' }, rbac: { readSecrets: 'Off' } },
      { namespaced: true, crds: { enabled: false }, ui: { enabled: true }, rbac: { readSecrets: false } },
    ],
    [{ image: { pullSecrets: 'regcred' } }, { image: { pullSecrets: ['regcred'] } }],
    [{ image: { pullSecrets: { name: 'regcred' } } }, { image: { pullSecrets: ['regcred'] } }],
    [
      { networkPolicy: { enabled: true, storePorts: 2379, apiServerPorts: '8443', metricsFrom: { podSelector: {} } } },
      {
        networkPolicy: {
          enabled: true,
          storePorts: [2379],
          apiServerPorts: [8443],
          metricsFrom: [{ podSelector: {} }],
        },
      },
    ],
    [
      { extraEnv: { name: 'X', value: 5 }, tolerations: { operator: 'Exists' } },
      { extraEnv: [{ name: 'X', value: '5' }], tolerations: [{ operator: 'Exists' }] },
    ],
    [{ tolerations: {} }, {}],
  ])('%j', async (given, normalized) => {
    expect(objectsByName(await rendered(given))).toEqual(objectsByName(await rendered(normalized)));
  });
});

test.each([
  [{ image: { tag: 1.1 } }, "at '/image/tag'"],
  [{ docsUrl: 'https://user:secret@git.example/docs' }, "at '/docsUrl'"],
  [{ docsUrl: 'git.example/docs' }, "at '/docsUrl'"],
  [{ replicas: 'two' }, "at '/replicas'"],
  [{ namespaced: 'store' }, "at '/namespaced'"],
  [{ networkPolicy: { storePorts: 70_000 } }, "at '/networkPolicy/storePorts'"],
  [{ extraEnv: { HTTPS_PROXY: 'x' } }, "at '/extraEnv'"],
  [{ podLabels: { version: 1.1 } }, "at '/podLabels/version'"],
  [{ leaderElection: { leaseDuration: 60 } }, "at '/leaderElection/leaseDuration'"],
])('rejects an ambiguous value and names it: %j', async (values, message) => {
  await expect(rendered(values)).rejects.toThrow(message);
});

test('replicas 0 pauses the operator', async () => {
  expect(objectsByName(await rendered({ replicas: 0 }))['Deployment/raftcluster-operator']).toMatchObject({
    spec: { replicas: 0 },
  });
});

test('passes the Lease durations and the proxy to the operator, and the proxy to `helm test`', async () => {
  const times = { leaseDuration: '1m', renewDeadline: '40s', retryPeriod: '5s' };
  const proxy = { httpsProxy: 'http://proxy.example:3128', noProxy: ['10.96.0.0/12'] };
  const objects = objectsByName(await rendered({ leaderElection: times, proxy }));
  const { args, env } = containerOf(objects['Deployment/raftcluster-operator']);
  expect(readOptions(args, {})).toMatchObject({
    leaseTimes: { leaseDuration: 60_000, renewDeadline: 40_000, retryPeriod: 5_000 },
  });
  const variables = [
    { name: 'HTTPS_PROXY', value: 'http://proxy.example:3128' },
    { name: 'NO_PROXY', value: '10.96.0.0/12' },
  ];
  expect(env).toEqual(expect.arrayContaining(variables));
  expect(containerOf(objects['Pod/raftcluster-operator-check']).env).toEqual(expect.arrayContaining(variables));
});

test('renders nothing when disabled, regardless of other values', async () => {
  for (const enabled of [false, 'false']) {
    expect(objectsByName(await rendered({ ...everything, enabled }))).toEqual({});
  }
});

describe('as a subchart', () => {
  const umbrella = (): string => {
    const path = run.folder('umbrella');
    cpSync(chart, `${path}/charts/raftcluster-operator`, { recursive: true });
    const dependency = { name: 'raftcluster-operator', version: '*', condition: 'raftcluster-operator.enabled' };
    writeFileSync(
      `${path}/Chart.yaml`,
      stringify({ apiVersion: 'v2', name: 'store', version: '1.0.0', dependencies: [dependency] }),
    );
    return path;
  };

  test('renders the same objects, and none if its condition is false', async () => {
    const path = umbrella();
    const values = { ...everything, replicas: null };
    const [alone, part] = [await rendered(values), await rendered({ 'raftcluster-operator': values }, path)];
    expect(objectsByName(part)).toEqual(objectsByName(alone));
    expect(objectsByName(await rendered({ 'raftcluster-operator': { enabled: true } }, path))).toEqual(
      objectsByName(await rendered({})),
    );
    expect(objectsByName(await rendered({ 'raftcluster-operator': { enabled: false } }, path))).toEqual({});
  });
});

test.each(['1.20.0', '1.34.9', '1.35.1-gke.1200'])('renders for Kubernetes %s', async (version) => {
  const { code, stderr } = await runHelm(place, ['template', 'x', chart, '--kube-version', version]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
});

interface Container {
  readonly args: readonly string[];
  readonly env: readonly object[];
}

interface PodLike {
  readonly spec: { readonly containers: readonly [Container] };
}

/** The only container of a Pod or Deployment. */
function containerOf(object: ChartObject | undefined): Container {
  const { spec } = object as unknown as PodLike | { readonly spec: { readonly template: PodLike } };
  return 'template' in spec ? spec.template.spec.containers[0] : spec.containers[0];
}
