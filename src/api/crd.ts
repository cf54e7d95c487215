import { z } from 'zod';

import { group, kind, plural, raftClusterSpec, raftClusterStatus, unwrittenStatus, version } from './raftcluster.ts';

const ready = (field: string) => `.status.conditions[?(@.type=="Ready")].${field}`;

const printerColumns = [
  { name: 'Ready', type: 'string', jsonPath: ready('status') },
  { name: 'Voters', type: 'integer', jsonPath: '.status.voters' },
  { name: 'Live', type: 'integer', jsonPath: '.status.liveVoters' },
  { name: 'Tolerance', type: 'integer', jsonPath: '.status.faultTolerance' },
  { name: 'Leader', type: 'string', jsonPath: '.status.leader' },
  { name: 'Reason', type: 'string', jsonPath: ready('reason') },
  { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
  { name: 'Mode', type: 'string', jsonPath: '.spec.removal.mode', priority: 1 },
  { name: 'Term', type: 'string', jsonPath: '.status.term', priority: 1 },
  { name: 'Message', type: 'string', jsonPath: ready('message'), priority: 1 },
];

/** The CustomResourceDefinition from which `crds/raftclusters.yaml` is generated. */
export function customResourceDefinition() {
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: {
        kind,
        listKind: `${kind}List`,
        plural,
        singular: kind.toLowerCase(),
        shortNames: ['raft'],
      },
      versions: [
        {
          name: version,
          served: true,
          storage: true,
          subresources: {
            status: {},
            scale: {
              specReplicasPath: '.spec.replicas',
              statusReplicasPath: '.status.replicas',
              labelSelectorPath: '.status.selector',
            },
          },
          additionalPrinterColumns: printerColumns,
          schema: { openAPIV3Schema: objectSchema() },
        },
      ],
    },
  };
}

function objectSchema() {
  return {
    type: 'object',
    description:
      'A RaftCluster describes the StatefulSets whose pods form one Raft cluster. The operator reports quorum ' +
      'health, removes dead members from the Raft configuration and, if spec.replicas is set, scales a ' +
      'StatefulSet one member at a time. Deleting a RaftCluster does not remove any member or pod.',
    required: ['spec'],
    properties: {
      apiVersion: { type: 'string', description: `${group}/${version}` },
      kind: { type: 'string', description: kind },
      metadata: { type: 'object' },
      spec: withQuotedIntegersExplained(structuralSchema(raftClusterSpec)),
      status: { ...structuralSchema(raftClusterStatus), default: unwrittenStatus },
    },
    'x-kubernetes-validations': [
      { rule: 'self.metadata.name.size() <= 63', message: 'metadata.name must have at most 63 characters' },
    ],
  };
}

/** The structural OpenAPI v3 schema of a CRD. */
export interface StructuralSchema {
  readonly description?: string;
  readonly type: 'object' | 'array' | 'string' | 'integer' | 'boolean';
  readonly format?: string;
  readonly default?: string | number | boolean | readonly unknown[] | Readonly<Record<string, unknown>>;
  readonly enum?: readonly string[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, StructuralSchema>>;
  readonly items?: StructuralSchema;
  /** The API server accepts both integers and strings, regardless of `type`. */
  readonly 'x-kubernetes-int-or-string'?: true;
  readonly 'x-kubernetes-list-type'?: 'set' | 'map' | 'atomic';
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
  readonly 'x-kubernetes-validations'?: readonly ValidationRule[];
}

interface ValidationRule {
  readonly rule: string;
  readonly message: string;
  readonly fieldPath?: string;
}

/** Converts a zod schema to a structural schema. */
function structuralSchema(schema: z.ZodType): StructuralSchema {
  const { $schema: _, ...structural } = z.toJSONSchema(schema, {
    target: 'openapi-3.0',
    io: 'input',
    override: ({ zodSchema, jsonSchema }) => {
      if (zodSchema._zod.def.type === 'number') sizeInteger(jsonSchema);
      // The API server checks the format by itself, and RE2 has no lookahead.
      if (jsonSchema.format === 'date-time') delete jsonSchema.pattern;
    },
  });
  // If zod emits any other keyword, the API server and test/api/crd.test.ts reject it.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- zod’s type is wider than what it makes
  return inReadingOrder(structural as unknown as StructuralSchema);
}

/** Sets the int32 or int64 format, and drops the bounds that zod derives from the integer type alone. */
function sizeInteger(schema: z.core.JSONSchema.BaseSchema): void {
  const { minimum = Number.MIN_SAFE_INTEGER, maximum = Number.MAX_SAFE_INTEGER } = schema;
  schema.format = maximum < 2 ** 31 ? 'int32' : 'int64';
  if (minimum <= -(2 ** 31)) delete schema.minimum;
  if (maximum === Number.MAX_SAFE_INTEGER) delete schema.maximum;
}

/** Orders the keys for readers of the CRD: description and type first, children last. */
function inReadingOrder({ description, type, properties, items, ...rest }: StructuralSchema): StructuralSchema {
  return {
    ...(description !== undefined && { description: [description, ...rangeAndDefault(rest)].join(' ') }),
    type,
    ...rest,
    ...(items && { items: inReadingOrder(items) }),
    ...(properties && {
      properties: Object.fromEntries(
        Object.entries(properties).map(([name, property]) => [name, inReadingOrder(property)]),
      ),
    }),
  };
}

/** The range and default as sentences, because `kubectl explain` does not show them. */
function rangeAndDefault({ minimum, maximum, default: defaultValue }: Partial<StructuralSchema>): string[] {
  const hasRange = minimum !== undefined && maximum !== undefined && maximum < 2 ** 31 - 1;
  const range = hasRange ? [`From ${minimum} to ${maximum}.`] : [];
  return defaultValue === undefined || typeof defaultValue === 'object'
    ? range
    : [...range, `Default: ${defaultValue}.`];
}

/** Follows the path of an integer field that was given a string. */
export const quotedInteger = 'must be a whole number, without quotes';

/**
 * `schema` with a helpful error for an integer in quotes. The API server's own type error hides every other mistake in
 * the object, so the field is marked int-or-string and a rule refuses the string. `type` stays for `kubectl explain`.
 *
 * Before Kubernetes 1.34, the CEL cost estimate ignores `maxLength` on an int-or-string and assumes 3 MB. That is why
 * string fields, whose rules match patterns, keep the server's own error, and why the rule uses `in` instead of `==`.
 */
function withQuotedIntegersExplained(schema: StructuralSchema): StructuralSchema {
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
