/**
 * Finds secrets in `shown`, in plain text and in common encodings such as JSON, Base64 and URL escaping. Each line of a
 * private key is searched for separately, because line breaks can be encoded in many ways.
 */
export function leaksIn(shown: string, secrets: readonly string[]): readonly string[] {
  return secrets.flatMap(partsOf).flatMap((part) =>
    Object.entries(formsOf(part))
      .filter(([, text]) => shown.includes(text))
      .map(([form]) => `${part}, ${form}`),
  );
}

/** The whole secret and each of its lines, except the PEM header and footer. */
function partsOf(secret: string): readonly string[] {
  const lines = secret.split('\n').filter((line) => line !== '' && !line.startsWith('-----'));
  return [...new Set([secret, ...lines])];
}

function formsOf(secret: string): Readonly<Record<string, string>> {
  const bytes = Buffer.from(secret);
  return {
    'as it is': secret,
    'in JSON': JSON.stringify(secret).slice(1, -1),
    'in Base64': bytes.toString('base64').replace(/=+$/, ''),
    'in URL-safe Base64': bytes.toString('base64url'),
    'in hexadecimal': bytes.toString('hex'),
    'in a URL': encodeURIComponent(secret),
    'in a form': new URLSearchParams({ q: secret }).toString().slice(2),
    'in HTML': secret.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
  };
}
