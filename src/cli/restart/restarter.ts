import { render } from '../../api/advice/message.ts';
import type { Message } from '../../api/advice/message.ts';
import { evidence, sentences, text } from '../../api/advice/text.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import type { EvictPod, TransferLeadership } from '../../membership/model/action.ts';
import { labelIn } from '../../membership/model/identity.ts';
import { planRestart } from '../../membership/plan/disruption/restart/restart.ts';
import type { DeletePod, RestartPlan } from '../../membership/plan/disruption/restart/restart.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import { CommandError, RefusedError } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import { whyAwaited } from '../operation/awaited-pod.ts';
import { deleteGuarded } from '../operation/guarded-deletion.ts';
import type { OperationLease } from '../operation/lease.ts';
import { stalledChange } from '../operation/operator-facts.ts';
import { maxAge, maxTransfers, pollInterval, usualWait } from '../operation/pace.ts';
import { refusalFor } from './prepare.ts';
import { lostMember } from './rejoin.ts';
import type { LostMember } from './rejoin.ts';
import type { PodSelection } from './selection.ts';
import type { Poll, StoreConnection } from '../operation/store.ts';

export interface RestarterOptions {
  readonly session: Pick<Session, 'api' | 'clock' | 'namespace'>;
  readonly store: Pick<StoreConnection, 'poll' | 'withData' | 'isUnchanged' | 'transfer'>;
  readonly leases: readonly Pick<OperationLease, 'set' | 'acquire' | 'renew' | 'release'>[];
  readonly selection: PodSelection;
  /** Milliseconds to wait after the last eviction. */
  readonly timeout: number;
  readonly interrupted: AbortSignal;
  readonly log: (line: Message) => void;
}

/** The API server reports these as internal errors, although it has not touched the pod. */
const refusedWith500 =
  /: 500 (This pod has more than one PodDisruptionBudget|Internal error occurred: failed calling webhook)/;

const wording = {
  EvictPod: { noun: 'eviction', participle: 'evicted', done: 'Evicted' },
  DeletePod: { noun: 'deletion', participle: 'deleted', done: 'Deleted stopped' },
} as const;

/** Executes a restart. Each round polls, plans and takes at most one action. */
export class Restarter {
  readonly evicted: string[] = [];
  readonly #options: RestarterOptions;
  #failingSince: RestartPlan['failingSince'];
  #lost: LostMember | undefined;
  #transfers = 0;
  /** The start or the last eviction, in monotonic milliseconds. */
  #waitingSince = 0;
  /** An eviction without a definite response may still take effect. */
  #isInDoubt = false;

  constructor(options: RestarterOptions) {
    this.#options = options;
  }

  /** What the user should do after `run` has failed. */
  get nextStep(): string {
    return this.#lost?.needsRepair === true
      ? `Restarting cannot bring pod ${this.#lost.pod} back. Make it a member first, and then continue.`
      : 'Run the same command again to continue it.';
  }

  /** Returns once every pod is back. Throws `RefusedError` if it must not continue. */
  async run(): Promise<void> {
    const { leases, selection, interrupted } = this.#options;
    let isFinished = false;
    try {
      for (const lease of leases) await lease.acquire(interrupted);
      for (const lease of leases) await lease.renew(selection.progress.get(lease.set.name));
      await this.#repeat();
      isFinished = true;
    } catch (error) {
      throw interrupted.aborted && error === interrupted.reason ? new CommandError('Interrupted.') : error;
    } finally {
      // A Lease that is not released expires, which makes the next restart wait.
      const releasable = this.#isInDoubt ? [] : leases;
      await Promise.allSettled(
        releasable.map(async (lease) => lease.release(isFinished && selection.progress.has(lease.set.name))),
      );
    }
  }

  async #repeat(): Promise<void> {
    const { session, timeout, interrupted, log } = this.#options;
    const { clock } = session;
    this.#waitingSince = clock.now().monotonic;
    // A pod that restarts goes back and forth between states.
    const shown = new Set<string>();
    for (; ; await clock.sleep(pollInterval, interrupted)) {
      const outcome = await this.#round().catch((error: unknown) => {
        if (!(error instanceof KubeError)) throw error;
        this.#failingSince = undefined;
        return { wait: error.message };
      });
      if (outcome === 'done') return;
      if (outcome === 'acted') {
        shown.clear();
        continue;
      }
      const wait = inTermsOfFlags(outcome.wait);
      if (this.#waited >= timeout) throw new RefusedError(text`Timed out. ${wait}`);
      if (!shown.has(render(wait))) log(text`Waiting: ${wait}`);
      shown.add(render(wait));
    }
  }

  get #waited(): number {
    return this.#options.session.clock.now().monotonic - this.#waitingSince;
  }

  async #round(): Promise<'done' | 'acted' | { readonly wait: Message }> {
    const { session, store, selection, timeout, interrupted } = this.#options;
    await this.#renew();
    const poll = await store.poll();
    const restart = { ...selection, ...poll, failingSince: this.#failingSince, now: session.clock.now() };
    const plan = planRestart(poll.cluster, restart);
    const checked = plan.isDue ? planRestart((await store.withData(poll, selection.selected)).cluster, restart) : plan;
    const { next } = checked;
    this.#failingSince = plan.failingSince;
    this.#lost = lostMember(poll.cluster, selection);
    if (next.kind === 'done') return 'done';
    if ('message' in next) {
      if (next.kind === 'refused') throw refusalFor(next, checked, poll.cluster);
      if (this.#lost) return { wait: this.#lost.message };
      const cause = next.pod && whyAwaited(next.pod, poll, this.#waited >= Math.min(usualWait, timeout));
      return { wait: sentences(stalledChange(poll) ?? explain(next.message, poll.cluster), cause) };
    }
    const [isUnchanged] = await Promise.all([store.isUnchanged(poll), this.#renew()]);
    if (!isUnchanged) return { wait: 'A pod changed during the last poll.' };
    if (poll.age() > maxAge) return { wait: `Reading the store took more than ${maxAge / 1000}s.` };
    interrupted.throwIfAborted();
    return next.kind === 'TransferLeadership' ? this.#transfer(poll, next) : this.#replace(poll, next);
  }

  async #renew(): Promise<void> {
    await Promise.all(this.#options.leases.map(async (lease) => lease.renew()));
  }

  async #replace(
    poll: Poll,
    { kind, pod, podUid }: EvictPod | DeletePod,
  ): Promise<'acted' | { readonly wait: Message }> {
    const { session, selection, log } = this.#options;
    const { noun, participle, done } = wording[kind];
    const stopped = kind === 'DeletePod' && poll.snapshot.pods.get(pod);
    try {
      if (stopped) await deleteGuarded(session.api, 'pod', stopped);
      else await session.api.evict({ namespace: session.namespace, name: pod, uid: podUid });
    } catch (error) {
      if (!(error instanceof KubeError)) throw error;
      const response = evidence('the API server', error.message);
      // A budget refuses, or the pod has changed.
      if ([404, 409, 429].includes(error.status ?? 0))
        return { wait: text`Pod ${pod} was not ${participle}. ${response}` };
      this.#isInDoubt = error.code !== 'invalid' && !refusedWith500.test(error.message);
      const outcome = this.#isInDoubt
        ? `The ${noun} of pod ${pod} has no known outcome`
        : `Pod ${pod} was not ${participle}`;
      throw new CommandError(text`${outcome}. ${response}`);
    }
    this.evicted.push(pod);
    this.#transfers = 0;
    this.#waitingSince = session.clock.now().monotonic;
    log(`Step ${this.evicted.length} of ${selection.selected.size}: ${done} pod ${pod}.`);
    return 'acted';
  }

  /** The next poll shows whether leadership moved. */
  async #transfer(poll: Poll, action: TransferLeadership): Promise<'acted' | { readonly wait: Message }> {
    const { store, log } = this.#options;
    const { pod } = action.leader;
    if (++this.#transfers > maxTransfers)
      throw new RefusedError(`Pod ${pod} is still the leader after ${maxTransfers} attempts to transfer leadership.`);
    const { kind, message } = await store.transfer(poll, action);
    if (kind !== 'done')
      return { wait: text`Pod ${pod} did not transfer leadership: ${evidence(`pod ${pod}`, message)}` };
    log(`Transferred leadership from ${pod} to ${labelIn(poll.cluster.context.raft.configuration, action.to)}.`);
    return 'acted';
  }
}
