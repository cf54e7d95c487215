import type { KubeError } from '../../kube/kube-error.ts';

/** Why a request of the disruption guard failed. For a missing permission, also how to grant it. */
export function describeRefusal(what: string, chartValue: 'evictions' | 'rollouts', { message }: KubeError): string {
  if (!/cannot \w+ resource/.test(message)) return `The operator cannot ${what}: ${message.replace(/\.$/, '')}.`;
  return (
    `The operator lacks permission to ${what}: apply config/rbac-disruption, or set disruptionGuard.${chartValue} ` +
    'to true in the chart.'
  );
}
