import { customResourceDefinition } from '../../api/crd.ts';
import { version } from '../../api/raftcluster.ts';
import type { Api } from '../kube/api.ts';
import { at, listAt } from '../kube/fields.ts';
import { crds } from './resources.ts';
import { failed, passed } from './result.ts';
import type { Result } from './result.ts';

/** Whether the CRD is installed, and has every field that this version knows. */
export async function checkCrd(api: Api): Promise<Result> {
  const expected = customResourceDefinition();
  const { name } = expected.metadata;
  const installed = await api.find(crds, { name });
  if (!installed) return failed('CRD', `${name} is not installed.`, 'Install the operator (docs/installation.md).');
  const missing = missingFields(schemaOf(expected), schemaOf(installed));
  if (missing.length === 0) return passed('CRD', `${name} is up to date.`);
  const fields = missing.slice(0, 3).join(', ') + (missing.length > 3 ? ` and ${missing.length - 3} more` : '');
  return failed('CRD', `${name} is older than this plugin: it lacks ${fields}.`, 'Upgrade the CRD with the operator.');
}

function schemaOf(crd: unknown): unknown {
  const served = listAt(crd, 'spec', 'versions').find((each) => at(each, 'name') === version);
  return at(served, 'schema', 'openAPIV3Schema');
}

function missingFields(expected: unknown, installed: unknown): readonly string[] {
  const propertiesOf = (schema: unknown) => at(schema, 'properties') ?? at(schema, 'items', 'properties');
  return Object.entries(propertiesOf(expected) ?? {}).flatMap(([name, schema]) => {
    const found = at(propertiesOf(installed), name);
    return found === undefined ? name : missingFields(schema, found).map((path) => `${name}.${path}`);
  });
}
