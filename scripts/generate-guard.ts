import { stringify } from 'yaml';

import { whereInstalled, withChartLinks } from './generate-chart.ts';
import { deletionPolicyObjects } from '../src/policies/deletion-policies.ts';
import { guardObjects, modes } from '../src/policies/policy.ts';
import { rolloutPolicyObjects } from '../src/policies/rollout-policy.ts';

const metadata = /^metadata:\n( {2}name: \S+)\n/gm;

/** The scale-down guard as `config/guard` ships it: a policy and a binding for each mode. */
export function guardManifest(): string {
  return manifestOf(modes.flatMap((mode) => guardObjects(mode)));
}

/** The rollout policy and its binding, as `config/rbac-disruption` ships them. */
export function rolloutPolicyManifest(): string {
  return manifestOf(rolloutPolicyObjects());
}

/** The deletion guard as `config/deletion-guard` ships it. */
export function deletionGuardManifest(): string {
  return manifestOf(deletionPolicyObjects());
}

/** One of these manifests as a chart template, rendered if the Helm expression `condition` is true. */
export function guardTemplate(condition: string, manifest: string): string {
  if (manifest.includes('{{')) throw new Error('cannot convert the policy to a template: it contains {{');
  const labelled = manifest.replaceAll(
    metadata,
    'metadata:\n$1\n  labels:\n    {{- include "labels" . | nindent 4 }}\n',
  );
  return whereInstalled(condition, withChartLinks(labelled));
}

function manifestOf(objects: readonly object[]): string {
  const documents = objects.map((object) => stringify(object, { lineWidth: 0, aliasDuplicateObjects: false }));
  return `# Generated from src/policies by \`make generate\`; do not edit.\n${documents.join('---\n')}`;
}
