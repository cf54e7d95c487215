import type { Setup } from '../history.ts';
import { ArcStore } from './arc.ts';
import { EtcdStore } from './etcd.ts';
import { NatsStore } from './nats.ts';
import type { Site, Store } from './store.ts';

export function createStore(site: Site, store: Setup['store']): Store {
  if (store.name === 'etcd') return new EtcdStore(site, store);
  return store.name === 'nats' ? new NatsStore(site, store) : new ArcStore(site, store);
}
