import { asNats, natsAdmin, type NatsStore } from './nats-store.ts';
import { NatsUser } from '../users/nats-user.ts';
import type { SpecOptions } from '../raft-cluster.ts';
import type { Scenario } from '../scenario.ts';
import type { Healthy, Scene } from '../scene.ts';
import type { StoreOptions } from './store.ts';

export interface HealthyNats extends Healthy {
  readonly store: NatsStore;
  readonly user: NatsUser;
}

type Version = '2.10' | '2.11' | '2.12' | '2.14' | '2.15';

/** A scenario that runs on these versions of NATS only. */
export function onNats(version: Version | readonly Version[], title: string, run: Scenario['run']): Scenario {
  return { title, run, version };
}

/** `Scene.healthy`, with the `spec.admin` that matches the options. */
export async function healthyNats(
  scene: Scene,
  replicas: number,
  nats: StoreOptions['nats'] = {},
  spec: SpecOptions = {},
): Promise<HealthyNats> {
  const healthy = await scene.healthy(replicas, { ...spec, admin: { ...natsAdmin(nats), ...spec.admin } }, { nats });
  return { ...healthy, store: asNats(healthy.store), user: new NatsUser(scene, healthy.raft) };
}
