import { dataLossAdvice, lockoutAdvice, quorumLostAdvice } from '../../assess/advice.ts';
import type { Reason } from '../../../api/reasons.ts';
import type { Context } from '../../state/context.ts';
import type { Findings } from './findings.ts';
import { notLive } from '../../assess/not-live.ts';
import { isFlying } from '../../state/record-life.ts';
import { outlookOf } from '../../assess/member-assessment.ts';
import { speakerOf } from '../../model/names.ts';
import { labelOf } from '../../../api/label.ts';
import type { Finding } from '../../model/finding.ts';
import type { Assessment } from '../../assess/assessment.ts';

/** A leader, and live voters ≥ q(n). */
export function quorumHealth({ context, assessments }: Findings): Finding {
  const { judgement, state } = context;
  if (state.leader) {
    const { liveVoters, voters, quorum } = judgement;
    const counts = `${liveVoters.length} of ${voters.length} voters are live (quorum: ${quorum})`;
    return {
      status: 'True',
      reason: 'Healthy',
      message: `${counts}. ${speakerOf(state.leader.view)} is the leader.${notLive(assessments, context)}`,
    };
  }
  const { reason, message } = state.problem;
  return { status: state.quorumHealthy, reason, message: `${message}${adviceOn(reason, context)}` };
}

/** What a person can do that the problem itself does not say. */
function adviceOn(reason: Reason, { facts, settings, judgement }: Context): string {
  if (reason === 'QuorumLost') return ` ${quorumLostAdvice(facts, settings, judgement)}`;
  if (reason === 'AdminUnauthorized' || reason === 'AdminForbidden') return ` ${lockoutAdvice(facts, settings)}`;
  const loss = judgement.claims.highest ? undefined : dataLossAdvice(facts, settings, judgement);
  return loss === undefined ? '' : ` ${loss}`;
}

/** Why a wanted pod that is no member will not become one without somebody's help, or has yet to. */
const strayReasons: ReadonlySet<string> = new Set(['Joining', 'OtherId', 'OldData', 'CrashLooping']);

/** No member is gone for good, and every in-range pod that says it is clustered is a member. */
export function membersSync({ context, assessments, absentees }: Findings): Finding {
  const { state, life } = context;
  if (!state.leader) return { status: 'Unknown', ...state.problem };
  const isPlanned = life.kind === 'inFlight' && life.record.planned === true;
  const flying = assessments.filter(({ target }) => isFlying(target.id, life) && !isPlanned);
  const dead = assessments.filter((assessment) => assessment.goneForGood || flying.includes(assessment));
  if (dead.length > 0) {
    const reason = flying.length > 0 ? 'RemovingVoter' : 'DeadVoterPending';
    const names = dead.map(({ target }) => labelOf(target)).join(', ');
    return { status: 'False', reason, message: `Dead members not yet removed: ${names}. ${nextStep(dead)}` };
  }
  const strays = absentees.filter(({ inRange, why }) => inRange && strayReasons.has(why));
  const causes = [...Map.groupBy(strays, ({ message }) => message)].map(
    ([message, alike]) => `${alike.map(({ pod }) => pod).join(', ')}: ${message}`,
  );
  return causes.length > 0
    ? {
        status: 'False',
        reason: 'MemberMissing',
        message: causes.join(' '),
      }
    : { status: 'True', reason: 'InSync', message: 'There are no dead members, and every clustered pod is a member.' };
}

/** Of whom more is going on than of the others. */
const progress: readonly string[] = ['Waiting', 'Removing'];

/** What becomes of those that are to go: of the one that is furthest. */
function nextStep(dead: readonly Assessment[]): string {
  const steps = dead
    .toSorted((a, b) => progress.indexOf(b.refusal.verdict) - progress.indexOf(a.refusal.verdict))
    .map((each) => (dead.length > 1 ? `${labelOf(each.target)}: ${outlookOf(each)}` : outlookOf(each)));
  return steps.slice(0, 1).join('');
}

/** Every set whose highest in-range ordinal exists and is not protected may lose one pod. */
export function scaleDownSafety({ context: { state, judgement }, setRows }: Findings): Finding {
  if (!state.leader) return { status: 'Unknown', ...state.problem };
  const tight = setRows.filter(({ row, mayShrink }) => mayShrink && row.minSafeReplicas >= row.replicas);
  const { voters, liveVoters, quorum } = judgement;
  const counts = `${liveVoters.length} of ${voters.length} voters are live (quorum: ${quorum})`;
  const finding: Finding =
    tight.length > 0
      ? {
          status: 'False',
          reason: 'NoMargin',
          message: `StatefulSet ${tight.map(({ row }) => row.name).join(', ')} cannot be scaled down safely. ${counts}.`,
        }
      : {
          status: 'True',
          reason: 'ScaleDownPossible',
          message: 'Every StatefulSet can be scaled down by one pod safely.',
        };
  const warnings = setRows.flatMap(({ row }) => row.scaleDownWarning ?? []);
  return { ...finding, message: [finding.message, ...warnings].join(' ') };
}
