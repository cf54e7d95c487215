import { removalChecks } from '../../../src/membership/checks/removal-checks.ts';
import { verifiedBy } from '../proof.ts';
import type { Proof } from '../proof.ts';
import { dataRows } from './data-rows.ts';
import { delayRows } from './delay-rows.ts';
import { diskRows } from './disk-rows.ts';
import { identityRows } from './identity-rows.ts';
import { kubernetesRows } from './kubernetes-rows.ts';
import { paceRows } from './pace-rows.ts';
import { removed } from './row.ts';
import type { Case, Cases, CheckName } from './row.ts';
import { storeRows } from './store-rows.ts';

const table: Cases<CheckName> = {
  ...identityRows,
  ...kubernetesRows,
  ...diskRows,
  ...delayRows,
  ...storeRows,
  ...dataRows,
  ...paceRows,
};

// Tests run without type checks, so rows of an unlisted check would silently never run.
const listed: ReadonlySet<string> = new Set(removalChecks.map(([name]) => name));
const unlisted = Object.keys(table).filter((name) => !listed.has(name));
if (unlisted.length > 0)
  throw new Error(`rows for ${unlisted.join(', ')} never run, because removal-checks.ts does not list the check`);

/** The rows of one check: some that pass, and one for each way in which it fails. */
export function rowsOf(check: CheckName, proof: Proof) {
  if (!(check in table)) throw new Error(`removal-checks.ts lists ${check}, for which there are no rows`);
  return table[check].map(([name, expected, given, member = 'arc-4']: Case) => ({
    name,
    expected: typeof expected === 'string' ? expected : expected[proof],
    given: () => verifiedBy(proof, given),
    member,
  }));
}

/** Every refusal of the given checks, or of all checks, such as `Waiting Settling`. */
export function refusals(...names: readonly CheckName[]): ReadonlySet<string> {
  const rows = (names.length > 0 ? names : removalChecks.map(([name]) => name)).flatMap((name) => table[name]);
  const outcomes = rows.flatMap(([, expected]) => (typeof expected === 'string' ? expected : Object.values(expected)));
  return new Set(outcomes.filter((outcome) => outcome !== removed));
}
