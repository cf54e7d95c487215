import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step, stoppingStep } from '../../../api/advice/step.ts';
import { detail, sentences, text } from '../../../api/advice/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { guardedAmong } from '../../assess/deletion-guard.ts';
import { isExpectedBack } from '../../assess/member-liveness.ts';
import { rejoiningOf, templateSymptom, unknownStartup } from '../../assess/rejoining.ts';
import { isCrashLooping } from '../../model/observation.ts';
import type { Context } from '../../state/context.ts';
import { differencesIfShort } from '../../state/copy-history.ts';
import type { Target } from '../../state/target.ts';
import { crashLogAdvice, sidecarAdvice } from './not-running.ts';
import { shortCopyAdvice } from './short-copy.ts';
import { stopVerdict } from './stop-verdict.ts';
import { promotionAdvice, rejoinAdvice } from './rejoin.ts';
import { catchUpAdvice, damagedData, otherCauseAdvice, repairAdvice, replaceStep, revertAdvice } from './repair.ts';
import { templateAdvice, waitingScriptAdvice } from './start-script.ts';

/** What a user can do for a member that is kept but is not a live voter. */
export function memberAdvice(
  { target, suffrage, refusal, live }: Assessment,
  cluster: ClusterAssessment,
): Message | undefined {
  const { context } = cluster;
  const { id, podOrdinal } = target;
  const pod = String(target.pod);
  if (refusal.verdict !== 'Keep') return undefined;
  if (refusal.reason === 'MayHaveLostDisk' && otherCauseAdvice(pod, context) === undefined)
    return lostDiskAdvice(target, cluster);
  const leftOver = live ? undefined : leftOverAdvice(target, context);
  if (leftOver !== undefined || !podOrdinal || !isExpectedBack(target, context)) return leftOver;
  const differences = differencesIfShort(id, context);
  if (differences) return shortCopyAdvice(id, differences, context);
  if (live) {
    const own = suffrage === 'Voter' ? catchUpAdvice(id, pod, context) : promotionAdvice(id, podOrdinal, context);
    return own ?? sidecarAdvice(pod, context);
  }
  const neverRan = context.raft.configuration.some((member) => member.id === id && member.neverRan === true);
  const isCrashing = isCrashLooping(pod, context.facts);
  if (!neverRan && suffrage === 'Voter')
    return context.state.leader && (repairAdvice(pod, context) ?? waitingScriptAdvice(podOrdinal, context));
  const other = otherCauseAdvice(pod, context);
  if (other !== undefined) return other;
  if (!neverRan) return isCrashing ? crashingLearnerAdvice(pod, context) : undefined;
  const rejoining = rejoiningOf(podOrdinal, context);
  if (rejoining?.cause !== 'Unverified') return rejoining && rejoinAdvice(rejoining, cluster);
  if (!isCrashing) return waitingScriptAdvice(podOrdinal, context);
  // A script that added the member and then failed may be unable to continue.
  const isScripted = rejoining.set.startup?.kind === 'addsItself';
  const replace = isScripted && replaceStep(pod, { condition: 'If its log shows that it cannot join' }, context);
  return sentences(replace, rejoinAdvice(rejoining, cluster));
}

function crashingLearnerAdvice(pod: string, context: Context): Message {
  const log = crashLogAdvice(pod, { lead: 'Check its log:' }, context);
  return text`Pod ${pod} has restarted repeatedly. ${log}`;
}

const runbook = 'docs/runbooks/lost-disk.md';

/** A crash loop does not show its cause, so the user must check the log before removing the member. */
function lostDiskAdvice({ id, pod: name, podOrdinal }: Target, cluster: ClusterAssessment): Message {
  const { context } = cluster;
  const { facts, settings, traits } = context;
  const pod = String(name);
  const about = { namespace: settings.namespace, pods: [pod] };
  const check = sentences(
    // The plugin shows the log instead.
    detail(`Pod ${pod} is crash-looping and may have lost its volume.`),
    revertAdvice({ pod }, context),
    replaceStep(pod, { condition: damagedData }, context),
    crashLogAdvice(pod, { lead: 'Check', tail: ` (${runbook}).` }, context),
  );
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  // Only its listed member keeps an empty pod from starting a second cluster.
  const problem =
    podOrdinal && typeof set === 'object' && set.startup?.kind === 'bootstraps'
      ? templateSymptom(set, podOrdinal.ordinal, context)
      : undefined;
  if (problem) return sentences(check, 'Do not remove its member yet.', templateAdvice(problem));
  const verdict = traits.client === 'etcdctl' && stopVerdict(about, cluster);
  if (!verdict) return check;
  const removal = stoppingStep(
    { kind: 'RemoveEtcdMemberAndDeletePod', ...about, member: id, overrides: guardedAmong(about, context) },
    {
      condition: 'If the volume is lost',
      lead: 'do not wait: run',
      tail: '. Never delete a volume that may hold the only good copy.',
    },
    verdict,
  );
  return sentences(check, typeof set === 'object' && unknownStartup(set, context), removal);
}

/**
 * Advice for a member whose pod runs as another member of the same name: etcd admits one if the peer URLs differ. Equal
 * names are no evidence, because pods of two Kubernetes clusters may share a store.
 */
function leftOverAdvice({ id, name }: Target, { raft, state, traits }: Context): Message | undefined {
  const { configuration, live } = raft;
  const isReplaced = configuration.some((other) => other.id !== id && other.name === name && live.has(other.id));
  if (traits.client !== 'etcdctl' || !state.committed || !isReplaced) return undefined;
  const removal = step(
    { kind: 'RemoveEtcdMember', member: id },
    { condition: 'Unless it runs elsewhere', lead: 'this member is left over from a lost volume. Remove it with' },
  );
  return text`${diagnosed('LeftOverMember')}${removal}`;
}
