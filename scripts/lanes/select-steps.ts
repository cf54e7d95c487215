import type { Step } from '../steps/step.ts';

/** The steps whose names match `pattern`, with their dependencies. A step that is in several lanes is returned once. */
export function selectSteps(steps: readonly Step[], pattern: string): readonly Step[] {
  const byName = new Map(steps.map((step) => [step.name, step]));
  const selected = new Set([...byName.keys()].filter((name) => new RegExp(pattern).test(name)));
  if (selected.size === 0) throw new RangeError(`No step matches ${pattern}. \`make test-list\` lists the steps.`);
  // A Set also iterates over entries that are added meanwhile.
  for (const name of selected) for (const dependency of byName.get(name)?.after ?? []) selected.add(dependency);
  return [...byName.values()].filter(({ name }) => selected.has(name));
}
