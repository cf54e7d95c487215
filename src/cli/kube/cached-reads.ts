import type { Api } from './api.ts';

export type Reads = Pick<Api, 'find' | 'list' | 'allows'>;

/** Sends each distinct request once, because all RaftClusters share the policies, and many share a namespace. */
export function cachedReads(api: Reads): Reads {
  return { find: once(api.find.bind(api)), list: once(api.list.bind(api)), allows: once(api.allows.bind(api)) };
}

function once<Arguments extends readonly unknown[], T>(read: (...args: Arguments) => T): (...args: Arguments) => T {
  const results = new Map<string, T>();
  return (...args) => {
    const key = JSON.stringify(args);
    const result = results.get(key) ?? read(...args);
    results.set(key, result);
    return result;
  };
}
