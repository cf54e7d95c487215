/** Turns the arguments of `e2e-stores.ts` into runs of Jest. */
import { labelOf, versionVariable } from '../test/e2e/harness/run/store-versions.ts';
import { storeNames, stores, type StoreName } from '../test/e2e/stores.ts';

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
