/** The clients of the search lose no message, so nothing may ever report that the copies of a stream differ. */
import { messagesMissing } from '../../../src/api/replica-problems.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import type { Run } from './operations.ts';

/** The words of the holds, which need no lasting difference. */
const holds = /has messages that .* lacks?\b|lacks messages that/;

/** In every status so far. */
export function alarmsInStatus({ raft }: Run): readonly string[] {
  const statuses = raft.history.flatMap(({ object }) => object.status ?? []);
  const members = statuses.flatMap((status) => status.members ?? []);
  const findings = members.filter(({ replicaProblem }) => replicaProblem === messagesMissing);
  const held = [...members, ...statuses.flatMap(({ conditions = [] }) => conditions)].filter(({ message }) =>
    holds.test(message),
  );
  return [...new Set([...findings, ...held].map(({ message }) => `false alarm in the status: ${message}`))];
}

/** In one direct query, which compares the copies whenever it runs. */
export async function alarmsInPlugin({ admin }: Run): Promise<readonly string[]> {
  const { stdout, stderr } = await admin.run('kubectl raft status sts/arc -o json');
  if (stdout === '') return [`the plugin failed: ${stderr}`];
  const { findings } = JSON.parse(stdout) as ReportData;
  return findings
    .filter(({ cause }) => cause === messagesMissing)
    .map(({ message }) => `false alarm in the plugin: ${message}`);
}
