import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { endpointsOf } from '../../../src/cli/discover/endpoints.ts';
import { settingsIn } from '../../../src/cli/discover/nats-config.ts';
import { ValueReader } from '../../../src/cli/discover/values.ts';
import { groupOf, groupsIn, withConfigMaps } from '../../../src/cli/discover/workloads.ts';
import type { Api } from '../../../src/cli/kube/api.ts';
import type { Pod } from '../../../src/cli/kube/snapshot.ts';
import { readStorage } from '../../../src/cli/operation/storage.ts';
import type * as k8s from '../../../src/kube/models.ts';
import { metadataOf } from '../fakes/fake-cluster.ts';
import { chartConfig, chartPod } from '../fakes/nats-chart.ts';
import type { ChartValues } from '../fakes/nats-chart.ts';

const [server, reloader, exporter] = chartPod().containers;

function set(spec: object) {
  const volumeClaimTemplates = [{ metadata: { name: 'nats-js' } }];
  return { metadata: metadataOf('nats'), spec: { template: { spec }, volumeClaimTemplates } };
}

/** Without `data`, the ConfigMap does not exist. */
async function workloadOf(spec: object, data?: object) {
  const [workload] = groupOf([set(spec)], { namespace: 'demo', names: ['nats'] }, undefined);
  const api = { find: async () => data && { metadata: metadataOf('nats-config'), data } } as Pick<Api, 'find'>;
  return withConfigMaps(workload, new ValueReader(api, 'demo', false));
}

test.each([
  ['the chart', server],
  ['the chart with a renamed image', { ...server, image: 'registry.example.com/broker:2' }],
  ['a server with flags only', { name: 'nats', image: 'nats:2', args: ['-js', '-m', '8222'] }],
])('recognises %s behind its sidecars', (_, container) =>
  expect(groupsIn([set({ containers: [exporter, reloader, container] })])).toMatchObject([
    [{ type: 'Nats', container: { name: 'nats' } }],
  ]),
);

test.each([
  [reloader],
  [exporter],
  [{ image: 'natsio/nats-box:0.19.5', command: ['sh', '-ec', 'exec "$0" "$@"'], args: ['sleep', 'infinity'] }],
  [{ image: 'nats-streaming:0.25', ports: [{ name: 'nats', containerPort: 4222 }] }],
  [{ image: 'nats:2-alpine', command: ['sleep', 'infinity'] }],
])('%j is not a NATS server', (container) => expect(groupsIn([set({ containers: [container] })])).toEqual([]));

const endpoints: readonly (readonly [ChartValues, number, boolean, number, string])[] = [
  [{}, 8222, false, 4222, 'Disabled'],
  [{ clientPort: 4333, monitorPort: 8333 }, 8333, false, 4333, 'Disabled'],
  [{ tls: {} }, 8222, false, 4222, 'Enabled'],
  [{ tls: {}, isMonitorTls: true }, 8222, true, 4222, 'Enabled'],
];

test.each(endpoints)('the ports of %j are found with and without the ConfigMap', async (values, ...expected) => {
  for (const data of [chartConfig(values), undefined]) {
    const { port, isTls, clientPort } = endpointsOf(await workloadOf(chartPod(values), data), {});
    expect([port, isTls, clientPort?.port, clientPort?.tls]).toEqual(expected);
  }
});

test('the configuration file shows a handshake that comes first, and mutual TLS', async () => {
  const values = { tls: { handshake_first: true, verify: true } };
  const key = (name: string) => [{ kind: 'Secret', name: 'nats-tls', key: name }];
  expect((await workloadOf(chartPod(values), chartConfig(values))).hints).toMatchObject({
    clientPort: { tls: 'HandshakeFirst' },
    clientCertificates: [{ cert: key('tls.crt'), key: key('tls.key') }],
  });
});

test('TLS on the routes is not TLS on the client port', async () => {
  const merge = { cluster: { port: 6222, tls: { cert_file: '/a' } }, leafnodes: { port: 7422, tls: {} } };
  const { hints } = await workloadOf(chartPod(), chartConfig({ merge }));
  expect(hints.clientPort).toEqual({ port: 4222, tls: 'Disabled' });
});

test('flags of the server override its configuration file', async () => {
  const containers = [{ ...server, args: [...server.args, '-p', '4444', '-ms=8444', '-sd', '/data/js'] }];
  const { hints } = await workloadOf({ ...chartPod(), containers }, chartConfig());
  expect(hints).toMatchObject({ port: 8444, isTls: true, clientPort: { port: 4444 }, dataDirectory: undefined });
});

test('--ca-secret implies TLS on the client port only', async () => {
  const flags = { caSecret: { flag: '--ca-secret', name: 'ca' } };
  expect(endpointsOf(await workloadOf(chartPod()), flags)).toMatchObject({
    isTls: false,
    clientPort: { tls: 'Enabled' },
  });
});

test('the flags of the client port are refused for another store', async () => {
  const etcd = await workloadOf({ containers: [{ image: 'etcd' }] });
  expect(() => endpointsOf(etcd, { clientPort: 4222 })).toThrow('etcd does not use --client-port');
});

test('reads the native syntax, but not comments, lists or deeper blocks', () => {
  const text = `
    # port: 1
    Listen = 0.0.0.0:4333 // port: 2
    include ./users.conf;
    cluster { routes = [nats://a:6222, { port: 3 }], tls { verify: true } }
    jetstream: { store_dir "/a b#c"; max_file_store: 1Gi }
    http: ':8333'`;
  expect(Object.fromEntries(settingsIn(text))).toEqual({
    listen: '0.0.0.0:4333',
    include: './users.conf',
    cluster: '{',
    'cluster.routes': '[',
    'cluster.tls': '{',
    jetstream: '{',
    'jetstream.store_dir': '/a b#c',
    'jetstream.max_file_store': '1Gi',
    http: ':8333',
  });
});

test('any text is read to its end', () =>
  fc.assert(
    fc.property(
      fc.string({ unit: fc.constantFrom(...'a {}[]:=,"\'\\#/\n'.split('')) }),
      (text) => settingsIn(text).size <= text.length,
    ),
    { seed: 1, numRuns: 500 },
  ));

async function storageWith(data: object | undefined, mountPath = '/data', reported?: string) {
  const { volumes } = chartPod();
  const containers = [{ ...server, volumeMounts: [server.volumeMounts[0], { name: 'nats-js', mountPath }] }];
  const claim = { name: 'nats-js', persistentVolumeClaim: { claimName: 'nats-js-nats-0' } };
  const pod = { name: 'nats-0', spec: { containers, volumes: [...volumes, claim] } as k8s.PodSpec } as Pod;
  const api = { find: async () => ({ metadata: metadataOf('nats-js-nats-0') }) } as Pick<Api, 'find'>;
  return readStorage(api, await workloadOf({ containers, volumes }, data), pod, { reported });
}

const storedIn = (store_dir?: string) => chartConfig({ merge: { jetstream: { store_dir } } });

test.each([
  ['the default directory', chartConfig(), '/data'],
  ['another directory', storedIn('/js'), '/js'],
  ['no readable configuration', undefined, '/data'],
])('the streams survive a restart with %s', async (_, data, mountPath) =>
  expect(storageWith(data, mountPath)).resolves.toEqual({ kind: 'kept' }),
);

test.each([
  ['/js', '/js is not on a PVC'],
  [undefined, '/tmp/nats is not on a PVC'],
])('the streams may not survive a restart with store_dir %s', async (directory, cause) =>
  expect(storageWith(storedIn(directory))).resolves.toMatchObject({ cause: expect.stringContaining(cause) }),
);

test('a store_dir from a Secret is unknown', async () =>
  expect(storageWith(storedIn('<< $FROM_A_SECRET >>'))).rejects.toThrow('its data directory is unknown'));

test.each<[string, object | undefined, string, string | undefined]>([
  ['overrides the default of the chart', undefined, '/tmp/nats', '/tmp/nats is not on a PVC'],
  ['replaces a store_dir from a Secret', storedIn('<< $FROM_A_SECRET >>'), '/data/js', undefined],
  ['agrees with the configuration', chartConfig(), '/data', undefined],
  [
    'shows that the configuration was edited since',
    chartConfig(),
    '/data/old',
    'the new template keeps it in another place',
  ],
])('the directory that the server reports %s', async (_, data, reported, cause) =>
  expect(await storageWith(data, '/data', reported)).toEqual(cause ? { kind: 'volatile', cause } : { kind: 'kept' }),
);
