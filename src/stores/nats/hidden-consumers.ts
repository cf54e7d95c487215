/** A server reports only its own consumers. The meta leader names them all, but only to a client of their account. */
import type { ReplicaGroup } from '../../membership/model/evidence.ts';
import type { AdminNode } from '../common/driver.ts';
import { subjects, withConnection } from './client.ts';
import { readAccount, readNames } from './listing.ts';
import type { Login } from './listing.ts';
import { displayName, groupName } from './names.ts';
import type { ServerReport } from './report.ts';

/** Consumer names, by the name of their stream's group. */
type Consumers = ReadonlyMap<string, readonly string[]>;

/** Each stream costs a request, and a read that takes too long permits nothing. */
const maxStreams = 1000;
const batchSize = 50;

/** Adds `hiddenConsumers` to each group that has a member without a report, if its consumers can be listed. Never throws. */
export async function withHiddenConsumers(
  groups: readonly ReplicaGroup[],
  leader: AdminNode,
  reports: readonly ServerReport[],
  readAgain: () => Promise<readonly ServerReport[]>,
): Promise<readonly ReplicaGroup[]> {
  const reporters = new Set(reports.map(({ meta }) => meta.id));
  const partial = groups.filter(({ members }) => members.some((id) => !reporters.has(id))).map(({ name }) => name);
  if (partial.length > maxStreams) return groups;
  const first = await findUnreported(new Set(partial), leader, reports);
  // A consumer that was created after the reports only seems hidden.
  const suspects = new Set(first.keys().filter((name) => first.get(name)?.length !== 0));
  const second = suspects.size > 0 ? await findUnreported(suspects, leader, await readAgain()) : first;
  return groups.map((group) => {
    const hidden = first.get(group.name)?.filter((name) => second.get(group.name)?.includes(name) !== false);
    return hidden ? { ...group, hiddenConsumers: hidden.map((name) => displayName(name)) } : group;
  });
}

interface Reported {
  readonly account: string;
  readonly stream: string;
  readonly consumers: readonly string[];
}

/** Leaves out the groups that no user may list. */
async function findUnreported(
  names: ReadonlySet<string>,
  node: AdminNode,
  reports: readonly ServerReport[],
): Promise<Consumers> {
  const streams = reportedStreams(names, reports);
  const found = new Map<string, readonly string[]>();
  const visited = new Set<string>();
  // A server that requires authentication logs an error for each anonymous attempt, so that comes last.
  for (const user of [...(node.messaging?.accountUsers ?? []), undefined]) {
    if (streams.every(({ account }) => visited.has(account))) break;
    const entries = await withConnection(node, user, async (connection) => {
      const account = await readAccount(connection);
      visited.add(account);
      const own = streams.filter((each) => each.account === account);
      return listUnreported({ node, connection, user }, own);
    }).catch(() => []);
    for (const [name, consumers] of entries) found.set(name, consumers);
  }
  return found;
}

async function listUnreported(login: Login, streams: readonly Reported[]): Promise<Consumers> {
  const found = new Map<string, readonly string[]>();
  const list = async ({ account, stream, consumers }: Reported) => {
    const all = await readNames(login, 'consumers', subjects.consumerNames.slice(0, -1) + stream);
    found.set(groupName(account, stream), [...new Set(all).difference(new Set(consumers))]);
  };
  for (let start = 0; start < streams.length; start += batchSize)
    await Promise.all(streams.slice(start, start + batchSize).map(list));
  return found;
}

function reportedStreams(names: ReadonlySet<string>, reports: readonly ServerReport[]): readonly Reported[] {
  const streams = new Map<string, Reported>();
  for (const { id: account, stream_detail } of reports.flatMap(({ holdings }) => holdings.account_details)) {
    for (const { name: stream, consumer_detail } of stream_detail) {
      const name = groupName(account, stream);
      const consumers = [...(streams.get(name)?.consumers ?? []), ...consumer_detail.map((each) => each.name)];
      if (names.has(name)) streams.set(name, { account, stream, consumers });
    }
  }
  return [...streams.values()];
}
