import { maxAccountUsers } from '../../api/spec-admin.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { MessagingUser } from '../../ports/messaging.ts';
import type { SecretFlag, StoreFlags } from '../io/arguments.ts';
import { CommandError, wordsOf } from '../io/outcome.ts';
import { textAt } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';
import { managesAny, raftClustersNear } from './raft-clusters.ts';
import type { ValueReader } from './values.ts';
import type { Group } from './workloads.ts';

/** Users that list the streams of one account each. */
export interface AccountUsers {
  readonly secret: string;
  readonly users: readonly MessagingUser[];
}

interface Query {
  readonly group: Group;
  readonly flags: StoreFlags;
  readonly values: ValueReader;
  readonly mayUseSecrets: boolean;
}

/**
 * The users that a flag names, or else those of the RaftCluster that manages all of these StatefulSets, whose pods get them
 * from the operator anyway. A store with a client port has no siblings, so a flag applies only to named StatefulSets.
 */
export async function findAccountUsers(api: Api, query: Query): Promise<AccountUsers | undefined> {
  const { group, flags, values } = query;
  const [{ set, hints }] = group;
  if (flags.accountUsersSecret) return readAccountUsers(flags.accountUsersSecret, values);
  if (!hints.clientPort) return undefined;
  try {
    const sets = group.map((each) => each.set.name);
    const objects = await raftClustersNear(api, set.namespace, sets);
    const object = objects.find((each) => sets.every((name) => managesAny(each, [name])));
    const name = textAt(object, 'spec', 'admin', 'nats', 'accountUsersSecretRef', 'name');
    if (name === undefined) return undefined;
    if (query.mayUseSecrets)
      return await readAccountUsers({ flag: `RaftCluster ${object?.metadata.name}`, name }, values);
    values.readErrors.add('Its RaftCluster references account users. Pass --use-secrets to use them.');
  } catch (error) {
    if (!(error instanceof CommandError || error instanceof KubeError)) throw error;
    values.readErrors.add(wordsOf(error));
  }
  return undefined;
}

/** Throws `CommandError` unless the operator could use the Secret. */
export async function readAccountUsers(secret: SecretFlag, values: ValueReader): Promise<AccountUsers> {
  const { flag, name, key } = secret;
  if (key !== undefined) throw new CommandError(`${flag} takes no key: every key of the Secret is a username.`);
  const usernames = await values.keysOf(secret);
  if (usernames.length === 0 || usernames.length > maxAccountUsers)
    throw new CommandError(
      `Secret ${name} has ${usernames.length} keys, but must hold 1 to ${maxAccountUsers} account users.`,
    );
  const userOf = async (username: string) => {
    const password = await values.secretValue(name, username);
    // The keys are usernames, so none is named.
    if (password === undefined) throw new CommandError(`A user in Secret ${name} has an empty password.`);
    return { username, password };
  };
  return { secret: name, users: await Promise.all(usernames.toSorted().map(userOf)) };
}
