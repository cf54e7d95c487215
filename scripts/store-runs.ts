/** The runs of Jest for one store, as `e2e-stores.ts` and the long lane select them. */
import { labelOf, versionVariable } from '../test/e2e/harness/run/store-versions.ts';
import { storeNames, stores, type StoreName } from '../test/e2e/stores.ts';
import { endToEnd } from './steps/commands.ts';
import type { Step } from './steps/step.ts';

export interface StoreRun {
  readonly store: StoreName;
  /** Undefined for an emulated store. */
  readonly version: string | undefined;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** The arguments are stores, each followed by any of its versions. Versions before the first store are etcd's. */
export function storeRuns(args: readonly string[], env: Environment): readonly StoreRun[] {
  const requested = new Map<StoreName, readonly string[]>();
  let current: StoreName = 'etcd';
  for (const arg of args.filter((text) => text !== '')) {
    const isVersion = /^v?\d/.test(arg);
    if (!isVersion) current = storeNamed(arg);
    requested.set(current, [...(requested.get(current) ?? []), ...(isVersion ? [arg] : [])]);
  }
  if (requested.size === 0) throw new RangeError(`Name a store: ${storeNames.join(', ')}.`);
  return [...requested].flatMap(([store, versions]) =>
    versionsOf(store, versions, env).map((version) => ({ store, version })),
  );
}

/** All of a run's tests, or those that match `only`. */
export function storeStep(run: StoreRun, only?: readonly string[]): Step {
  const { store, version = '' } = run;
  const versions = Object.fromEntries(storeNames.map((name) => [versionVariable(name), name === store ? version : '']));
  // Every store has at least seven scenarios.
  const all = { titles: [titlePattern(run, undefined)], atLeast: 7 };
  const step = endToEnd(
    `${labelOf(store, version)}: ${only ? 'selected' : 'all'} scenarios`,
    '(e2e|plugin|restart|charts)',
    {
      select: only ? { titles: only.map((title) => titlePattern(run, title)) } : all,
      env: { SCENARIOS: 'every store', ...versions },
    },
  );
  return { ...step, shown: /is skipped|^read back / };
}

/**
 * The `--testNamePattern` for a run's scenarios and its tests of the plugin. Jest ignores case. In `only`, `^` may skip the
 * store's label.
 */
export function titlePattern({ store, version }: StoreRun, only: string | undefined): string {
  const prefix = `${labelOf(store, version).replaceAll('.', '\\.')}, `;
  // Arc's scenarios have no label. They start with a number or a word and a colon, unlike the plugin's tests.
  const scenarios = store === 'arc' ? `(?!the plugin )[^,:]+:` : prefix;
  const all = `^${scenarios}|chart: .*${store}`;
  if (only === undefined) return all;
  const anchored = new RegExp(only).source.replaceAll(/(?<![[\\])\^/g, `(?<=^|^${prefix})`);
  return `^(?=.*(?:${all})).*(?:${anchored})`;
}

function storeNamed(text: string): StoreName {
  const found = storeNames.find((name) => name === text.toLowerCase());
  if (found === undefined) throw new RangeError(`Unknown store "${text}". The stores are ${storeNames.join(', ')}.`);
  return found;
}

function versionsOf(store: StoreName, given: readonly string[], env: Environment): readonly (string | undefined)[] {
  const { server, versions } = stores[store];
  if (server === 'emulated') {
    if (given.length > 0) throw new RangeError(`${store} is emulated and has no versions. Omit "${given.join(' ')}".`);
    return [undefined];
  }
  const { binaryVariable } = server;
  if (binaryVariable !== undefined && env[binaryVariable]) {
    if (given.length > 0) throw new RangeError(`Give either a version of ${store} or ${binaryVariable}, not both.`);
    return ['binary'];
  }
  const chosen = given.length > 0 ? given : (env[versionVariable(store)]?.match(/\S+/g) ?? versions);
  const unknown = chosen.find((version) => !versions.includes(version));
  if (unknown === undefined) return [...new Set(chosen)];
  const hint = binaryVariable === undefined ? '' : ` For another one, set ${binaryVariable} to its executable.`;
  throw new RangeError(`Unknown version "${unknown}" of ${store}. The versions are ${versions.join(', ')}.${hint}`);
}
