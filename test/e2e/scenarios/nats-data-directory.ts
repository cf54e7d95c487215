import { bothGuards, guarded } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import type { EditSet } from '../harness/stores/edit-set.ts';
import { asNats, natsAdmin } from '../harness/stores/nats-store.ts';
import { ids } from '../harness/scene.ts';
import { adminOf } from '../restart/admin.ts';

export const natsOutsideItsPvc = guarded(
  'a server that was given no store_dir keeps its streams outside its PVC, and is not restarted',
  async (scene, guard) => {
    const nats = { accounts: 'none' } as const;
    const spec = { ...bothGuards, admin: natsAdmin(nats), removal: { mode: 'Observe' } };
    const healthy = await scene.healthy(3, spec, { nats, edit: withFlagsAlone });
    const store = asNats(healthy.store);
    const before = store.uidsOf(ids(3));
    const refusal = /\/tmp\/nats\s+is\s+not\s+on\s+a\s+PVC/;
    const admin = await adminOf(scene);
    await admin.expect('kubectl raft restart sts/arc --yes', 1, refusal);

    await guard.holds('arc-0');
    await store.restartAll();
    await healthy.raft.conditionIs('DisruptionGuarded', { message: refusal });
    expectSafe(store.uidsOf(['arc-0'])).toEqual(before.slice(0, 1));
  },
);

/** The test bed's pods share the host's /tmp, so an emptyDir stands in for the container's. */
const withFlagsAlone: EditSet = (server, spec) => {
  const routes = ids(3).map((pod) => `nats://${pod}.arc-headless:6222`);
  const cluster = ['--cluster_name=arc', '--cluster=nats://0.0.0.0:6222', `--routes=${routes.join()}`];
  server.args = ['-js', '-m=8222', '--name=$(POD_NAME)', '--pid=/var/run/nats/nats.pid', ...cluster];
  spec.template.spec.volumes?.push({ name: 'tmp', emptyDir: {} });
  server.volumeMounts.push({ name: 'tmp', mountPath: '/tmp' });
  server.env.push({ name: 'TMPDIR', value: '/tmp' });
};
