import { Container } from '../../../controller/observe/container.ts';
import type { Inspection } from '../../inspect/inspect.ts';
import type { Pod } from '../../kube/snapshot.ts';
import { secretName } from '../masking.ts';

/** Shorter values, such as `true`, are also words. */
const minLength = 6;

/** The credentials that the plugin has read, and those that stand in the pod's variables. */
export function knownSecrets(pod: Pod | undefined, inspection: Inspection | undefined): readonly string[] {
  const { token, password, apiKey, accountUsers } = inspection?.discovered.credentials ?? {};
  const isSecret = new RegExp(`(?:${secretName})$`, 'i');
  const variables = Container.allIn(pod?.spec).flatMap(({ spec }) => [...spec.env]);
  const literal = variables.flatMap(([name, text]) => (isSecret.test(name) && text.length >= minLength ? text : []));
  const ofAccounts = accountUsers?.users.map((user) => user.password) ?? [];
  return [...[token, password, apiKey].flatMap((credential) => credential?.value ?? []), ...ofAccounts, ...literal];
}
