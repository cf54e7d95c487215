import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { confirmHandover, risksOf } from '../bypass/handover.ts';
import type { HandoverFlags } from '../bypass/handover.ts';
import { requestBypass } from '../bypass/request.ts';
import { readRollouts, whyNoBypass } from '../bypass/rollouts.ts';
import type { Rollout } from '../bypass/rollouts.ts';
import { wakeController } from '../bypass/wake.ts';
import { changeEach } from '../change/raft-clusters.ts';
import type { Result, SelectedRaftCluster } from '../change/raft-clusters.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';

export interface BypassFlags extends HandoverFlags {
  /** Milliseconds. Zero means no limit. */
  readonly timeout?: number;
}

const defaultTimeout = 60_000;

/** Hands the held rolling updates of a RaftCluster to the StatefulSet controller. */
export async function bypassGuard(
  session: Session,
  clusters: readonly SelectedRaftCluster[],
  flags: BypassFlags,
): Promise<CommandOutcome> {
  return changeEach(session, clusters, async ({ key }) => bypass(session, key.name, flags));
}

async function bypass(session: Session, name: string, flags: BypassFlags): Promise<Result> {
  const state = await readRollouts(session, name);
  const { rollouts } = state;
  if (rollouts.length === 0) return whyNoBypass(state, session.namespace);
  const held = rollouts.filter(({ isBypassed }) => !isBypassed);
  const risks = risksOf(rollouts);
  // Every bypass is at the risk of quorum, so a script has to accept only what is worse or unknown.
  const needsYes = held.some(({ judgement }) => !judgement || judgement.bypassRisk !== undefined);
  if (flags.dryRun) {
    const plans = rollouts.map(
      ({ set }) => `Kubernetes would roll out revision ${set.revision} of StatefulSet ${set.name}.`,
    );
    const message = [...plans, ...risks, 'Dry run: nothing was changed.'].join(' ');
    return { verdict: needsYes ? 'findings' : 'healthy', message };
  }
  await confirmHandover(session, risks, { ...flags, needsYes });
  const timeout = flags.timeout === 0 ? Infinity : (flags.timeout ?? defaultTimeout);
  if (held.length > 0)
    await requestBypass(
      session,
      name,
      held.map(({ set }) => set),
      timeout,
    );
  const outcomes = await Promise.all(
    rollouts.map(async (rollout) => describeOutcome(rollout, await wakeController(session, rollout.set))),
  );
  return { verdict: 'healthy', message: sentences(...outcomes) };
}

function describeOutcome({ set: { name, namespace, revision } }: Rollout, hasContinued: boolean): Message {
  const done = `Revision ${revision} of StatefulSet ${name} bypasses the guard. Later revisions are guarded again.`;
  const set = { namespace, statefulSet: name };
  if (hasContinued)
    return sentences(done, step({ kind: 'FollowRollout', ...set }, { lead: 'To follow the rollout, run' }));
  return sentences(
    done,
    'Kubernetes has not replaced another pod yet: it may be waiting for a pod to become Ready, or the admission policy may ' +
      'be older than the operator.',
    step({ kind: 'DescribeStatefulSet', ...set }, { condition: 'If this lasts', lead: 'run' }),
  );
}
