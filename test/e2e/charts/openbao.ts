/**
 * openbao/openbao-helm 0.29.2 with `server.ha.enabled` and `server.ha.raft.enabled`, on the emulator. Unlike Vault's chart, it
 * starts its pods in order.
 *
 * Besides the differences of Vault's fixture: the emulator initializes, joins and unseals by itself, has one fixed token, and has no
 * `bao` command, so the probe is an HTTP request.
 */
import { expect } from '@jest/globals';

import type { Manifest } from '../../testbed/kube-object.ts';
import { credentials, emulatedImages, emulator, secret } from '../plugin/charts.ts';
import type { Chart } from './chart.ts';
import { releaseManifests } from './vault-manifests.ts';

export const openBaoToken = secret('openbao-operator', { token: credentials.openbao });

export function openBaoChart(namespace: string): Chart {
  return {
    manifests: openBaoManifests(namespace),
    name: 'openbao',
    voters: ['openbao-0', 'openbao-1', 'openbao-2'],
    budget: 'openbao',
    scaleDown: { statefulSet: 'openbao', replicas: 2, voters: 2 },
    credentials: async (journey) => {
      const init = await journey.printed('kubectl raft scan', /^kubectl raft init /);
      const { stderr } = await journey.run(init);
      expect(stderr).toMatch(/ -c openbao .* bao policy write [^]* create secret generic openbao-operator /);
      // What those commands would leave.
      await journey.user.apply([openBaoToken]);
      return String(/--token-secret=openbao-operator/.exec(stderr));
    },
  };
}

export function openBaoManifests(namespace: string): readonly Manifest[] {
  const domain = `openbao-internal.${namespace}.svc.cluster.local`;
  const script = `
    [ -f /openbao/data/node-id ] || cat /proc/sys/kernel/random/uuid > /openbao/data/node-id
    [ "$HOSTNAME" != openbao-0 ] || export ARCD_BOOTSTRAP_EXPECT=1
    ARCD_NODE_ID=$(cat /openbao/data/node-id) ARC_AUTH_BOOTSTRAP_TOKEN=${credentials.openbao} exec arcd`;
  return releaseManifests({
    name: 'openbao',
    image: emulatedImages.openbao,
    replicas: 3,
    podManagementPolicy: 'OrderedReady',
    script,
    probe: { httpGet: { path: '/v1/sys/health?standbyok=true', port: 8200 } },
    values: {
      ...emulator('/openbao/data', 8200, 8201),
      ARCD_STORE: 'openbao',
      ARCD_RAFT_ADVERTISE: `$(HOSTNAME).${domain}:8201`,
      ARCD_SEEDS: [0, 1, 2].map((ordinal) => `openbao-${ordinal}.${domain}:9100`).join(','),
      // OpenBao stays a member when it stops.
      ARCD_LEAVE: 'none',
      // Without a read token, the emulator would let a request without any token read.
      ARCD_READ_TOKEN: 'unused',
    },
  });
}
