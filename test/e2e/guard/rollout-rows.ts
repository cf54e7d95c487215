import type { Row } from './row.ts';
import { mergePatch, replace, serverSideApply } from './ways.ts';

const rolling = (rollingUpdate: object) => ({ type: 'RollingUpdate', rollingUpdate });
const withTemplate = (replicas: number) => mergePatch({ replicas, template: true });

/** One update scales down and starts a rollout. */
export const rollouts: readonly Row[] = [
  {
    what: '5 to 3 with a template',
    asks: withTemplate(3),
    answer: 'refused',
    says: 'starts a rollout, which stops 1 of the remaining pods at a time. Change only the replicas first, with `kubectl scale statefulset/arc -n guarded --replicas=3`',
  },
  { what: 'Warn: 5 to 3 with a template', given: { mode: 'Warn' }, asks: withTemplate(3), answer: 'warned' },
  { what: '5 to 4 with a template', asks: withTemplate(4), answer: 'allowed' },
  { what: '5 to 2 with a template', asks: withTemplate(2), answer: 'refused', says: 'is now 3, without the rollout' },
  { what: '5 to 6 with a template', given: { floor: 5 }, asks: withTemplate(6), answer: 'allowed' },
  { what: 'a template without a status', given: { status: 'none' }, asks: withTemplate(5), answer: 'allowed' },
  { what: 'kubectl replace with 3 and the same template', asks: replace(3), answer: 'allowed' },
  { what: 'server-side apply of 3 and the same template', asks: serverSideApply(3), answer: 'allowed' },
  {
    what: '5 to 4 with a template while the voter below is down',
    given: { down: [3] },
    asks: withTemplate(4),
    answer: 'refused',
  },
  {
    what: '5 to 3 with a template, both voters down',
    given: { down: [3, 4] },
    asks: withTemplate(3),
    answer: 'refused',
  },
  {
    what: '5 to 3 with a template, both members removed by a hook',
    given: { live: 3, voters: 3 },
    asks: withTemplate(3),
    answer: 'allowed',
  },
  {
    what: '5 to 4 with a template, members unknown',
    given: { status: 'no members' },
    asks: withTemplate(4),
    answer: 'refused',
  },
  {
    what: 'a template for a StatefulSet whose minSafeReplicas is 0',
    given: { floor: 0 },
    asks: withTemplate(1),
    answer: 'allowed',
  },
  {
    what: 'raising ordinals.start by 2 with a template',
    asks: mergePatch({ start: 2, template: true }),
    answer: 'refused',
    says: 'Change only ordinals.start and the replicas first.',
  },
  ...[
    { to: 3, updateStrategy: { type: 'OnDelete' }, answer: 'allowed' as const },
    { to: 3, updateStrategy: rolling({ partition: 3 }), answer: 'allowed' as const },
    { to: 3, updateStrategy: rolling({ partition: 2 }), answer: 'refused' as const },
    { to: 4, updateStrategy: rolling({ maxUnavailable: 2 }), answer: 'refused' as const },
    { to: 4, updateStrategy: rolling({ maxUnavailable: '50%' }), answer: 'refused' as const },
    { to: 4, updateStrategy: rolling({ maxUnavailable: '49%' }), answer: 'allowed' as const },
    { to: 3, updateStrategy: rolling({ maxUnavailable: '1%' }), answer: 'refused' as const },
  ].map(({ to, updateStrategy, answer }) => ({
    what: `5 to ${to} with a template and ${JSON.stringify(updateStrategy)}`,
    given: { updateStrategy },
    asks: withTemplate(to),
    answer,
  })),
  {
    what: '5 to 3 with a lower partition',
    given: { updateStrategy: rolling({ partition: 5 }) },
    asks: mergePatch({ replicas: 3, updateStrategy: rolling({ partition: 0 }) }),
    answer: 'refused',
  },
];
