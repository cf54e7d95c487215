import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

/** The names that its chart uses. */
const secret = 'arc-internal';
const user = { username: '_system_rqlite', password: 'correct horse/battery+staple' };

/** Unlike with etcd, a removed member becomes a voter again as soon as its pod restarts on its old data. */
export const rqliteRejoins = scenario(
  'a removed member’s pod restarts and rejoins, with password authentication',
  async (scene) => {
    const { kube } = scene.suite.bed;
    const secretOf = (name: string, stringData: Readonly<Record<string, string>>) => ({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name, namespace: scene.namespace },
      stringData,
    });
    const users = [
      { ...user, perms: ['all'] },
      { username: '*', perms: ['ready'] },
    ];
    const pair = Buffer.from(`${user.username}:${user.password}`).toString('base64');
    scene.keepSecret(user.password, pair);
    await kube.apply([
      secretOf('arc', { 'users.json': JSON.stringify(users) }),
      secretOf(secret, { rqlitePassword: 'not yet' }),
    ]);
    const operator = scene.operator();
    const store = await scene.store(4, {
      // The version that its chart installs.
      emulated: { flags: ['--rqlite-release=v9.1.3'], usersSecret: 'arc', access: { authorization: `Basic ${pair}` } },
    });
    await operator;
    const raft = await scene.raftCluster({ admin: { passwordSecretRef: { name: secret, key: 'rqlitePassword' } } });
    await raft.conditionIs('QuorumHealthy', {
      status: 'Unknown',
      reason: 'AdminUnauthorized',
      message: /Check that the user has the password in the Secret/,
    });
    await kube.apply([secretOf(secret, { rqlitePassword: user.password })]);
    await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);

    store.ungraceful();
    await store.scaleTo(3);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    await store.scaleTo(4);
    await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
    raft.expectRemovals(['arc-3 Removed']);
  },
);
