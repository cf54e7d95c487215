const maxExcerptLength = 100;
/** HTML within JSON, or JSON within JSON. */
const maxEscapeDepth = 2;

/**
 * The beginning of a store's text, fit for a message: one line of at most 100 printable ASCII characters, without `secrets`
 * as they are, in Base64, or escaped for JSON, HTML or a URL.
 */
export function excerpt(text: string, ...secrets: readonly (string | undefined)[]): string {
  // The longest first: one may be a part of another. Before the cut: half of a token would not be found any more.
  const forms = secrets.flatMap((secret = '') => formsOf(secret)).toSorted((a, b) => b.length - a.length);
  const redacted = mask(printable(maskEscaped(text, forms, maxEscapeDepth)), forms);
  return redacted.length <= maxExcerptLength ? redacted : `${redacted.slice(0, maxExcerptLength - 3)}...`;
}

/** Encoders differ in what they escape, so the text is decoded instead. It stays decoded only if that revealed a secret. */
function maskEscaped(text: string, forms: readonly string[], depth: number): string {
  return (depth === 0 ? [] : decoders).reduce(
    (rest, decode) => {
      const decoded = decode(rest);
      const masked = decoded === rest ? rest : maskEscaped(decoded, forms, depth - 1);
      return masked === decoded ? rest : masked;
    },
    mask(text, forms),
  );
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

const decoders: readonly ((text: string) => string)[] = [
  (text) => text.replaceAll(/\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g, (escape) => String(JSON.parse(`"${escape}"`))),
  (text) => text.replaceAll(/(?:%[\da-f]{2})+/gi, (run) => Buffer.from(run.replaceAll('%', ''), 'hex').toString()),
  (text) =>
    text.replaceAll(
      /&(?:#(\d{1,6}|x[\da-f]{1,5})|(amp|lt|gt|quot|apos));/gi,
      (_, code: string = '', name: string = '') =>
        entities[name.toLowerCase()] ?? String.fromCodePoint(Number(`0${code}`)),
    ),
];

function mask(text: string, forms: readonly string[]): string {
  return forms.reduce((rest, form) => rest.replaceAll(form, '***'), text);
}

function printable(text: string): string {
  return text.replace(/[^\x21-\x7e]+/g, ' ').trim();
}

function formsOf(secret: string): readonly string[] {
  const bytes = Buffer.from(secret);
  const base64 = bytes.toString('base64');
  const inQuery = new URLSearchParams([[secret, '']]).toString().slice(0, -1);
  const forms = [secret, printable(secret), base64, base64.replace(/=+$/, ''), bytes.toString('base64url'), inQuery];
  return [...new Set(forms)].filter((form) => form !== '');
}
