/** Compares this API with that of the last release, which is read from the history. */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';

import * as decoder from '../../../src/api/decode.ts';
import { reasons } from '../../../src/api/reasons.ts';
import { releasedCheckout } from '../../advice/checkouts.ts';
import { hasReleasedCommit, lastRelease } from '../../e2e/installation/released-operator.ts';
import { accepted, defaults } from '../../e2e/manifests/accepted.ts';
import { manifest, mergeSpec } from '../../e2e/manifests/manifest.ts';
import * as sample from '../../e2e/manifests/status.ts';
import { storedObject } from '../raft-cluster-object.ts';
import { misfits, type StoredSchema } from './misfits.ts';

interface Crd {
  readonly spec: { readonly versions: readonly [{ readonly schema: { readonly openAPIV3Schema: StoredSchema } }] };
}

/** A rollback loses these. */
const newFields = ['status.copyCheck', 'status.dataCheck.omitted', 'status.members[].silence', 'status.waits'];

(hasReleasedCommit ? describe : describe.skip)(`version ${lastRelease.version}`, () => {
  let checkout: string;
  beforeAll(() => {
    checkout = releasedCheckout(lastRelease.commit);
  }, 60_000);
  afterAll(() => rmSync(checkout, { recursive: true }));

  test('has a CRD that stores everything but the new fields', () => {
    const file = `${lastRelease.commit}:crds/raftclusters.yaml`;
    const crd = parse(execFileSync('git', ['show', file], { cwd: import.meta.dirname, encoding: 'utf8' })) as Crd;
    const { spec = {}, status = {} } = crd.spec.versions[0].schema.openAPIV3Schema.properties ?? {};
    const found = [
      ...accepted.flatMap(({ change, adds = {} }) =>
        misfits(spec, mergeSpec(mergeSpec(defaults, manifest('arc', change).spec), adds), 'spec'),
      ),
      ...misfits(status, sample.fullStatus, 'status'),
    ];
    expect(new Set(found.map((misfit) => misfit.replaceAll(/\[\d+\]/g, '[]')))).toEqual(
      new Set(newFields.map((field) => `${field}: is dropped`)),
    );
  });

  test('decodes all of a current status but the new fields', async () => {
    const released = (await import(join(checkout, 'src/api/decode.ts'))) as typeof decoder;
    const { status } = released.decodeRaftCluster(storedObject({ status: sample.fullStatus }));
    expect(status).toEqual(withoutNewFields(sample.fullStatus, 'status'));
  }, 60_000);

  test('knows every reason that this version writes', async () => {
    const released = (await import(join(checkout, 'src/api/reasons.ts'))) as { reasons: readonly string[] };
    expect(reasons.filter((reason) => !released.reasons.includes(reason))).toEqual([]);
  }, 60_000);

  test('has a status that this version decodes completely', async () => {
    const { fullStatus } = (await import(join(checkout, 'test/e2e/manifests/status.ts'))) as typeof sample;
    expect(decoder.decodeRaftCluster(storedObject({ status: fullStatus })).status).toEqual(fullStatus);
  }, 60_000);
});

function withoutNewFields(value: unknown, path: string): unknown {
  if (Array.isArray(value)) return value.map((entry) => withoutNewFields(entry, `${path}[]`));
  if (typeof value !== 'object' || value === null) return value;
  const known = Object.entries(value).filter(([name]) => !newFields.includes(`${path}.${name}`));
  return Object.fromEntries(known.map(([name, held]) => [name, withoutNewFields(held, `${path}.${name}`)]));
}
