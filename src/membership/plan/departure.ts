import { labelOf } from '../../api/label.ts';
import type { Target } from '../state/target.ts';
import { successionOf } from './hand-over.ts';
import { allLive, lastMember, obstacleToLowering } from './obstacles.ts';
import type { Change, Obstacle, Scene } from './obstacles.ts';
import { staysOut } from './removed-members.ts';
import { obstacleToVote, wasRefused } from './vote.ts';
import type { Assessment } from '../assess/assessment.ts';
import type { TransferLeadership } from '../model/action.ts';

/** What a step down begins with. */
export type Departure =
  /** The vote of the last pod, while it lives. */
  | { readonly kind: 'vote'; readonly vote: Target }
  /** Its leadership. */
  | { readonly kind: 'office'; readonly transfer: TransferLeadership }
  /** The pod: the set is lowered, and a vote that is left behind is removed as any other. */
  | { readonly kind: 'pod' }
  | { readonly kind: 'none'; readonly obstacle: Obstacle };

/**
 * A vote that goes before its pod costs no fault tolerance on the way, and of two voters it is the only way: where a live
 * member ends by its removal (`StoreTraits.endsWhenRemoved`). Wherever that cannot be, the pod goes first.
 */
export function departureOf(change: Change, scene: Scene): Departure {
  const { voters, leader } = scene.context.judgement;
  const member = lastMember(scene);
  if (!member) return byPod(obstacleToLowering(change, scene));
  const isOneOfTwo = member.suffrage === 'Voter' && voters.length === 2;
  const succession = leader?.view.memberId === member.target.id ? successionOf(leader, scene) : undefined;
  const why = whyPodFirst(member, isOneOfTwo, scene) ?? (typeof succession === 'string' ? succession : undefined);
  if (why !== undefined && isOneOfTwo) return byPod(allLive(change, scene) ?? noneToSpare(member, why));
  if (why !== undefined) return byPod(obstacleToLowering(change, scene));
  const obstacle = obstacleToVote(member, scene);
  if (obstacle) return { kind: 'none', obstacle };
  if (typeof succession !== 'object') return { kind: 'vote', vote: member.target };
  return 'message' in succession ? { kind: 'none', obstacle: succession } : { kind: 'office', transfer: succession };
}

function byPod(obstacle: Obstacle | undefined): Departure {
  return obstacle ? { kind: 'none', obstacle } : { kind: 'pod' };
}

/** Why the vote of a member cannot go before its pod, to complete "…, and"; `''` where that is the way of the store. */
function whyPodFirst(member: Assessment, isOneOfTwo: boolean, scene: Scene): string | undefined {
  const { context, record } = scene;
  const { target, live } = member;
  if (!context.traits.endsWhenRemoved || !live || target.pod === undefined) return '';
  const stays = staysOut(target.pod, record, context);
  if (stays === false)
    return `a removed member is added again here when its pod starts; once that is not so any more, set ${field} to true.`;
  if (stays === undefined && isOneOfTwo)
    return `can go only where a removed member stays out, which is not known here; if no start script adds it again, set ${field} to true.`;
  return wasRefused(member, context);
}

const field = 'spec.scaling.removedMembersStayOut';

function noneToSpare({ target }: Assessment, why: string): Obstacle {
  const who = labelOf(target);
  const message =
    why === ''
      ? `Of two voters none can be spared: once the pod of ${who} stops, the other has no quorum to take its vote.`
      : `${who} is one of two voters, and ${why}`;
  return { message, isLasting: true };
}
