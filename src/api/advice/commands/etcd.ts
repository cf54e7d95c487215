import { sh } from '../../shell.ts';
import { local, stored } from './builder.ts';
import { named } from './names.ts';

/** Steps that a user takes with etcd's own client. */
export const etcdCommands = {
  RemoveEtcdMember: stored('MayLoseQuorum', named('member'), ({ member }) => sh`etcdctl member remove ${member}`),
  // A learner does not count towards quorum while its pod is still starting.
  AddEtcdLearner: stored(
    'Changes',
    named('member', 'values'),
    ({ member, values: peerUrls }) => sh`etcdctl member add ${member} --learner --peer-urls=${peerUrls.join(',')}`,
  ),
  PromoteEtcdLearner: stored('Changes', named('member'), ({ member }) => sh`etcdctl member promote ${member}`),
  UpdateEtcdMember: local<{ readonly member: string; readonly peerUrl: string }>(
    'Changes',
    ({ member, peerUrl }) => sh`etcdctl member update ${member} --peer-urls=${peerUrl}`,
  ),
  DisarmEtcdAlarms: stored('Changes', named('namespace'), () => 'etcdctl alarm disarm'),
} as const;
