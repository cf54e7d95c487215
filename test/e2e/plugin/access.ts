import { expect } from '@jest/globals';
import { chmodSync, readFileSync } from 'node:fs';
import { parse, stringify } from 'yaml';

import { arcCluster } from '../../testbed/arc-cluster.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { secret } from './charts.ts';
import type { User } from './user.ts';

const token = 'canary-token-of-the-store-0123456789';

/** Which pods receive which credential. */
export async function credentialRules(user: User): Promise<void> {
  const { namespace } = user;
  const seeds = { name: 'ARC_CLUSTER_SEEDS', value: 'arc-0.arc-headless:9100' };
  await user.apply([
    secret('own', { 'bootstrap-token': token }),
    secret('named', { admin: token }),
    ...withVariables(arcCluster({ namespace, name: 'arc', replicas: 1, tokenSecret: 'own' }), seeds),
    // It claims to be a sibling, and references no Secret.
    ...withVariables(arcCluster({ namespace, name: 'guest', replicas: 1 }), seeds),
  ]);
  await Promise.all([user.ready('arc', 1), user.ready('guest', 1)]);

  const scan = await user.until('kubectl raft scan', '--use-secrets');
  expect(scan).toMatchObject({ code: 2, stderr: '' });
  expectSafe(user.sentTo('')).not.toContain(token);
  const reads = user.site.bed.auditLog().filter((entry) => JSON.stringify(entry).includes(`${namespace}:user`));
  expect(JSON.stringify(reads)).toMatch(/^(?!.*secrets).*statefulsets/);

  for (const command of ['scan --use-secrets', 'status sts/arc', 'status sts/arc --token-secret=named']) {
    const { stderr, code } = await user.until(`kubectl raft ${command}`, 'Healthy.');
    expect([code, stderr]).toEqual([
      0,
      expect.stringMatching(/StatefulSet guest .* is skipped[^]*using the token in key \S+ of Secret/),
    ]);
  }
  expect((await user.run('kubectl raft init sts/arc --token-secret=named')).stdout).not.toContain('guest');
  // Naming the StatefulSet does not name the credential.
  const both = await user.run('kubectl raft status sts/arc sts/guest');
  expect(both.stdout).toContain('guest-0: Not queried: the pod does not reference key bootstrap-token of Secret own.');
  expect(await user.run('kubectl raft init sts/arc sts/guest')).toMatchObject({ code: 2, stdout: '' });
  expect(user.sentTo('arc-0')).toContain(token);
  expectSafe(user.sentTo('guest')).not.toContain(token);
  await user.run('kubectl raft status sts/arc sts/guest --token-secret=named:admin');
  expect(user.sentTo('guest')).toContain(token);

  const pasted = await user.run(`kubectl raft status sts/arc --token-secret=${token}`);
  expect(pasted).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('The Secret of --token-secret does not exist'),
  });
  const denied = await user.run('kubectl raft status sts/arc', await user.without('secrets'));
  expect(denied.stdout).toContain(`Missing permission: get secrets own in namespace ${namespace}.`);
}

/** Flags, kubeconfigs, permissions and terminals. */
export async function likeKubectl(user: User): Promise<void> {
  const { namespace, site } = user;
  const { run } = site.bed;
  const hostile = 'evil\x1B]0;owned\x07\u202E\nkind: Secret';
  await user.apply([
    ...arcCluster({ namespace, name: 'on', replicas: 1 }),
    ...arcCluster({ namespace, name: 'evil', replicas: 1, flags: [`--node-id=${hostile}`, '--bootstrap'] }),
  ]);
  await Promise.all([user.ready('on', 1), user.ready('evil', 1)]);
  await user.until('kubectl raft status sts/on', 'Healthy.');

  // `run` fails on any control character.
  const pod = { apiVersion: 'v1', kind: 'Pod', namespace, name: 'on-0' };
  await site.bed.kube.patch(pod, { status: { reason: hostile } }, 'merge', 'status');
  expect((await user.run('kubectl raft status sts/on')).stdout).toContain(String.raw`evil\x1b]0;owned\x07`);
  for (const command of ['scan -o json', 'scan -o yaml']) await user.run(`kubectl raft ${command}`);
  const init = await user.run('kubectl raft init sts/evil');
  expect([init.code, parse(init.stdout)]).toMatchObject([
    2,
    { kind: 'RaftCluster', spec: { members: [{ statefulSet: 'evil' }] } },
  ]);
  // In YAML 1.1, which kubectl reads, `on` is a boolean.
  await user.initAndApply('sts/on', 'on');

  const config = parse(readFileSync(user.env['KUBECONFIG'] ?? '', 'utf8')) as { users: [{ user: { token: string } }] };
  const credential = {
    apiVersion: 'client.authentication.k8s.io/v1',
    kind: 'ExecCredential',
    status: config.users[0].user,
  };
  const calls = run.file(`${namespace}-calls`, '');
  const command = run.file(
    `${namespace}-login`,
    `#!/bin/sh\necho call >>${calls}\necho '${JSON.stringify(credential)}'\n`,
  );
  chmodSync(command, 0o700);
  const exec = { apiVersion: credential.apiVersion, command, interactiveMode: 'Never' };
  const extra = run.file(
    `${namespace}-extra`,
    stringify({
      users: [{ name: 'exec', user: { exec } }],
      contexts: [{ name: 'exec', context: { cluster: 'testbed', user: 'exec', namespace: 'default' } }],
      'current-context': 'exec',
    }),
  );
  const merged = { KUBECONFIG: `${run.path}/missing:${user.env['KUBECONFIG']}:${extra}` };
  expect((await user.run('kubectl raft status sts/on', merged)).code).toBe(0);
  expect(readFileSync(calls, 'utf8')).toBe('');
  expect((await user.run(`kubectl raft --context exec status sts on -n=${namespace} -ojson`, merged)).code).toBe(0);
  expect(readFileSync(calls, 'utf8')).toBe('call\n');
  const byFlag = `kubectl raft status sts/on --kubeconfig ${user.env['KUBECONFIG']}`;
  expect((await user.run(byFlag, { KUBECONFIG: extra })).code).toBe(0);
  const healthy = new RegExp(`^${namespace} +on +Arc +1 +1 +0 +0 +Healthy`, 'm');
  await user.until('kubectl raft scan -A -n default', healthy, user.asAdmin);

  const failures = [
    ['status sts/on', await user.without('portForward'), `get and create pods/portforward in namespace ${namespace}`],
    ['status sts/on', await user.without('pods'), `Missing permission: list pods in namespace ${namespace}.`],
    ['scan -A', {}, 'Missing permission: list statefulsets.apps in all namespaces.'],
    ['status sts/of', {}, 'StatefulSet of does not exist'],
    ['status evil', {}, `run:\n    kubectl raft status sts/evil -n ${namespace}\n`],
    ['scan --context=prod', {}, 'no context "prod"'],
  ] as const;
  for (const [args, env, message] of failures)
    expect(await user.run(`kubectl raft ${args}`, env)).toEqual({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    });
}

function withVariables(manifests: readonly Manifest[], ...variables: readonly object[]): readonly Manifest[] {
  const [, set] = manifests as unknown as [
    Manifest,
    { spec: { template: { spec: { containers: [{ env: object[] }] } } } },
  ];
  set.spec.template.spec.containers[0].env.push(...variables);
  return manifests;
}
