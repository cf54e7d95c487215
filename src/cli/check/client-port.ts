import { counted } from '../../api/text.ts';
import { readAccountUsers } from '../discover/account-users.ts';
import { ValueReader } from '../discover/values.ts';
import { CommandError } from '../io/outcome.ts';
import { Forbidden } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';
import type { StoredCluster } from '../diagnosis/stored-cluster.ts';
import { failed, passed, unlessForbidden } from './result.ts';
import type { CheckResult } from './result.ts';

/** Reads need no client port, so a RaftCluster is Ready with wrong settings for it until a member has to be removed. */
export async function checkClientPort(
  api: Pick<Api, 'find'>,
  namespace: string,
  { spec, status }: StoredCluster,
): Promise<readonly CheckResult[]> {
  const secret = spec.admin.nats?.accountUsersSecretRef?.name;
  const { removalAccessError: cause } = status;
  const message = cause && `The operator cannot verify that it may remove members: ${cause}.`;
  const fix = 'Check spec.admin.nats, and that no NetworkPolicy blocks that port (docs/stores/nats.md).';
  return [
    ...(secret === undefined ? [] : await unlessForbidden(users, async () => checkUsers(api, namespace, secret))),
    ...(message === undefined ? [] : [{ check: 'client port', verdict: 'unknown', message, fix } as const]),
  ];
}

const users = 'account users';

async function checkUsers(api: Pick<Api, 'find'>, namespace: string, name: string): Promise<CheckResult> {
  try {
    const secret = { flag: 'spec.admin.nats.accountUsersSecretRef', name };
    const found = await readAccountUsers(secret, new ValueReader(api, namespace, true));
    return passed(users, `Secret ${name} has ${counted(found.users.length, 'user')}.`);
  } catch (error) {
    if (!(error instanceof CommandError) || error instanceof Forbidden) throw error;
    return failed(users, error.message, `In Secret ${name}, make each key a username and its value the password.`);
  }
}
