import { endToEnd } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';

/** The scenarios that depend on the Kubernetes version. */
export function onKubernetes(version: string): Step {
  const titles = ['^[1-7]: ', '^disruption guard: a fix ', '^disruption guard: the controller '];
  return endToEnd(`Kubernetes ${version}: scenarios 1 to 7, guarded rollouts`, 'e2e', {
    select: { titles, atLeast: 9 },
    env: { KUBERNETES: version, SCENARIOS: 'all' },
  });
}

/** What the API server accepts and what the guards refuse, without an operator. */
export function admission(version: string): Step {
  const step = endToEnd(
    `Kubernetes ${version}: manifests and guards`,
    '(manifests|guard|rollout-policy|deletion-guard)',
    { env: { KUBERNETES: version } },
  );
  return { ...step, isNeverRetried: true };
}

export function accidents(version: string): Step {
  return endToEnd(`Kubernetes ${version}: accidents`, 'sequences', { env: { KUBERNETES: version } });
}

/** The extended lane runs the same tests with Helm 4. */
export const onHelm3: Step = endToEnd(
  'Helm 3: chart rendering and release lifecycle',
  '(chart|chart-values|installation)',
  { env: { HELM: '3' } },
);
