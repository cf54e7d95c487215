/** Makes a line of a log or an event fit to show. A secret that looks like an ordinary word, and that the plugin does not know, stays. */
import { withoutSecrets } from '../../stores/common/errors.ts';

export const secretName = String.raw`pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|authorization|(?:api|access|private|encryption|unseal|recovery)[ _-]?keys?`;
/** As in `password=`, `"token": ` and `Unseal Key 1: `. The name of a file is no secret. */
const label = String.raw`(?:${secretName}|_(?:keys?|auth|seed))(?![_-](?:file|path|name)\b)(?:[_-]\w{1,20}| \d)?(?:\\?["'])? ?[=:] ?`;
/** The first is JSON within JSON. A shell writes a quote within quotes as `'\''`. */
const quoted = String.raw`\\"(?:\\\\\\.|[^\\]|\\[^"\\]){0,4096}\\"|"(?:[^"\\]|\\.){0,4096}"|'(?:'\\''|[^']){0,4096}'`;
const value = String.raw`(?:(?:${quoted})(?![^\s,;:.)}\]])|\S+)`;

/** Go joins the causes of an error with colons, so these words after `token: ` are no value. */
const errorStart = String.raw`(?<=: )(?:bad|cannot|configmap|connection|context|could|dial|empty|eof|error|etcdserver|expired|failed|illegal|invalid|is|missing|must|no|not|object|open|operation|permission|read|references|rpc|secrets?(?= ")|stat|timed|tls|unable|unauthorized|unexpected|unknown|x509)[:.,]?(?: |$)`;
/** As Kubernetes names a Secret in an error. */
const objectName = String.raw`(?<=secret )\\?"[a-z\d.-]{1,253}\\?"(?:/| not found| is forbidden| already exists)`;

/** Each keeps its first group, and takes linear time, because a line can be as long as the log. */
const patterns: readonly RegExp[] = [
  /()-----BEGIN [A-Z ]+-----.*/g,
  /\b((?:Bearer|Basic) )(?!auth|token)[\w.~+/=-]{8,}/g,
  new RegExp(
    String.raw`(${label}|password is (?!(?:not|empty|required|invalid|missing)\b))(?!${errorStart})${value}`,
    'gi',
  ),
  new RegExp(String.raw`((?:${secretName}) )(?!${objectName})(?:${quoted})`, 'gi'),
  new RegExp(String.raw`((?<![\w-])--?[\w-]{0,40}(?:${secretName}) )(?!--[a-z])${value}`, 'gi'),
  // A value that does not parse may be a credential in the wrong place.
  new RegExp(String.raw`(\b(?:value|parsing) )(?:${quoted})`, 'g'),
  new RegExp(String.raw`((?:--user[= ]|_USER(?:NAME)?=|(?<!\S)-u ))(?=[^\s:]{1,256}:\S)${value}`, 'g'),
  // A login without a scheme. Images and Go modules have an `@` too.
  /((?<![^\s"'=,[(])[\w.-]{1,64}:)(?!\/\/)\S{1,256}(?=@(?!sha256:|v\d+\.)\w)/g,
  // Vault's tokens, bcrypt hashes and JWTs.
  /()(?:\b(?:hv)?[sbr]\.[\w-]{24,}|\$2[aby]\$\S+|\beyJ[\w.-]{16,})/g,
];

/** Printable ASCII without credentials. Go ends an error with its cause, so a long line loses its middle, after `start`. */
export function fitToShow(
  words: string,
  secrets: readonly string[],
  maxLength: number,
  start = Math.floor(maxLength / 3),
): string {
  const masked = patterns
    .reduce((rest, each) => rest.replace(each, '$1***'), withoutUrlLogins(withoutSecrets(words, ...secrets)))
    .replaceAll(/(?<![\w+/-]|sha256:)[\w+/-]{20,}=*/g, withoutKeys);
  // The lookbehind keeps the search linear in a long run of dots.
  const whole = masked.replace(/(?<![.\s])[.\s]+$/, '');
  return whole.length <= maxLength ? whole : `${whole.slice(0, start)}…${whole.slice(start + 1 - maxLength)}`;
}

/** False if nothing shows where a credential ends: in the trace of a shell, or after a quote that is not closed. */
export function canBeMasked(words: string): boolean {
  const isTrace = /^\++ /.test(words);
  return !isTrace && !new RegExp(String.raw`${label}(?=\\?["'])(?!${quoted})`, 'i').test(words);
}

const notNextUrl = String.raw`(?![\s,"']\w{2,10}://)`;
const loginInUrl = new RegExp(
  [
    // What follows the first colon is no port, so the password may even have spaces.
    String.raw`[\w.%-]{0,64}:(?!\d{1,5}(?![^\s/"',:;)\]\\])|\s)(?:${notNextUrl}.){1,512}(?=@)`,
    String.raw`(?:${notNextUrl}\S){1,512}(?=@(?!sha256:))`,
    // Go drops all that follows a `#` before it reports a URL.
    String.raw`[\w.%-]{0,64}:(?!\d{1,5}(?![^\s/"',:;.?)\]\\]))(?:[^\s"\\]|\\\S){1,512}`,
  ]
    .map((login) => `(?<=://)${login}`)
    .join('|'),
  'g',
);

/** In a URL that Go cannot parse, even the host may be a part of the password. */
const inParseError = /\b(parse "\w{2,10}:\/\/|(?:invalid port|URL escape) ")(?:[^"\\]|\\.){1,4096}/g;

/** A parser takes a part of an unescaped password for the host or the port, and its error repeats that part. */
function withoutUrlLogins(line: string): string {
  const parts = (line.match(loginInUrl) ?? [])
    .slice(0, maxLogins)
    .flatMap((login) => login.slice(login.indexOf(':') + 1).split(/[:/?#@]/))
    .filter((part) => part.length >= 4);
  return parts.reduce(
    (rest, part) => rest.replaceAll(new RegExp(String.raw`(?<![\w-])${RegExp.escape(part)}(?![\w-])`, 'g'), '***'),
    line.replace(inParseError, '$1***').replace(loginInUrl, '***'),
  );
}

/** The URLs of one line nearly always share their login. */
const maxLogins = 8;

/** Random text changes between capitals, small letters and digits at 6 of 10 characters. Names and paths do so far less often. */
function withoutKeys(run: string): string {
  const count = (pattern: RegExp) => run.match(pattern)?.length ?? 0;
  const changes = count(/[a-z](?=[A-Z\d])|[A-Z](?=[a-z\d])|\d(?=[A-Za-z])|\+/g);
  const isWords = run.replaceAll(/[A-Z]?[a-z]{2,}|[/_=-]/g, '').length < 3;
  if (!isWords && count(/[A-Z]/g) >= 3 && changes >= 0.25 * run.length) return '***';
  // Hex and Base32.
  return run.replaceAll(/(?=[A-Za-z+]{0,31}\d)[A-Za-z\d+]{32,}[\w+/=-]*/g, '***');
}
