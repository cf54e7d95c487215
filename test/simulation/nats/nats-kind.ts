import { podsOf, type StoreKind } from '../store/store-kind.ts';
import { accountUsers, systemUser } from './accounts.ts';
import { NatsCluster, type NatsSettings } from './nats-cluster.ts';

export const accountUsersSecret = 'account-users';

/** NATS as its chart sets it up with clustering and JetStream, and with a system user. */
export const nats: StoreKind<NatsSettings> = {
  create: ({ network, random, sets }, settings) =>
    new NatsCluster(network, random, { founders: sets.flatMap(podsOf), ...settings }),
  secret: { username: systemUser.username, password: systemUser.password },
  otherSecrets: {
    [accountUsersSecret]: Object.fromEntries(accountUsers.map(({ username, password }) => [username, password])),
  },
  admin: (name) => ({ passwordSecretRef: { name }, nats: { accountUsersSecretRef: { name: accountUsersSecret } } }),
};
