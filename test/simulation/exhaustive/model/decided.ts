import { decide } from '../../../../src/membership/decide.ts';
import { cachedObservation, freshObservation } from './observed.ts';
import type { Responses, Inputs } from './observed.ts';
import { compactMemory, decisionTime, expandMemory } from './compact-memory.ts';
import type { CompactMemory } from './compact-memory.ts';
import type { Scope } from './state.ts';
import { withRecord } from '../../../../src/membership/model/action.ts';

/** The parts of the operator's decision that a state keeps. */
export interface Decided {
  readonly memory: Omit<CompactMemory, 'hasResponse'>;
  /** The member in the `status.removal` that would be written. */
  readonly removal: number | undefined;
  /** The member to remove: a candidate after cached reads, and confirmed after uncached reads. */
  readonly effect: number | undefined;
  /** A removal that finished. */
  readonly ended: { readonly member: number; readonly result: string } | undefined;
}

const moment = { monotonic: decisionTime, wall: Date.UTC(2027, 0, 1) };

/** Bounds the memory used by the cache of decisions. */
const maxCacheSize = 1_000_000;

/** Calls the operator's `decide`, memoized by its inputs. */
export class Decisions {
  readonly #environment;
  readonly #linearizable: boolean;
  readonly #cache = new Map<string, Decided>();
  #made = 0;

  constructor({ hasHeartbeats, linearizable }: Pick<Scope, 'hasHeartbeats' | 'linearizable'>) {
    this.#linearizable = linearizable;
    // A tick is slightly longer than the two intervals needed before a member's heartbeat timestamps can be compared.
    const heartbeatInterval = hasHeartbeats ? 4900 : null;
    this.#environment = {
      traits: {
        heartbeatInterval,
        maxRequestLifetime: 15_000,
        leavesRecords: false,
        data: { kind: 'raftLog' } as const,
        rejoins: true,
        removalRight: 'admin permission in Arc',
      },
      holder: 'operator',
    };
  }

  /** The number of calls to `decide`. */
  get made(): number {
    return this.#made;
  }

  decide(inputs: Inputs, memory: CompactMemory, isFresh: boolean): Decided {
    const { replicas, observed, pods, responses, removal } = inputs;
    const key = `${Number(isFresh)}${Number(observed)}${replicas} ${pods} ${keyOf(responses)} ${removal} ${memory.absenceTimers}${memory.flight}${Number(memory.isVerified)}${Number(memory.hasResponse)} ${memory.failures}`;
    const cached = this.#cache.get(key);
    if (cached) return cached;
    const decided = this.#decide(inputs, memory, isFresh);
    this.#made++;
    if (this.#cache.size === maxCacheSize) this.#cache.clear();
    this.#cache.set(key, decided);
    return decided;
  }

  #decide(inputs: Inputs, before: CompactMemory, isFresh: boolean): Decided {
    const hasHeartbeats = this.#environment.traits.heartbeatInterval !== null;
    const memory = expandMemory(before, inputs.removal, { leader: inputs.responses.leader ?? 0, hasHeartbeats });
    const decision = isFresh
      ? decide(freshObservation(inputs, this.#linearizable), memory, moment, this.#environment)
      : decide(cachedObservation(inputs, this.#linearizable), memory, moment, this.#environment);
    const action = decision.action?.kind === 'RemoveMember' ? decision.action : undefined;
    const { removal, removals } = action && isFresh ? withRecord(decision.status, action) : decision.status;
    const ended = removals?.at(-1);
    return {
      memory: compactMemory(decision.memory, before),
      removal: removal && ordinalOf(removal.member),
      effect: action && ordinalOf(action.id),
      ended: ended && { member: ordinalOf(ended.member), result: ended.result },
    };
  }
}

function keyOf({ late, leader, members, pending, responding }: Responses): string {
  return `${Number(late)}${leader}${pending} ${members} ${responding}`;
}

function ordinalOf(id: string): number {
  return Number(id.slice('arc-'.length));
}
