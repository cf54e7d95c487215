import { expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { anchorsOf } from './pages.ts';

const root = join(import.meta.dirname, '..', '..');

/**
 * The paths below the manual's folder that a released message, alert or field description prints. Installed versions go
 * on printing them, so never delete an entry: leave a page or a heading that points to the new place.
 */
const printed = [
  'etcd.md',
  'guides/deletion-guard.md',
  'guides/disruption-guard.md',
  'guides/gitops.md',
  'guides/kubectl-plugin.md',
  'guides/lost-disks.md',
  'guides/monitoring.md',
  'guides/old-data.md',
  'guides/protect.md',
  'guides/replace-member.md',
  'guides/replace-member.md#data-on-one-member-only',
  'guides/replace-member.md#several-broken-members',
  'guides/replace-member.md#unknown-start-scripts',
  'guides/replace-member.md#weaviate',
  'guides/scale-down-guard.md',
  'guides/scaling.md',
  'guides/status-page.md',
  'guides/tls-and-auth.md',
  'guides/tls-and-auth.md#rotate-a-ca-without-an-outage',
  'guides/tls-and-auth.md#turn-on-tls-under-the-disruption-guard',
  'guides/upgrade.md',
  'installation.md',
  'performance.md',
  'planned-scaling.md',
  'quickstart.md',
  'reasons.md',
  'reference/api.md',
  'reference/metrics.md',
  'reference/rbac.md',
  'reference/reasons.md',
  'runbooks/certificate-expired.md',
  'runbooks/certificate-expiring.md',
  'runbooks/dead-voter-stays.md',
  'runbooks/disruption-blocked.md',
  'runbooks/guard-inactive.md',
  'runbooks/lost-disk.md',
  'runbooks/member-missing.md',
  'runbooks/no-fault-tolerance.md',
  'runbooks/no-pod-ready.md',
  'runbooks/operator-deaf.md',
  'runbooks/operator-down.md',
  'runbooks/operator-failing.md',
  'runbooks/quorum-lost.md',
  'runbooks/quorum-lost.md#if-no-pod-is-created',
  'runbooks/removal-unconfirmed.md',
  'runbooks/replicas-behind.md',
  'runbooks/replicas-behind.md#copies-differ',
  'runbooks/shared-node.md',
  'runbooks/split-brain.md',
  'runbooks/stalled.md',
  'runbooks/state-unknown.md',
  'runbooks/suspended.md',
  'runbooks/voter-not-live.md',
  'runbooks/writes-refused.md',
  'scale-down-guard.md',
  'stores/README.md',
  'stores/arc.md#authentication',
  'stores/arc.md#restarts',
  'stores/arc.md#scaling-down',
  'stores/etcd.md',
  'stores/etcd.md#json-gateway',
  'stores/nats.md',
  'stores/nats.md#add-the-users',
  'stores/nats.md#messages-that-never-expire',
  'stores/nats.md#scale-down-before-215',
  'stores/openbao.md',
  'stores/vault.md',
  'stores/vault.md#members-with-ip-addresses',
  'stores/weaviate.md',
  'troubleshooting.md',
  'tutorial.md',
  'user-guide.md',
];

test.each(printed)('%s still exists', (path) => {
  const [page = '', anchor] = path.split('#');
  const anchors = anchorsOf(readFileSync(join(root, 'docs', page), 'utf8'));
  expect(anchors).toContain(anchor ?? anchors[0]);
});
