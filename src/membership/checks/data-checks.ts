import { labelOf } from '../../api/label.ts';
import type { Context } from '../state/context.ts';
import { refuse } from './refusal.ts';
import type { Refusal } from './refusal.ts';
import type { Target } from '../state/target.ts';

/** The removal cannot destroy data: the store keeps none outside the Raft log, or its version is known to leave it alone. */
export function dataSafe(target: Target, context: Context): Refusal | undefined {
  const cause = dataRisk(context);
  if (cause === undefined) return undefined;
  const message = `Removing ${labelOf(target)} could destroy the data it holds: ${cause}. Scale back up and keep its PVC.`;
  return refuse('Blocked', 'DataAtRisk', message);
}

/** Why a removal could destroy data; undefined if it cannot. */
export function dataRisk({ traits, judgement }: Pick<Context, 'traits' | 'judgement'>): string | undefined {
  if (!traits.removalKeepsData) return undefined;
  const versions = new Set(judgement.views.map(({ view }) => view.version));
  const [version] = versions;
  if (version === undefined || versions.has(undefined)) return 'the version of the store is unknown';
  if (versions.size > 1) return 'the members run different versions of the store';
  if (traits.removalKeepsData(version)) return undefined;
  return `version ${version} reassigns the shards of a removed member without copying them`;
}
