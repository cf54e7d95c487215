/** Never runs. `tsc` fails on each `@ts-expect-error` whose line compiles, so these prove what a removal check cannot read. */
import type { removalChecks } from '../../../src/membership/checks/removal-checks.ts';
import type { CheckTable } from '../../../src/membership/model/check.ts';
import { isCrashLooping } from '../../../src/membership/model/observation.ts';
import type { RemovalContext } from '../../../src/membership/state/context.ts';
import type { Target } from '../../../src/membership/state/target.ts';

declare const checks: typeof removalChecks;
declare const facts: RemovalContext['facts'];
declare function use(value: unknown): void;

use(checks satisfies CheckTable<Target, RemovalContext>);

const pod = facts.pods.get('arc-0');
use(typeof pod === 'object' && pod.terminating);
// @ts-expect-error A pod's health is no evidence for a removal.
use(typeof pod === 'object' && pod.ready);
// @ts-expect-error Another function cannot read it for the check either.
use(isCrashLooping('arc-0', facts));

const set = facts.sets.get('arc');
use(typeof set === 'object' && set.replicas);
// @ts-expect-error What the pod template suggests is only for advice.
use(typeof set === 'object' && set.startup);

// @ts-expect-error PVCs are only for advice.
use(facts.pvcs);
