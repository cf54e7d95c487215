import type { VolatileConsumer } from '../../membership/model/evidence.ts';
import { displayName } from './names.ts';
import type { Stream } from './report.ts';

/**
 * The durable consumers of one replica of a stream that lose their position when its server restarts. Clients recreate
 * ephemeral consumers, such as KV watchers, and a mirror or a source resets its own.
 */
export function volatileConsumersOf(stream: Stream, member: string): readonly VolatileConsumer[] {
  return stream.consumer_detail.flatMap(({ name, config, cluster }) => {
    if (config.durable_name === '' || config.sourcing || !isInMemory(stream, config)) return [];
    const isSingle = (config.num_replicas || stream.config.num_replicas) === 1;
    const isChanging = cluster.desired !== undefined || stream.cluster.desired !== undefined;
    return isSingle || isChanging ? [{ name: displayName(name), member, isSingle }] : [];
  });
}

/**
 * A restarted replica of an interest stream catches up before its in-memory consumers exist again, and discards those
 * messages as unwanted. It then counts as current. 2.10 does not, but a restart may be an upgrade.
 */
export function dropsOnRestart(stream: Stream): boolean {
  const { retention, num_replicas } = stream.config;
  return (
    retention === 'interest' &&
    num_replicas > 1 &&
    stream.consumer_detail.some(({ config }) => isInMemory(stream, config))
  );
}

/** The stream and its durable consumers have three or more replicas, which are not changing. */
export function isFullyReplicated(stream: Stream): boolean {
  const durable = stream.consumer_detail.filter(({ config }) => config.durable_name !== '');
  return [stream, ...durable].every(
    ({ config, cluster }) => (config.num_replicas || stream.config.num_replicas) >= 3 && cluster.desired === undefined,
  );
}

function isInMemory(stream: Stream, consumer: { readonly mem_storage: boolean }): boolean {
  return consumer.mem_storage || stream.config.storage === 'memory';
}
