import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { printable } from '../../api/text.ts';

/**
 * The status with every string made printable. Messages quote admission webhooks, pods and stores, and kubectl shows them
 * as they are. Member IDs never change, because drivers reject any that would.
 */
export function printableStatus(status: RaftClusterStatus): RaftClusterStatus {
  const text = JSON.stringify(status);
  // JSON escapes the C0 controls and lone surrogates.
  if (!/\\[bfnrtu]/.test(text) && printable(text) === text) return status;
  // oxlint-disable-next-line typescript/no-unsafe-return -- only the characters of strings change
  return JSON.parse(text, (_, value: unknown) => (typeof value === 'string' ? printable(value) : value));
}
