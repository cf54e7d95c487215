import type { MemberRecord } from '../../membership/model/evidence.ts';
import { InvalidResponse } from '../invalid-answer.ts';

/**
 * Whether the member `self` is connected to each of the others in `ids`, by its own metrics: the only sign of life that
 * etcd gives. A gauge appears with the first connection, so whoever has none was never connected to this process. Where a
 * snapshot was applied while connections were open, it may count one of them for ever (`applySnapshot` stops the peers, and
 * not each of them says that it was active): so the bytes that came from the others are told, too. Nothing where `text` holds
 * the metrics of another program, such as a proxy. Throws `InvalidResponse` if it holds none at all.
 */
export function readPeers(text: string, self: string, ids: readonly string[]): ReadonlyMap<string, MemberRecord> {
  if (!samplePattern.test(text)) throw new InvalidResponse('the response holds no metrics');
  if (!/^etcd_server_has_leader /m.test(text)) return new Map();
  const gauges = [...text.matchAll(activePeersPattern)].filter(
    ([, local, , value]) => local === self && Number(value) > 0,
  );
  const connected = new Set(gauges.map(([, , remote]) => remote));
  const bytes = new Map([...text.matchAll(receivedBytesPattern)].map(([, from, amount]) => [from, amount]));
  const recordOf = (id: string): MemberRecord => {
    if (!connected.has(id)) return { isConnected: false };
    // Whoever has sent nothing yet has no counter.
    return { isConnected: true, ...(bytes.size > 0 && { received: bytes.get(id) ?? '0' }) };
  };
  return new Map(ids.filter((id) => id !== self).map((id) => [id, recordOf(id)]));
}

const samplePattern = /^[a-zA-Z_:][\w:]*(?:\{.*\})? [-+]?\d\S*$/m;
const activePeersPattern = /^etcd_network_active_peers\{Local="([0-9a-f]{1,16})",Remote="([0-9a-f]{1,16})"\} (\S+)$/gm;
const receivedBytesPattern = /^etcd_network_peer_received_bytes_total\{From="([0-9a-f]{1,16})"\} (\S{1,32})$/gm;
