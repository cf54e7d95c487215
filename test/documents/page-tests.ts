/** For each page, the test that runs its commands as written. */
export const pageTests: Readonly<Record<string, string>> = {
  'README.md': 'test/documents/documents.check.ts',
  'docs/stores/arc.md': 'test/documents/examples.check.ts',
  'docs/stores/nats.md': 'test/e2e/scenarios/nats-sample.ts',
  'docs/guides/scale-down-nats.md': 'test/e2e/scenarios/nats-versions.ts',
  'docs/guides/move-between-clusters.md': 'test/e2e/scenarios/etcd-move.ts',
  'docs/guides/replace-member.md': 'test/e2e/replace/site.ts',
  'docs/guides/tls-and-auth.md': 'test/documents/documents.check.ts',
  'docs/installation.md': 'test/documents/documents.check.ts',
  'docs/guides/protect.md': 'test/documents/protect.check.ts',
  'docs/guides/rollback.md': 'test/e2e/installation/installers.ts',
  'docs/reference/older-versions.md': 'test/e2e/installation/upgrade-and-rollback.ts',
  'docs/guides/upgrade.md': 'test/e2e/installation/installers.ts',
  'docs/guides/scaling.md': 'test/e2e/scenarios/47-planned.ts',
  'docs/reference/rbac.md': 'test/documents/documents.check.ts',
  'docs/runbooks/dead-voter-stays.md': 'test/documents/runbooks.check.ts',
  'docs/guides/disruption-guard.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/disruption-blocked.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/guard-inactive.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/lost-disk.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/member-missing.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/no-fault-tolerance.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/operator-deaf.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/operator-down.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/operator-failing.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/quorum-lost.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/recover-etcd.md': 'test/e2e/scenarios/etcd-recovery.ts',
  'docs/runbooks/recover-nats.md': 'test/e2e/scenarios/nats-recovery.ts',
  'docs/runbooks/recover-vault.md': 'test/e2e/scenarios/vault-recovery.ts',
  'docs/runbooks/removal-unconfirmed.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/shared-node.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/split-brain.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/stalled.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/replicas-behind.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/writes-refused.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/state-unknown.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/suspended.md': 'test/documents/runbooks.check.ts',
  'docs/runbooks/voter-not-live.md': 'test/documents/runbooks.check.ts',
  'docs/guides/scale-down-guard.md': 'test/e2e/guard/page.ts',
  'docs/guides/deletion-guard.md': 'test/e2e/guard/listed-objects.ts',
  'docs/guides/status-page.md': 'test/documents/documents.check.ts',
  'docs/troubleshooting.md': 'test/documents/documents.check.ts',
  'docs/quickstart.md': 'test/documents/documents.check.ts',
};

/** For each page with `console` blocks, the test that compares them with what the commands print. */
export const exampleTests: Readonly<Record<string, string>> = {
  'README.md': 'test/documents/examples.check.ts',
  'docs/guides/restart.md': 'test/documents/examples.check.ts',
  'docs/guides/scale-down-guard.md': 'test/documents/examples.check.ts',
  'docs/guides/disruption-guard.md': 'test/documents/examples.check.ts',
  'docs/guides/deletion-guard.md': 'test/documents/examples.check.ts',
  'docs/guides/protect.md': 'test/documents/protect.check.ts',
  'docs/guides/kubectl-plugin.md': 'test/e2e/plugin/guide.ts',
};

/** Sections of docs/guides/tls-and-auth.md that need real Vault. `make e2e STORE=vault` follows them, in this order. */
export const loginSections: readonly string[] = [
  '1. Create a ServiceAccount',
  '2. Create a role',
  '3. Switch the RaftCluster',
];

/** Sections of that page that `test/e2e/disruption/ca-rotation.ts` follows. */
export const rotationSections = {
  gradual: 'Rotate a CA without an outage',
  atOnce: 'Rotate a CA in one step',
} as const;

/** The section of docs/guides/disruption-guard.md that `test/e2e/installation/upgrade-and-rollback.ts` follows. */
export const budgetCopySection = 'Restore a budget';

/** Documented commands that no test runs as written, and why. */
export const notRun: readonly { readonly line: RegExp; readonly why: string }[] = [
  { line: /^make \w+$/, why: 'the test lanes run the same steps as these make targets' },
  {
    line: /^docker (build|push) /,
    why: 'needs a container engine, public base images and a registry. `make image` covers the build',
  },
  {
    line: /\bOWNER\b/,
    why: 'needs a published release. test/release runs the README’s commands against a registry and a server on loopback',
  },
  {
    line: /^kubectl (logs|port-forward) /,
    why: 'needs a kubelet, which only the nodes of `make cluster` have',
  },
];
