import { etcdVersionOf } from '../../testbed/build/etcd.ts';
import { selectedVersion } from './store-versions.ts';

/** The etcd of this run, for tests that deploy it or call `etcdctl` themselves. */
export const etcdVersion = etcdVersionOf(selectedVersion('etcd'));
