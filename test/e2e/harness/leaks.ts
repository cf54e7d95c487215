/**
 * Which of the secrets are in `shown`, in any form in which programs write them: as they are, in JSON, in Base64, in a URL. Of
 * a private key every line tells, for its line breaks may be written in many ways.
 */
export function leaksIn(shown: string, secrets: readonly string[]): readonly string[] {
  return secrets.flatMap(partsOf).flatMap((part) =>
    Object.entries(formsOf(part))
      .filter(([, text]) => shown.includes(text))
      .map(([form]) => `${part}, ${form}`),
  );
}

/** All of it, and the lines of a PEM file but for its frame, which is no secret. */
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
