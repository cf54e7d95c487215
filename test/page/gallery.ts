import { decodeRaftCluster } from '../../src/api/decode.ts';
import type { DecodedRaftCluster } from '../../src/api/decode.ts';
import type { PageSource } from '../../src/page/source.ts';
import { crowded, longWinded, malicious, sharedNode } from './odd.ts';
import { realStates } from './states.ts';
import type { Shown } from './states.ts';

/** The wall time at which every page is rendered. Milliseconds. */
export const shownAt = Date.UTC(2027, 0, 31, 12);

/** Every state that a page can show: simulated ones, and their longest, largest and most hostile variants. */
export async function gallery(): Promise<ReadonlyMap<string, Shown>> {
  const real = await realStates(shownAt);
  const named = (name: string): DecodedRaftCluster => {
    const found = real.get(name);
    if (found === undefined) throw new Error(`there is no state named ${name}`);
    return found;
  };
  const { metadata, spec } = named('healthy');
  const made = {
    crowded: crowded(named('settling'), 'crowded'),
    'long-winded': longWinded(named('removing'), 'long-winded'),
    malicious: malicious(named('removing'), 'malicious'),
    'shared-node': sharedNode(named('healthy'), 'shared-node'),
    'no-status': decodeRaftCluster({ metadata: { ...metadata, name: 'no-status' }, spec }),
    'invalid-spec': decodeRaftCluster({ metadata: { ...metadata, name: 'invalid-spec' }, spec: { members: [] } }),
    'invalid-status': decodeRaftCluster({
      metadata: { ...metadata, name: 'invalid-status' },
      spec,
      status: { removal: { member: 7 } },
    }),
  };
  return new Map([...real, ...Object.entries(made)]);
}

/** A replica with these RaftClusters in its cache. It is the leader unless `changed` overrides that. */
export function sourceOf(clusters: Iterable<Shown>, changed: Partial<PageSource> = {}): PageSource {
  const all = [...clusters];
  return {
    clusters: () => all,
    cluster: (namespace, name) =>
      all.find(({ metadata }) => metadata.namespace === namespace && metadata.name === name),
    podState: ({ pods }: Shown, name) => (pods ? (pods.get(name) ?? 'gone') : 'unknown'),
    isLeading: () => true,
    unready: () => [],
    now: () => shownAt,
    replica: 'raftcluster-operator-7d9f5c6b8-x2x7k',
    ...changed,
  };
}
