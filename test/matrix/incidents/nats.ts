import { existsSync } from 'node:fs';
import { join } from 'node:path';

import type { Container } from '../../testbed/node-agent/pod.ts';
import { withContainer, withVariables } from '../../twins/stateful-set.ts';
import { Nats } from '../stores/nats.ts';
import type { Subject } from '../subject.ts';
import type { Incident } from './incident.ts';
import { orderedStart } from './ordered-start.ts';
import { volumeOf } from './volumes.ts';

/** Bytes. Four such streams reserve all of `max_file_store`. */
const STREAM_LIMIT = 2 ** 28;

export const natsIncidents: readonly Incident[] = [
  {
    name: 'nats-unmounted-volume',
    store: 'nats',
    isHelped: true,
    edit: (manifest, stage) => (stage === 'fixed' ? manifest : withContainer(manifest, withoutVolume)),
    fail: async (subject) => {
      const { store } = subject.twin;
      await subject.lose(store.voters);
      await subject.require('the application to create its stream again', () => store.prepare().then(() => true));
    },
    namesFix: /\bmount\b/i,
    isOver: (subject) =>
      subject.twin.store.voters.every((pod) => existsSync(join(volumeOf(subject, pod), 'jetstream'))),
  },
  { ...orderedStart, name: 'nats-ordered-start', store: 'nats', isHelped: true },
  {
    name: 'nats-storage-reserved',
    store: 'nats',
    isHelped: false,
    fail: async (subject) => {
      for (const name of ['first', 'second', 'third', 'fourth']) await reserve(subject, name);
    },
    namesFix: /\braise\b[^.]*\bmax_file/i,
    fix: async (subject) => {
      subject.storeAs(Nats).maxFileStore *= 10;
      await subject.publish();
      subject.reload();
    },
    isOver: (subject) => reserve(subject, 'fifth').then(() => true),
  },
];

/** The relative path is in the pod's own folder, which stands for the container's writable layer. */
function withoutVolume(container: Container): Container {
  const volumeMounts = (container.volumeMounts ?? []).filter(({ name }) => name !== 'nats-js');
  return withVariables({ ...container, volumeMounts }, [{ name: 'STORE_DIR', value: 'layer' }]);
}

async function reserve(subject: Subject, stream: string): Promise<void> {
  await subject.storeAs(Nats).reserve(await subject.leader(), stream, STREAM_LIMIT);
}
