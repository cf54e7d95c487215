import type { Defect } from '../defect.ts';
import { defect } from './disruptions.ts';

const waker = 'src/controller/execute/controller-waker.ts';

/** What must happen when a hold ends, and what must not end it. */
export const lettingGoDefects: readonly Defect[] = [
  defect('wakes no controller', 'its backoff outlasts the hold by up to 17 minutes', '66a', {
    file: waker,
    find: 'const failures = isLeading() ?',
    replace: 'const failures = !isLeading() ?',
  }),
  defect('wakes no controller after a deletion', 'the policy holds nothing without a RaftCluster', '66d', {
    file: waker,
    find: 'if (!cluster) return {};',
    replace: "if (!cluster) return { heldPods: ['arc-0', 'arc-1'] };",
  }),
  defect('allows drains beside a failed template', 'the evicted pod gets that template too', '66g', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
    find: 'if (failed.length === 0) return pods.size;',
    replace: 'if (failed.length >= 0) return pods.size;',
  }),
];
