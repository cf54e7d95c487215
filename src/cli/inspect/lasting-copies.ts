import { differencesAfter, comparisonFailureOf } from '../../membership/model/copies.ts';
import type { CopyComparison, CopyDifference } from '../../membership/model/copies.ts';
import type { Context } from '../../membership/state/context.ts';
import { neverCompared } from '../../membership/state/copy-history.ts';
import type { Sleep, StoreDriver } from '../../stores/common/driver.ts';

const comparisons = 3;
/** Milliseconds before each repeat of a comparison without a result. A busy server fails its health check for a moment. */
const retryPauses = [250, 1000];

/** The operator waits for a difference to last over several polls. The plugin has only one, and repeats the comparison. */
export function withLastingCopies(driver: StoreDriver): StoreDriver {
  const { compareCopies } = driver;
  if (!compareCopies) return driver;
  return {
    ...driver,
    compareCopies: async (nodes, sleep) => {
      const compare = async () => withRetries(async () => compareCopies(nodes, sleep), sleep);
      const first = await compare();
      if (first.kind === 'unknown') return first;
      let { differences = [] } = first;
      for (let count = 1; count < comparisons && differences.length > 0; count++) {
        const groups = new Set(differences.map(({ group }) => group));
        differences = differencesAfter(differences, await compare()).filter(({ group }) => groups.has(group));
      }
      return { ...first, differences };
    },
  };
}

async function withRetries(compare: () => Promise<CopyComparison>, sleep: Sleep): Promise<CopyComparison> {
  let comparison = await compare();
  for (const pause of retryPauses) {
    if (comparisonFailureOf(comparison) === undefined) break;
    await sleep(pause);
    comparison = await compare();
  }
  return comparison;
}

/** For the polls of a restart, which compares the copies before each pod. */
export function withoutCopies(driver: StoreDriver): StoreDriver {
  const { compareCopies: _, ...rest } = driver;
  return rest;
}

/** Adds the differences that a RaftCluster records, unless this query has shown those copies to be equal. */
export function withRecordedDifferences(context: Context, recorded: readonly CopyDifference[] = []): Context {
  if (recorded.length === 0) return context;
  const { facts, memory, now } = context;
  const { copies = neverCompared } = memory;
  const added = differencesAfter(recorded, facts.copies?.comparison)
    .filter(({ group }) => copies.differences.every((own) => own.group !== group))
    .map((each) => ({ ...each, since: now.monotonic, isLasting: false }));
  return { ...context, memory: { ...memory, copies: { ...copies, differences: [...copies.differences, ...added] } } };
}
