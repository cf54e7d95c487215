import { endToEnd } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';

/** Runs the tests that depend on the Kubernetes version. */
export function onKubernetes(version: string): Step {
  const titles = [
    '^the API server ',
    '^the scale-down guard ',
    '^[1-7]: ',
    '^disruption guard: a fix ',
    '^disruption guard: the controller ',
  ];
  return endToEnd(
    `Kubernetes ${version}: manifests, scale-down guard, scenarios 1 to 7, a guarded rollout`,
    '(manifests|guard|e2e)',
    { select: { titles, atLeast: 109 }, env: { KUBERNETES: version, SCENARIOS: 'all' } },
  );
}

/** The extended lane runs four of the accidents. */
export const accidents: readonly Step[] = ['oldest', 'newest'].map((version) =>
  endToEnd(`Kubernetes, ${version}: deletion guard and accidents`, '(deletion-guard|sequences)', {
    env: { KUBERNETES: version },
  }),
);

/** The extended lane runs the same tests with Helm 4. */
export const onHelm3: Step = endToEnd(
  'Helm 3: chart rendering and release lifecycle',
  '(chart|chart-values|installation)',
  { env: { HELM: '3' } },
);
