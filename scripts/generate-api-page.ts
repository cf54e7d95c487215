import { quotedInteger } from '../src/api/crd.ts';
import type { customResourceDefinition, StructuralSchema } from '../src/api/crd.ts';

const columns = ['Field', 'Type', 'Description'];

/** docs/reference/api.md: one row for each field, from the schema that the API server enforces. */
export function apiPage(crd: ReturnType<typeof customResourceDefinition>): string {
  const { group, names, versions } = crd.spec;
  const sections = versions.map(({ name, schema }) => {
    const { description, properties } = schema.openAPIV3Schema;
    return `# ${names.kind}

\`apiVersion: ${group}/${name}\`, \`kind: ${names.kind}\`, namespaced; \`kubectl get ${names.shortNames.join(', ')}\`.

${description} \`kubectl explain ${names.singular} --recursive\` shows the same fields.

## spec

${table(rows('spec', properties.spec))}

## Combinations

The API server refuses these combinations of fields.

${combinations('spec', properties.spec).join('\n')}

## status

${table(rows('status', properties.status))}
`;
  });
  return `<!-- Generated from src/api by \`make generate\`; do not edit. -->\n\n${sections.join('\n')}`;
}

function table(lines: readonly string[]): string {
  return [`| ${columns.join(' | ')} |`, `|${' --- |'.repeat(columns.length)}`, ...lines].join('\n');
}

function rows(path: string, schema: StructuralSchema): string[] {
  // Only the operator writes the status, so users need not know what it requires.
  const required = new Set(path.startsWith('spec') ? schema.required : []);
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    const here = `${path}.${name}`;
    const cells = [`\`${here}\`${required.has(name) ? ' (required)' : ''}`, typeName(field), field.description ?? ''];
    const row = `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
    return [row].concat(rows(here, field), field.items ? rows(`${here}[]`, field.items) : []);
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
