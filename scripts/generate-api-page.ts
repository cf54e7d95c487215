import { quotedInteger } from '../src/api/crd.ts';
import type { customResourceDefinition, StructuralSchema } from '../src/api/crd.ts';

/** docs/reference/api.md: one entry for each field, from the schema that the API server enforces. */
export function apiPage(crd: ReturnType<typeof customResourceDefinition>): string {
  const { group, names, versions } = crd.spec;
  const sections = versions.map(({ name, schema }) => {
    const { description, properties } = schema.openAPIV3Schema;
    return `# ${names.kind}

\`apiVersion: ${group}/${name}\`, \`kind: ${names.kind}\`, namespaced; \`kubectl get ${names.shortNames.join(', ')}\`.

${description} \`kubectl explain ${names.singular} --recursive\` shows the same fields.

## spec

${fields('spec', properties.spec).join('\n')}

## Combinations

The API server refuses these combinations of fields.

${combinations('spec', properties.spec).join('\n')}

## status

${fields('status', properties.status).join('\n')}
`;
  });
  return `<!-- Generated from src/api by \`make generate\`; do not edit. -->\n\n${sections.join('\n')}`;
}

function fields(path: string, schema: StructuralSchema): string[] {
  // Only the operator writes the status, so users need not know what it requires.
  const required = new Set(path.startsWith('spec') ? schema.required : []);
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    const here = `${path}.${name}`;
    const entry = `- \`${here}\` (${typeName(field)}${required.has(name) ? '; required' : ''}): ${field.description ?? ''}`;
    return [entry].concat(fields(here, field), field.items ? fields(`${here}[]`, field.items) : []);
  });
}

/** The rules that relate the fields of an object, as a list. */
function combinations(path: string, schema: StructuralSchema): string[] {
  const own = schema.type === 'object' ? ruleMessages(schema).map((message) => `- \`${path}\`: ${message}`) : [];
  return own.concat(
    Object.entries(schema.properties ?? {}).flatMap(([name, field]) => combinations(`${path}.${name}`, field)),
    schema.items ? combinations(`${path}[]`, schema.items) : [],
  );
}

function typeName(schema: StructuralSchema): string {
  if (schema.items) return `list of ${typeName(schema.items)}`;
  if (schema.enum) return schema.enum.map((value) => `\`${value}\``).join(', ');
  return schema.format === 'date-time' ? 'time' : schema.type;
}

function ruleMessages(schema: StructuralSchema): string[] {
  return (schema['x-kubernetes-validations'] ?? [])
    .filter(({ message }) => message !== quotedInteger)
    .map(({ message, fieldPath = '' }) => `${fieldPath.slice(1)} ${message}`.trim());
}
