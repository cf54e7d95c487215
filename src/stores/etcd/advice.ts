import type { StoreTraits } from '../../membership/model/observation.ts';

/** The etcd commands and settings that status messages name. */
export const advice = {
  removeCommand: (id) => `etcdctl member remove ${id}`,
  joining: {
    joinSetting: '--initial-cluster-state=existing',
    peersSetting: '--initial-cluster',
    // A learner does not count towards quorum while its pod is still starting.
    add: (name, peerUrl) => `etcdctl member add ${name} --learner --peer-urls=${peerUrl}`,
    promote: (id) => `etcdctl member promote ${id}`,
  },
} satisfies Partial<StoreTraits>;
