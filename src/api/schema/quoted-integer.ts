import type { StructuralSchema } from './structural.ts';

/** Follows the path of an integer field that was given a string. */
export const quotedInteger = 'must be a whole number, without quotes';

/**
 * `schema` with a helpful error for an integer in quotes. The API server's own type error hides every other mistake in
 * the object, so the field is marked int-or-string and a rule refuses the string. `type` stays for `kubectl explain`.
 *
 * Before Kubernetes 1.34, the CEL cost estimate ignores `maxLength` on an int-or-string and assumes 3 MB. That is why
 * string fields, whose rules match patterns, keep the server's own error, and why the rule uses `in` instead of `==`.
 */
export function withQuotedIntegersExplained(schema: StructuralSchema): StructuralSchema {
  const { items, properties } = schema;
  return {
    ...schema,
    ...(schema.type === 'integer' && integerRules(schema)),
    ...(items && { items: withQuotedIntegersExplained(items) }),
    ...(properties && {
      properties: Object.fromEntries(
        Object.entries(properties).map(([name, property]) => [name, withQuotedIntegersExplained(property)]),
      ),
    }),
  };
}

function integerRules({ 'x-kubernetes-validations': rules = [] }: StructuralSchema): Partial<StructuralSchema> {
  const isInteger = 'type(self) in [int]';
  return {
    'x-kubernetes-int-or-string': true,
    'x-kubernetes-validations': [
      { rule: isInteger, message: quotedInteger },
      ...rules.map((rule) => ({ ...rule, rule: `!(${isInteger}) || (${rule.rule})` })),
    ],
  };
}
