import { resolve } from 'node:path';

import { expect } from '@jest/globals';

import { manualManager } from '../../../src/api/manual-change.ts';
import { sh } from '../../../src/api/shell.ts';
import { raftClustersServed } from '../harness/setup/served.ts';
import { fluxApply } from './flux.ts';
import type { User } from './user.ts';
import { liftCommand } from '../harness/users/lift-commands.ts';

const manifestOf = ({ namespace }: User, spec: object = {}) => ({
  apiVersion: 'raftcluster.dev/v1alpha1',
  kind: 'RaftCluster',
  metadata: { name: 'db', namespace },
  spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], ...spec },
});

async function succeed(user: User, line: string): Promise<string> {
  const result = await user.run(line, user.asAdmin);
  expect(result).toMatchObject({ code: 0 });
  return result.stdout;
}

/** These commands need no operator. */
async function installCrd(user: User): Promise<void> {
  await succeed(user, sh`kubectl apply --server-side --force-conflicts -f ${resolve('crds/raftclusters.yaml')}`);
  await raftClustersServed(user.site.bed);
}

/** `spec.suspend` and the annotation of the guard. */
async function overrides(user: User): Promise<string> {
  const path = String.raw`{.spec.suspend} {.metadata.annotations.raftcluster\.dev/disruption-guard}`;
  return (await succeed(user, `kubectl get raft db -o jsonpath='${path}'`)).trim();
}

export async function underFlux(user: User): Promise<void> {
  await installCrd(user);
  const synced = async (spec?: object) => {
    await fluxApply(user, manifestOf(user, spec));
    return overrides(user);
  };
  const plugin = 'kubectl raft suspend db && kubectl raft guard lift db';
  const undo = 'kubectl raft resume db --timeout=0 && kubectl raft guard restore db';
  const plain =
    `kubectl patch raft db --type=merge -p '{"spec":{"suspend":true}}' && ` +
    'kubectl annotate raft db raftcluster.dev/disruption-guard=disabled';
  const suspend = sh`kubectl patch raft db -n ${user.namespace} --field-manager=${manualManager} --type=merge -p '{"spec":{"suspend":true}}'`;
  const suggested = `${suspend} && ${liftCommand('db', user.namespace)}`;
  expect(await synced()).toBe('false');

  await succeed(user, plain);
  expect([await overrides(user), await synced()]).toEqual(['true disabled', 'false']);

  for (const commands of [plugin, suggested, `${plain} && ${plugin}`]) {
    expect(await succeed(user, commands)).not.toContain('Warning');
    expect([commands, await synced()]).toEqual([commands, 'true disabled']);
    await succeed(user, undo);
    expect(await synced()).toBe('false');
  }

  await synced({ suspend: false });
  expect(await succeed(user, plugin)).toContain('the manifest that kustomize-controller applies declares spec.suspend');
  expect(await synced({ suspend: false })).toBe('false disabled');

  // Argo CD's default is a client-side apply. It owns the default of spec.suspend, but does not restore it.
  const apply = (spec?: object) =>
    `echo '${JSON.stringify(manifestOf(user, spec))}' | kubectl apply --field-manager=argocd-controller -f -`;
  expect(await succeed(user, `kubectl delete raft db && ${apply()} && ${plugin} && ${apply()}`)).not.toContain(
    'Warning',
  );
  expect(await overrides(user)).toBe('true disabled');
  expect(await succeed(user, `${apply({ suspend: false })} && ${plugin}`)).toContain('argocd-controller applies');
}

/** The default kubeconfig is that of a user who may change nothing. */
export async function anotherContext(user: User): Promise<void> {
  await installCrd(user);
  await user.apply([manifestOf(user)]);
  const copy = `cp "$KUBECONFIG" 'prod config' && export KUBECONFIG='prod config'`;
  const rename = `kubectl config rename-context "$(kubectl config current-context)" "prod's"`;
  await succeed(user, `${copy} && ${rename} && kubectl config unset current-context`);
  const lifted = await user.run(`kubectl raft guard lift db --kubeconfig 'prod config' --context "prod's"`);
  expect(await overrides(user)).toBe('false disabled');
  expect(await user.run(/^ +(kubectl .*)/m.exec(lifted.stdout)?.[1] ?? 'false')).toMatchObject({ code: 0 });
  expect(await overrides(user)).toBe('false');
}
