import { nats, streamList, weaviate } from './stores.ts';
import type { Mock, Respond } from './stores.ts';

export interface Case {
  readonly name: string;
  readonly mock: () => Mock;
  readonly raftClusters: number;
  /** What the status of each must say. */
  readonly expected: RegExp;
  /** The healthy RaftCluster may lose Ready, but must regain it. SECURITY.md states this limit. */
  readonly mayDelayOthers?: boolean;
  /** The share of the time in which the operator may run. */
  readonly cpuShare?: number;
}

const MiB = 1_048_576;
const listOf = (entry: string, count: number): string => `[${`${entry},`.repeat(count - 1)}${entry}]`;

function always(text: string | Buffer): Respond {
  const body = Buffer.from(text);
  return () => body;
}

const emptyObjects = (): Mock => ({ type: 'Nats', respond: always(`{"tags":${listOf('{}', 340_000)}}`) });

/** A body that never ends, with `piece` written to the socket as it is. */
function unfinished(head: string, piece: string): Mock {
  const bytes = Buffer.from(piece);
  return nats((_path, _ordinal, { socket }) => {
    socket?.write(`HTTP/1.1 200 OK\r\n${head}\r\n\r\n`);
    socket?.write(bytes);
    return null;
  });
}

const anyLimit =
  /exceeds? the (?:size )?limit[^".]*|share of the memory limit|too many large responses|timed out|within [\d.]+ s|short of CPU/;

/** Several long lists compete for one CPU, so some miss their deadline. */
const orRefused = (result: string): RegExp => new RegExp(`\\b${result}|${anyLimit.source}|too slow`);

export const cases: readonly Case[] = [
  { name: '12,000 streams', mock: () => nats(always(streamList())), raftClusters: 1, expected: /\b12000 streams/ },
  {
    name: '12,000 streams, short of CPU',
    mock: () => nats(always(streamList())),
    raftClusters: 1,
    expected: /short of CPU/,
    mayDelayOthers: true,
    cpuShare: 0.15,
  },
  {
    name: 'no response',
    mock: () => nats(() => null),
    raftClusters: 1,
    expected: /request timed out(?! while)/,
  },
  { name: '200,000 tenants', mock: () => weaviate(200_000), raftClusters: 1, expected: /\b200000 shards/ },
  {
    name: '15 MiB of brackets',
    mock: () => nats(always('['.repeat(7.5 * MiB) + ']'.repeat(7.5 * MiB))),
    raftClusters: 1,
    expected: /limit of 32 levels/,
  },
  { name: '40 MiB', mock: () => nats(always(' '.repeat(40 * MiB))), raftClusters: 1, expected: /\((32|96) MiB\)/ },
  {
    name: 'chunks of one byte',
    mock: () => unfinished('transfer-encoding: chunked', '1\r\n \r\n'.repeat(8 * MiB)),
    raftClusters: 1,
    expected: anyLimit,
  },
  {
    name: '12,000 streams each',
    mock: () => nats(always(streamList())),
    raftClusters: 8,
    expected: orRefused('12000 streams'),
  },
  {
    name: '200,000 tenants each',
    mock: () => weaviate(200_000),
    raftClusters: 8,
    expected: orRefused('200000 shards'),
  },
  {
    name: '40 MiB each',
    mock: () => nats(always(' '.repeat(40 * MiB))),
    raftClusters: 16,
    expected: anyLimit,
    mayDelayOthers: true,
  },
  { name: '340,000 empty objects each', mock: emptyObjects, raftClusters: 250, expected: /limit of 100000 values/ },
  {
    name: 'one byte missing',
    mock: () => unfinished(`content-length: ${MiB}`, ' '.repeat(MiB - 1)),
    raftClusters: 64,
    expected: anyLimit,
  },
];
