import { expect, test } from '@jest/globals';

import type { OtherCommand } from '../../../src/api/advice/command.ts';
import { render } from '../../../src/api/advice/message.ts';
import { step } from '../../../src/api/advice/step.ts';
import { sentences } from '../../../src/api/advice/text.ts';
import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { clusterFlags } from '../../../src/cli/io/repeated-flags.ts';
import { run } from '../../../src/cli/program.ts';
import { operationOf } from '../../../src/cli/diagnosis/operation.ts';
import { createClock } from '../../../src/ports/clock.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import { screen } from '../report/screen.ts';

test('the connection flags are repeated, but no credential', () =>
  expect(
    clusterFlags({
      context: 'a b',
      server: 'u:canary@k:6443',
      token: 'canary',
      password: 'canary',
      proxyUrl: 'socks5://u:canary@p',
      insecureSkipTlsVerify: true,
      as: 'me@example.com',
      asGroup: ['x', 'y'],
      asUserExtra: { k: ['a', 'b'] },
    }),
  ).toEqual([
    '--context=a b',
    '--server=k:6443',
    '--insecure-skip-tls-verify=true',
    '--proxy-url=socks5://p',
    '--as=me@example.com',
    '--as-group=x',
    '--as-group=y',
    '--as-user-extra=k=a',
    '--as-user-extra=k=b',
  ]));

test.each<readonly [OtherCommand, string]>([
  [{ kind: 'ListPvcs', namespace: 'db' }, "kubectl --kubeconfig=k '--context=a $&' get pvc -n db"],
  [{ kind: 'ListReasons' }, "kubectl raft --kubeconfig=k '--context=a $&' explain"],
  [{ kind: 'ListKubeconfigEntries', entry: 'context' }, 'kubectl --kubeconfig=k config get-contexts'],
])('%j has the flags in text and in data', (command, line) => {
  const { terminal, written } = screen();
  const message = sentences(step(command, { lead: 'Run' }));
  terminal.repeatInCommands(['--kubeconfig=k', '--context=a $&']);
  terminal.error(message);
  terminal.printData({ message }, 'json');
  expect(written.err).toBe(`error: Run:\n    ${line}\n`);
  expect(JSON.parse(written.out)).toEqual({ message: `Run \`${line}\`.` });
});

test('a run repeats its flags', async () => {
  const { terminal, written } = screen();
  await run(['explain', 'x', '--context', 'prod', '--token', 'canary'], { terminal, clock: createClock(), env: {} });
  expect(written.err).toContain('kubectl raft --context=prod explain');
  expect(written.err).not.toContain('canary');
});

test('text that is no step gets no flags', () => {
  const { terminal, written } = screen();
  terminal.repeatInCommands(['--context=prod']);
  terminal.error('kubectl get pods');
  terminal.printData({ note: 'kubectl get pods' }, 'yaml');
  expect(written).toEqual({ err: 'error: kubectl get pods\n', out: 'note: kubectl get pods\n' });
});

test('the suggested restart has the store flags of the command line', async () => {
  const secret = { metadata: metadataOf('root'), data: { pass: btoa('canary') } };
  const objects = { secrets: [secret] };
  const { session, written } = await fakeCluster({ containers: [etcdContainer], pods: [etcd, etcd], objects });
  const flags = { passwordSecret: { flag: '--password-secret', name: 'root', key: 'pass' }, port: 2400 };
  await status({ ...session, isWide: true }, { kind: 'StatefulSet', names: ['db'] }, flags);
  expect(written.out).toContain(
    'kubectl raft restart sts/db --port=2400 --password-secret=root:pass -n demo --outdated\n',
  );
});

const vault = (admin: object) => ({
  store: { type: 'Vault' },
  members: [{ statefulSet: 'db' }],
  admin: { scheme: 'HTTPS', caSecretRef: { name: 'tls' }, ...admin },
});

test('the suggested restart has the token and the CA of the RaftCluster', async () => {
  const raftclusters = [
    { metadata: metadataOf('db'), spec: vault({ tokenSecretRef: { name: 'operator', key: 't' } }) },
  ];
  const { session, written } = await fakeCluster({ containers: [], pods: [etcd, etcd], objects: { raftclusters } });
  await status({ ...session, isWide: true }, { kind: 'RaftCluster', names: ['db'] }, {});
  expect(written.out).toContain(
    'kubectl raft restart sts/db --store=Vault --scheme=HTTPS --ca-secret=tls:ca.crt --token-secret=operator:t -n demo --outdated\n',
  );
});

test('a restart that the operator suggests names every StatefulSet, and requires a token after a Kubernetes login', () => {
  const spec = raftClusterSpec.parse({
    ...vault({ kubernetesAuth: { role: 'operator', serviceAccountRef: { name: 'login' } } }),
    members: [{ statefulSet: 'a' }, { statefulSet: 'b' }],
  });
  const conditions = [{ type: 'DisruptionGuarded', status: 'False', reason: 'Other', message: '-' }];
  const steps = [{ kind: 'RestartOutdated', risk: 'Changes', statefulSet: 'b', lead: 'Run' }];
  const findings = [{ source: 'DisruptionGuard', cause: 'Other', state: [], steps }];
  const { disruptionGuard } = operationOf({
    namespace: 'demo',
    name: 'db',
    spec,
    status: { conditions, findings } as never,
  });
  expect(render(disruptionGuard.problem ?? '')).toBe(
    'Run `kubectl raft restart sts/b sts/a --store=Vault --scheme=HTTPS --ca-secret=tls:ca.crt --token-secret=NAME -n demo --outdated`.',
  );
});
