import { render } from '../../api/advice/message.ts';
import { clipped } from '../../api/limits.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import { explain } from '../diagnose/advice/explain.ts';
import type { Explanation } from '../model/explanation.ts';

export function renderSetRows(cluster: ClusterAssessment): NonNullable<RaftClusterStatus['statefulSets']> {
  const shown = (words: Explanation) => clipped(render(explain(words, cluster)));
  return cluster.setRows.map(({ row, minSafeCause, scaleDownWarning }) => ({
    ...row,
    ...(minSafeCause !== undefined && { minSafeCause: shown(minSafeCause) }),
    ...(scaleDownWarning !== undefined && { scaleDownWarning: shown(scaleDownWarning) }),
  }));
}
