import type { DeleteFault, ViewFault } from '../faults.ts';

/** What can become of a removal, by the member that is asked or by something in between. */
export const deleteFaults = [
  'ok',
  'error-after-success',
  'hang',
  'hang-after-success',
  'reset-after-success',
  'not-admin',
  'slow',
  'slow-before',
  'truncated',
  'not-json',
  'bad-gateway',
  'bad-gateway-after-success',
  'unavailable',
  'step-down',
  'step-down-after',
] as const satisfies readonly DeleteFault[];

/** The node's own responses are true: only something in between can spoil them. */
export const viewFaults = [
  'ok',
  'truncated',
  'not-json',
  'bad-gateway',
  'unavailable',
  'slow',
  'hang',
  'huge',
] as const satisfies readonly ViewFault[];
