/** A name, and the CEL expression that gives its value. Later ones may use earlier ones as `variables.<name>`. */
export interface Variable {
  readonly name: string;
  readonly expression: string;
}

export function listOf(values: readonly string[]): string {
  return `[${values.map((value) => `'${value}'`).join(', ')}]`;
}

/** CEL for a text with `{expression}` placeholders. */
export function interpolated(text: string): string {
  return `'${text.replaceAll(/\{([^}]+)\}/g, "' +\n$1 + '")}'`;
}
