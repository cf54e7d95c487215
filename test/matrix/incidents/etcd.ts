import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { ETCD_VOLUME, PRE_STOP } from '../../testbed/etcd-startup.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import type { Container } from '../../testbed/node-agent/pod.ts';
import { withContainer, withVariables } from '../../twins/stateful-set.ts';
import { Etcd } from '../stores/etcd.ts';
import type { Incident } from './incident.ts';
import { orderedStart } from './ordered-start.ts';
import { volumeOf } from './volumes.ts';

const ID_FILE = 'member_id';

export const etcdIncidents: readonly Incident[] = [
  {
    name: 'etcd-left-on-stop',
    store: 'etcd',
    isHelped: true,
    edit: (manifest, stage) =>
      withContainer(manifest, (container) => ({
        ...asBitnami(container, stage === 'fixed' ? 'existing' : 'new'),
        lifecycle: { preStop: { exec: { command: ['/bin/sh', '-ec', PRE_STOP] } } },
      })),
    fail: async (subject) => {
      await subject.lose(['etcd-2'], 'gracefully');
      await subject.require('the member to leave', async () => (await subject.unlisted())?.length === 1);
    },
    namesFix: /initial.cluster.state\W+(to\W+)?existing/i,
    trueConditions: /\bremoved\b/,
  },
  {
    name: 'etcd-empty-id-file',
    store: 'etcd',
    isHelped: true,
    edit: (manifest, stage) =>
      withContainer(manifest, (container) =>
        withVariables(asBitnami(container, stage === 'installed' ? 'new' : 'existing'), [
          { name: 'ID_FILE', value: `${ETCD_VOLUME}/${ID_FILE}` },
        ]),
      ),
    // The chart's first upgrade changes the state, which restarts a pod.
    fail: (subject) => subject.require('a pod to restart', () => !subject.twin.isReady),
    namesFix: /member_id/,
    fix: async (subject) => {
      const leader = subject.storeAs(Etcd).nodeOf(await subject.leader());
      for (const { id, name } of await leader.members()) writeFileSync(join(volumeOf(subject, name), ID_FILE), id);
    },
  },
  {
    ...orderedStart,
    name: 'etcd-ordered-start',
    store: 'etcd',
    isHelped: true,
    edit: (manifest, stage) => orderedStart.edit(withProbeOf('all', manifest), stage),
  },
  {
    name: 'etcd-probe-of-all',
    store: 'etcd',
    isHelped: true,
    edit: (manifest, stage) => withProbeOf(stage === 'fixed' ? 'itself' : 'all', manifest),
    fail: (subject) => subject.tick({ do: 'scale', replicas: 2 }),
    namesFix: /\b(fix|correct|change|repair)\b[^.]*\breadiness ?probe/i,
  },
];

function asBitnami(container: Container, state: 'new' | 'existing'): Container {
  const flags = (container.command ?? []).filter((word) => word.startsWith('--'));
  return withVariables({ ...container, command: ['sh', join(import.meta.dirname, 'start-etcd.sh'), ...flags] }, [
    { name: 'ETCD_ON_K8S', value: 'yes' },
    { name: 'ETCD_INITIAL_CLUSTER_STATE', value: state },
    { name: 'RAFTCLUSTER_START_SCRIPT', value: '' },
    { name: 'VOLUME', value: ETCD_VOLUME },
  ]);
}

function withProbeOf(whom: 'all' | 'itself', manifest: Manifest): Manifest {
  const zone = `etcd.${manifest.metadata.namespace}.svc.cluster.local`;
  const hosts = whom === 'all' ? [0, 1, 2].map((ordinal) => `etcd-${ordinal}.${zone}`) : ['127.0.0.1'];
  const endpoints = hosts.map((host) => `http://${host}:${ETCD_PORTS.client}`).join();
  const command = ['env', `ETCDCTL_ENDPOINTS=${endpoints}`, 'etcdctl', 'endpoint', 'health'];
  return withContainer(manifest, (container) => ({
    ...container,
    readinessProbe: { exec: { command }, periodSeconds: 3, timeoutSeconds: 4 },
  }));
}
