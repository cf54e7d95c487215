/** Makes a line of a log fit to show. A secret that looks like an ordinary word, and that the plugin does not know, stays. */
import { withoutSecrets } from '../../../stores/common/errors.ts';
import { Container } from '../../../controller/observe/container.ts';
import type { Inspection } from '../../inspect/inspect.ts';
import type { Pod } from '../../kube/snapshot.ts';

const secretName = String.raw`pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|authorization|(?:api|access|private|encryption|unseal|recovery)[ _-]?keys?`;
const value = String.raw`\\?"(?:[^"\\]|\\[^"])*\\?"|'[^']*'|[^\s,;&"']+`;

/** Each keeps its first group, and takes linear time, because a line can be as long as the log. */
const patterns: readonly RegExp[] = [
  /()-----BEGIN [A-Z ]+-----.*/g,
  /(:\/\/)[^\s/]+(?=@)/g,
  /\b((?:Bearer|Basic) )[\w.~+/=-]{8,}/g,
  // As in `password=x`, `"token": "x"`, `Unseal Key 1: x` and `the password is x`.
  new RegExp(String.raw`((?:${secretName})(?:[_-]\w{1,20}| \d)?(?:\\?["'])? ?[=:] ?|password is )(?:${value})`, 'gi'),
  new RegExp(String.raw`((?:${secretName}) )(?=\\?["'])(?:${value})`, 'gi'),
  new RegExp(String.raw`(--?[\w-]{0,40}(?:${secretName}) )(?!-)\S+`, 'gi'),
  // A value that does not parse may be a credential in the wrong place.
  /(\b(?:value|parsing) \\?")[^"\\]*/g,
  /(--user[= ][^\s:]{1,256}:)\S+/g,
  // Vault's tokens, bcrypt hashes and JWTs.
  /()(?:\b(?:hv)?[sbr]\.[\w-]{24,}|\$2[aby]\$\S+|\beyJ[\w.-]{16,})/g,
  // Keys and seeds in Base64 or hex. Names and paths have no run this long without a separator.
  /()(?=[A-Za-z+]{0,31}\d)[A-Za-z\d+]{32,}[\w+/=-]*/g,
];

/** Printable ASCII without credentials. Go ends an error with its cause, so a long line loses its middle. */
export function fitToShow(words: string, secrets: readonly string[], maxLength: number): string {
  const masked = patterns.reduce((rest, each) => rest.replace(each, '$1***'), withoutSecrets(words, ...secrets));
  // The lookbehind keeps the search linear in a long run of dots.
  const whole = masked.replace(/(?<![.\s])[.\s]+$/, '');
  const start = Math.floor(maxLength / 3);
  return whole.length <= maxLength ? whole : `${whole.slice(0, start)}…${whole.slice(start + 1 - maxLength)}`;
}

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
