import type { Context } from '../state/context.ts';

/**
 * The members that the status calls live, in every number and row alike: who follows the proven leader; while it is proven
 * that there is none, who answers; while neither is known, nobody.
 */
export function liveMembers({
  judgement: { live, views, configuration },
  state,
}: Pick<Context, 'judgement' | 'state'>): ReadonlySet<string> {
  if (state.leader) return live;
  if (state.quorumHealthy !== 'False') return new Set();
  const answering = new Set(views.map(({ view }) => view.memberId));
  return new Set(configuration.map(({ id }) => id).filter((id) => answering.has(id)));
}
