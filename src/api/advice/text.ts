/**
 * Sentences with data in them, such as commands and quotations. Code looks only at the data, and the sentences are put together
 * last. Text without any data is a plain string.
 */
export type Text<Part extends object> = string | { readonly parts: readonly (string | Part)[] };

/** Words of a store, a kubelet, a scheduler, a certificate or a denial. They are shown, and never interpreted. */
export interface Evidence {
  readonly part: 'evidence';
  /** Who said it, such as `pod etcd-1`. */
  readonly source: string;
  readonly text: string;
}

/** Sentences that a screen may leave out, because its table of members says the same. */
export interface Detail {
  readonly part: 'detail';
  readonly text: string;
}

type Value<Part extends object> = Text<Part> | Part | number;

/** The data in any of these values. */
type PartOf<Values> = Values extends { readonly parts: readonly (infer Part)[] }
  ? Exclude<Part, string>
  : Extract<Values, { readonly part: string }>;

/** As a template literal, but keeps the data in its values. */
export function text<const Values extends readonly Value<{ readonly part: string }>[]>(
  fixed: TemplateStringsArray,
  ...values: Values
): Text<PartOf<Values[number]> & object> {
  const parts: (string | object)[] = [];
  for (const [index, words] of fixed.entries()) {
    append(parts, words);
    append(parts, values[index] ?? '');
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the parts are those of the values
  return textOf(parts) as never;
}

/** Joins those that are present with a space. */
export function sentences<const Values extends readonly (Value<{ readonly part: string }> | false | undefined)[]>(
  ...values: Values
): Text<PartOf<Values[number]> & object> {
  const parts: (string | object)[] = [];
  for (const value of values) {
    if (value === undefined || value === false || value === '') continue;
    if (parts.length > 0) append(parts, ' ');
    append(parts, value);
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the parts are those of the values
  return textOf(parts) as never;
}

export function partsOf<Part extends object>(value: Value<Part>): readonly (string | Part)[] {
  if (typeof value !== 'object') return [String(value)];
  return 'parts' in value ? value.parts : [value];
}

export function fromParts<Part extends object>(given: readonly (string | Part)[]): Text<Part> {
  const parts: (string | Part)[] = [];
  for (const part of given) append(parts, part);
  return textOf(parts);
}

/** Adjacent strings are merged, so that equal text has equal parts. */
function append<Part extends object>(parts: (string | Part)[], value: Value<Part>): void {
  if (typeof value === 'object') {
    if ('parts' in value) for (const part of partsOf<Part>(value)) append(parts, part);
    else parts.push(value);
    return;
  }
  const last = parts.at(-1);
  if (typeof last === 'string') parts[parts.length - 1] = last + value;
  else if (value !== '') parts.push(String(value));
}

function textOf<Part extends object>(parts: readonly (string | Part)[]): Text<Part> {
  const [first = ''] = parts;
  return parts.length <= 1 && typeof first === 'string' ? first : { parts };
}

export function evidence(source: string, words: string): Evidence {
  return { part: 'evidence', source, text: words };
}

export function detail(words: string): Detail {
  return { part: 'detail', text: words };
}
