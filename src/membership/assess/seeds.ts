import { manualManager } from '../../api/manual-change.ts';
import { sh } from '../../api/shell.ts';
import type { Context } from '../state/context.ts';
import { knownSet } from './min-safe-replicas.ts';

/**
 * Why the pod cannot join once it has left, and the remedy. A follower of Arc leaves when it stops, and then contacts every seed
 * but itself (`discoverPeers` in Arc). A leader stays a member.
 */
export function describeMissingSeed(set: string, pod: string, context: Context): string | undefined {
  const { facts, settings, state, raft } = context;
  const seeds = knownSet({ set }, facts)?.seeds ?? [];
  const [seed] = seeds;
  if (seed === undefined || seeds.some((each) => each.split(/[.:]/)[0] !== pod)) return undefined;
  const leader = raft.configuration.find(({ id }) => id === state.leader?.view.memberId);
  if (!leader || state.leader?.pod === pod) return undefined;
  const port = seed.replace(/^[^:]*/, '');
  const setting = `${settings.store.seedsVariable}=${seed},${leader.address.replace(/:\d+$/, '')}${port}`;
  const command = sh`kubectl -n ${settings.namespace} set env statefulset/${set} --field-manager=${manualManager} ${setting}`;
  return `Pod ${pod} is its own only seed, so it cannot rejoin while another pod leads. Add a seed, in your manifests too: \`${command}\`.`;
}
