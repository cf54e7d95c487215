import { etcdVersionOf } from '../../../testbed/build/etcd.ts';
import { selectedVersion } from './store-versions.ts';

/** The etcd version of this run, for tests that deploy etcd or call `etcdctl` themselves. */
export const etcdVersion = etcdVersionOf(selectedVersion('etcd'));
