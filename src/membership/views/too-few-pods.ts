import { evidence, text } from '../../api/advice/text.ts';
import { counted } from '../../api/text.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { quorumOf } from './quorum.ts';
import type { RaftState } from './raft-state.ts';

/** The smallest cluster that survives a failure. */
const usualSize = 3;

/** Why a new cluster can never form: its pods expect more voters than the StatefulSets have replicas for. */
export function tooFewPods(facts: Facts, { statefulSets }: Settings, { newest }: RaftState): Explanation | undefined {
  const sets = statefulSets.map(({ set }) => facts.sets.get(set)).filter((set) => typeof set === 'object');
  const replicas = sets.reduce((sum, set) => sum + set.replicas, 0);
  const first = sets.find((set) => set.replicas > 0);
  for (const { pod, result } of newest.values()) {
    if (!first || result.kind !== 'failed' || replicas >= quorumOf(result.expectedVoters ?? 0)) continue;
    const missing = Math.max(Number(result.expectedVoters), usualSize) - replicas;
    const size = { statefulSet: first.name, replicas: first.replicas + missing };
    const state = text`The store is configured as a cluster, but has only ${counted(replicas, 'pod')}, so it cannot elect a leader.`;
    return text`${state} Pod ${pod} reports: ${evidence(`pod ${pod}`, result.message)}. ${symptom({ kind: 'TooFewPods', size })}`;
  }
  return undefined;
}
