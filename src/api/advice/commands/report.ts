import { local } from './builder.ts';

/** Steps that only the plugin's report on a store offers. No status holds them. */
export const reportCommands = {
  ShowLogTail: local<{ readonly namespace: string; readonly pod: string }>(
    'Reads',
    ({ namespace, pod }, { kubectl }) => kubectl`logs -n ${namespace} ${pod} --tail=50`,
  ),
} as const;
