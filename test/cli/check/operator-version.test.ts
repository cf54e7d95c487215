import { expect, test } from '@jest/globals';

import { customResourceDefinition } from '../../../src/api/crd.ts';
import { isOlder, leaseAnnotationsOf, ownBuild } from '../../../src/api/version.ts';
import { check } from '../../../src/cli/commands/check.ts';
import { version } from '../../../src/cli/commands/version.ts';
import { Forbidden } from '../../../src/cli/kube/api.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import type { Resource } from '../../../src/kube/resource.ts';
import { formatMicroTime } from '../../../src/ports/wall-time.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { metadataOf } from '../fakes/fake-cluster.ts';
import { screen } from '../report/screen.ts';

const commit = '0123456789abcdef0123456789abcdef01234567';
const reporting = (running: string, holder = 'leader') => leaseAnnotationsOf(holder, { version: running, commit });

function cluster(annotations: object | undefined, { mayReadLease = true, timesOut = false, renewedAgo = 0 } = {}) {
  const clock = new ManualClock();
  const renewTime = formatMicroTime(clock.now().wall - renewedAgo);
  const template = { spec: { containers: [{ image: 'operator:latest' }] } };
  const objects: Readonly<Record<string, object>> = {
    customresourcedefinitions: customResourceDefinition(),
    deployments: { metadata: metadataOf('operator'), spec: { template }, status: { availableReplicas: 1 } },
    leases: { metadata: { annotations }, spec: { holderIdentity: 'leader', leaseDurationSeconds: 15, renewTime } },
  };
  const api = {
    version: async () => 'v1.34.0',
    allows: async () => true,
    list: async ({ plural }: Resource) => [objects[plural] ?? []].flat(),
    find: async (resource: Resource) => {
      if (resource.plural === 'leases' && !mayReadLease) throw new Forbidden({ verb: 'get', resource });
      if (resource.plural === 'leases' && timesOut) throw new Error('request timed out');
      return objects[resource.plural];
    },
  };
  const { terminal, written } = screen({ env: { COLUMNS: '1000' } });
  return { session: { api, clock, terminal, namespace: 'demo' } as unknown as Session, written };
}

test.each([
  ['the same version', reporting(ownBuild.version), 'healthy', `${ownBuild.version} (commit 0123456789ab).`],
  ['a newer version', reporting('10.0.0'), 'healthy', '10.0.0'],
  ['an older version', reporting('0.1.9'), 'findings', '0.1.9 (commit 0123456789ab), which is older'],
  ['no version', undefined, 'findings', '0.1.0 (commit unknown), which is older'],
  ['what the last leader left', reporting('10.0.0', 'other'), 'findings', '0.1.0 (commit unknown), which is older'],
  ['an invalid version', reporting('next'), 'unknown', 'next (commit 0123456789ab), which cannot be compared'],
])('check of a Lease with %s', async (_, annotations, verdict, text) => {
  const { session, written } = cluster(annotations);
  expect(await check(session, {})).toBe(verdict);
  expect(written.out).toContain(`Operator version: The leader runs ${text}`);
});

test('version adds the leader’s build to its JSON, and an older one is no finding', async () => {
  const { session, written } = cluster(reporting('0.1.9'));
  expect(await version(session.terminal, 'json', async () => session)).toBe('healthy');
  expect(JSON.parse(written.out)).toEqual({
    plugin: ownBuild.version,
    operators: [{ namespace: 'demo', name: 'operator', image: 'operator:latest', version: '0.1.9', commit }],
  });
});

test.each([
  [{}, '1.0.0 (commit 0123456789ab)'],
  [{ mayReadLease: false }, 'version unknown'],
  [{ timesOut: true }, 'version unknown'],
  [{ renewedAgo: 600_000 }, 'version unknown'],
])('version with a Lease %j', async (lease, text) => {
  const { session, written } = cluster(reporting('1.0.0'), lease);
  expect(await version(session.terminal, undefined, async () => session)).toBe('healthy');
  expect(written.out).toContain(`operator: operator:latest (demo/operator)\nleader: ${text}\n`);
});

test('versions are ordered by number, and a pre-release precedes its release', () => {
  const ordered = ['0.1.0', '0.2.0-beta.1', '0.2.0-rc.2', '0.2.0-rc.10', '0.2.0', '0.2.1+mine', '0.10.0', '1.0.0'];
  for (const [i, a] of ordered.entries())
    for (const [j, b] of ordered.entries()) expect([a, b, isOlder(a, b)]).toEqual([a, b, i < j]);
});
