import type { StoreKind } from '../store/store-kind.ts';
import { adminToken, ArcCluster, type ArcSettings, readToken } from './arc-cluster.ts';
import { hostOf, identityOf } from './identity.ts';

/** Arc as its Helm chart configures it: the first pod of the first StatefulSet bootstraps, and the others join it. */
export const arc: StoreKind<ArcSettings> = {
  create({ network, random, sets }, settings) {
    const [first] = sets;
    const start = first?.start ?? 0;
    const seeds = first === undefined ? [] : [0, 1, 2].map((index) => seedAddress(first.name, start + index));
    return new ArcCluster(network, random, {
      seeds,
      leaveDelay: 1_000,
      identityOf: (pod) => {
        const { role = 'writer' } = sets.find(({ name }) => name === pod.statefulSet) ?? {};
        if (role === 'compactor') return { ...identityOf(pod), bootstraps: false, isClustered: false };
        return { ...identityOf(pod), role, bootstraps: pod.ordinal === start && pod.statefulSet === first?.name };
      },
      ...settings,
    });
  },
  secret: { token: adminToken, reads: readToken },
  admin: (name) => ({ tokenSecretRef: { name, key: 'token' } }),
};

function seedAddress(pod: string, ordinal: number): string {
  return `${hostOf(`${pod}-${ordinal}`, 'arc')}:9100`;
}
