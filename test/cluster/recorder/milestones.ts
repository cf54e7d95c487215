import type * as k8s from '../../../src/kube/models.ts';

/** Whether a pod has reached a state. */
export type Milestone = (status: k8s.PodStatus) => boolean;

export const ready: Milestone = ({ conditions = [] }) =>
  conditions.some(({ type, status }) => type === 'Ready' && status === 'True');

export const unready: Milestone = (status) => !ready(status);

export const ended: Milestone = ({ phase }) => phase === 'Failed' || phase === 'Succeeded';

export const unscheduled: Milestone = ({ conditions = [] }) =>
  conditions.some(({ type, status }) => type === 'PodScheduled' && status === 'False');

export function waits(name: string, reason: string): Milestone {
  return (status) => containerIn(status, name)?.state?.waiting?.reason === reason;
}

export function runs(name: string, restarts = 0): Milestone {
  return (status) => {
    const container = containerIn(status, name);
    return container?.state?.running !== undefined && (container.restartCount ?? 0) >= restarts;
  };
}

export function isReady(name: string): Milestone {
  return (status) => containerIn(status, name)?.ready === true;
}

/** The container is down after at least this many restarts. */
export function exited(name: string, restarts: number): Milestone {
  return (status) => {
    const container = containerIn(status, name);
    return container !== undefined && !container.state?.running && (container.restartCount ?? 0) >= restarts;
  };
}

export function all(...milestones: readonly Milestone[]): Milestone {
  return (status) => milestones.every((milestone) => milestone(status));
}

function containerIn(status: k8s.PodStatus, name: string): k8s.ContainerStatus | undefined {
  return [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].find((it) => it.name === name);
}
