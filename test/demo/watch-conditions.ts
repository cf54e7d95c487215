import { conditions } from '../../src/api/conditions.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import type { Stage } from './stage.ts';
import { watchWithKubectl } from './watch-kubectl.ts';

/** With `--watch`, kubectl evaluates a `range` only for the first version. */
const JSONPATH = '{.status.conditions}{"\\n"}';

export interface ConditionWatch {
  /** Resolves when the newest status has this condition, such as `Ready=True`. */
  has(condition: string): Promise<void>;
  stop(): void;
}

/** Reports the conditions whose status changes, from the first version of the RaftCluster on. */
export async function watchConditions(stage: Stage, onChange: (changes: string) => void): Promise<ConditionWatch> {
  let newest: readonly string[] = [];
  const stop = watchWithKubectl(stage, [`--output=jsonpath=${JSONPATH}`], (line) => {
    const before = newest;
    const after = conditions.parse(JSON.parse(line)).map(({ type, status }) => `${type}=${status}`);
    newest = after;
    const dropped = before.map(typeOf).filter((type) => !after.map(typeOf).includes(type));
    const changes = [...after.filter((each) => !before.includes(each)), ...dropped.map((type) => `${type} cleared`)];
    if (before.length > 0 && changes.length > 0) onChange(changes.join(', '));
  });
  const has = async (condition: string): Promise<void> => {
    await waitUntil(`the condition ${condition}`, { timeout: 20_000 }, () => newest.includes(condition));
  };
  await has('Ready=True');
  return { has, stop };
}

function typeOf(condition: string): string {
  return condition.slice(0, condition.indexOf('='));
}
