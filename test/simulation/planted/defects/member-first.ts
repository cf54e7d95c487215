import type { Defect } from '../defect.ts';

const stepDown = 'src/membership/plan/step-down.ts';

/** A vote that goes before its pod: each is a history of what can come of it. */
export const memberFirstDefects: readonly Defect[] = [
  {
    name: 'member first: a removed member that lists itself again is not thought of',
    why: 'of two voters one is left, and the other one is listed again and never starts',
    edits: [
      {
        file: stepDown,
        find: "['knownToStayOut', knownToStayOut],",
        replace: '',
      },
    ],
    likely: '47h',
  },
  {
    name: 'member first: what came back is learnt the wrong way round',
    why: 'the next of two voters comes back, too',
    edits: [
      {
        file: 'src/membership/plan/step/record.ts',
        find: 'removedMembers: { revision, comeBack: true }',
        replace: 'removedMembers: { revision, comeBack: false }',
      },
    ],
    likely: '47g',
  },
  {
    name: 'member first: the others are not counted',
    why: 'a live vote goes while another voter hangs',
    edits: [
      {
        file: 'src/membership/plan/actions/remove-live-member.ts',
        find: 'if (margin && margin.live.size - 1 >= quorumOf(margin.voters.length - 1 + margin.joining) + margin.rolling)',
        replace: 'if (margin)',
      },
    ],
    likely: '47e',
  },
  {
    name: 'member first: a pod whose vote is gone is expected to join',
    why: 'minSafeReplicas, and with it the guard, refuses the operator’s own step',
    edits: [
      {
        file: 'src/membership/state/planned-removal.ts',
        find: 'planned && pod === name',
        replace: 'planned && pod === `${name}?`',
      },
    ],
    likely: '47h',
  },
  {
    name: 'member first: in every store',
    why: 'a member of Arc that is removed while it lives goes on compacting',
    edits: [{ file: stepDown, find: "['exitsWhenRemoved', exitsWhenRemoved],", replace: '' }],
    likely: '47',
  },
  {
    name: 'member first: the leader removes itself',
    why: 'the result cannot be verified',
    edits: [
      {
        file: stepDown,
        find: 'leader?.view.memberId === member.target.id',
        replace: 'leader?.view.memberId === `${member.target.id}?`',
      },
    ],
    likely: '47f',
  },
];
