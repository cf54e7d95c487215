import { DamagedCopy } from './damaged-copy.ts';
import type { Defect } from './defect.ts';
import { type Finding, runSearch } from './run-search.ts';
import { type Search, searchesFor } from './searches.ts';

export interface Catch {
  readonly defect: Defect;
  /** The search that found it, with the place and message. Undefined if none did. */
  readonly found: (Finding & { readonly search: Search }) | undefined;
  /** Set if there is no result, because the defect is stale or a search itself failed. */
  readonly broken: string | undefined;
  readonly seconds: number;
}

export interface HuntOptions {
  /** The time limit for all searches of one defect, in milliseconds. */
  readonly limit: number;
  /** Runs only the searches with this name. */
  readonly by?: string | undefined;
}

/** Plants one defect, and runs searches until one finds it. */
export async function hunt(defect: Defect, { limit, by }: HuntOptions): Promise<Catch> {
  const startedAt = performance.now();
  const signal = AbortSignal.timeout(limit);
  const caught = (found: Catch['found'], broken?: string): Catch => ({
    defect,
    found,
    broken,
    seconds: (performance.now() - startedAt) / 1000,
  });
  let copy: DamagedCopy | undefined;
  try {
    copy = await DamagedCopy.create(defect.edits);
    const chosen = searchesFor(defect).filter((search: Search) => by === undefined || search.name === by);
    for (const search of chosen) {
      const finding = await runSearch(search, copy.folder, signal);
      // A defect that names something which no longer exists crashes the operator, and so proves nothing about the search.
      if (finding?.what.includes(' is not defined') === true) return caught(undefined, finding.what);
      if (finding) return caught({ ...finding, search });
      if (signal.aborted) break;
    }
    return caught(undefined);
  } catch (error) {
    return caught(undefined, error instanceof Error ? error.message : String(error));
  } finally {
    copy?.remove();
  }
}
