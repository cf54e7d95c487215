/** The accounts that have JetStream. Anonymous clients are in `$G`, and the operator has no user in `PRIVATE`. */
export const accounts = ['$G', 'APP', 'PRIVATE'];

export const systemUser = { account: '$SYS', username: 'operator', password: 'system-0123456789-0123456789' };

/** Users that may list the streams of their account. */
export const accountUsers = [{ account: 'APP', username: 'list-app', password: 'list-0123456789-0123456789' }];

/** The account of a client, or undefined if its login is wrong. */
export function accountOf(login: string | undefined): string | undefined {
  if (login === undefined) return '$G';
  return [systemUser, ...accountUsers].find(({ username, password }) => login === `${username}:${password}`)?.account;
}
