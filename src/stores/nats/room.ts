import type { Capacity, Footprint, StorageKind } from '../../membership/model/evidence.ts';
import type { ServerReport, Stream } from './report.ts';

/** A stream may grow to its `max_bytes`, which each of its servers reserves. Even an empty one needs a byte to be created. */
export function footprintOf(replicas: readonly Stream[]): Footprint {
  return {
    storage: replicas.some(({ config }) => config.storage === 'memory') ? 'memory' : 'file',
    bytes: Math.max(1, ...replicas.flatMap(({ config, state }) => [config.max_bytes, state.bytes])),
  };
}

/**
 * Whether NATS would consider the server for the stream, as `selectPeerGroup` does. It compares only `max_bytes` with the free
 * space, so a stream without one is also placed on a server that is full.
 */
export function mayBeChosen(report: ServerReport, { config }: Stream): boolean {
  const { limit, stored, reserved } = usageOf(report, config.storage);
  const hasRoom = config.max_bytes <= 0 || config.max_bytes <= limit - Math.max(stored, reserved);
  const { tags } = report.server;
  return hasRoom && !tags.includes('!jetstream') && config.placement.tags.every((tag) => satisfies(tags, tag));
}

/** A placement tag that starts with `!` excludes a server. Servers keep their own tags in lower case. */
function satisfies(own: readonly string[], tag: string): boolean {
  return own.includes(tag.replace(/^!/, '').trim().toLowerCase()) !== tag.startsWith('!');
}

export function capacitiesOf(report: ServerReport): Readonly<Record<StorageKind, Capacity>> {
  return { file: capacityOf(report, 'file'), memory: capacityOf(report, 'memory') };
}

function capacityOf(report: ServerReport, storage: StorageKind): Capacity {
  const { setting, limit, stored, reserved } = usageOf(report, storage);
  const streams = report.holdings.account_details
    .flatMap(({ stream_detail }) => stream_detail)
    .filter(({ config }) => config.storage === storage);
  const listed = (bytesOf: (stream: Stream) => number) => streams.reduce((sum, stream) => sum + bytesOf(stream), 0);
  const unaccounted = Math.max(
    0,
    stored - listed(({ state }) => state.bytes),
    reserved - listed(({ config }) => Math.max(config.max_bytes, 0)),
  );
  return { setting, limit, unaccounted };
}

function usageOf({ holdings }: ServerReport, storage: StorageKind) {
  const { config, memory, reserved_memory, reserved_storage } = holdings;
  return storage === 'memory'
    ? { setting: 'max_memory_store', limit: config.max_memory, stored: memory, reserved: reserved_memory }
    : { setting: 'max_file_store', limit: config.max_storage, stored: holdings.storage, reserved: reserved_storage };
}
