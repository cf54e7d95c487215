import { render } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { text } from '../../../api/advice/text.ts';
import { KubeError } from '../../../kube/kube-error.ts';
import { ordinalIn } from '../../../membership/views/responses.ts';
import { pvcsOf } from '../../../membership/views/volumes.ts';
import { CommandError, messageOf, Refusal } from '../../io/outcome.ts';
import type { Session } from '../../kube/session.ts';
import type { RestartLease } from '../../restart/lease.ts';
import { maxAge, maxTransfers, pollInterval, usualWait } from '../../restart/pace.ts';
import type { Poll, Store } from '../../restart/store.ts';
import { managesLearner } from '../plan/etcd.ts';
import { execute } from './execute.ts';
import { holdFinalizer, undo } from '../hold.ts';
import { nextFor } from './next.ts';
import type { Next } from './next.ts';
import { lossRefusal } from '../plan/plan.ts';
import type { ReplacementRecord } from '../record.ts';
import type { Request } from '../request.ts';
import type { Action } from './steps.ts';
import { workloadOf } from '../read/subject.ts';

export interface ReplacerOptions {
  readonly session: Session;
  readonly store: Store;
  /** The caller holds them. */
  readonly leases: readonly RestartLease[];
  readonly request: Request;
  readonly records: readonly ReplacementRecord[];
  /** By pod name, what the user has seen and confirmed. */
  readonly accepted: ReadonlyMap<string, Accepted>;
  readonly waits: boolean;
  /** Milliseconds to wait after the last step. */
  readonly timeout: number;
  readonly interrupted: AbortSignal;
  readonly log: (line: Message) => void;
}

export interface Accepted {
  readonly losses: readonly string[];
  readonly isForced: boolean;
}

/** Milliseconds. Longer than an election. After that, a pod that we have stopped is given back to a store that needs it. */
const holdPatience = 15_000;
/** Milliseconds. Longer than a Vault pod takes to join and unseal, if it does that itself. */
const userPatience = 30_000;

/** Executes a replacement. Each round polls, plans and sends at most one write. */
export class Replacer {
  /** The steps that were taken. */
  readonly steps: { readonly kind: Action['kind']; readonly pod: string }[] = [];
  /** The pods whose old PVC and pod are gone. */
  readonly replaced = new Set<string>();
  readonly #options: ReplacerOptions;
  readonly #records: Map<string, ReplacementRecord>;
  readonly #cannotReturn = new Set<string>();
  /** By pod name, the UIDs of its data PVCs in the last round. */
  readonly #dataUids = new Map<string, readonly string[]>();
  readonly #shown = new Set<string>();
  /** Monotonic milliseconds. */
  #actedAt = 0;
  #blockedSince: number | undefined;
  /** Until then, a request without a known outcome may still change the members. */
  #quietUntil = 0;
  #transfers = 0;
  #lastStep = '';

  constructor(options: ReplacerOptions) {
    this.#options = options;
    this.#records = new Map(options.records.map((record) => [record.pod, record]));
  }

  /** The Leases must not be released while this is true. */
  get isInDoubt(): boolean {
    return this.#now < this.#quietUntil;
  }

  get keptVolumes(): readonly string[] {
    return [...this.replaced].flatMap((pod) => this.#records.get(pod)?.volumes ?? []);
  }

  /** Returns once every pod is back. If it throws, it has undone what can be undone. */
  async run(): Promise<void> {
    const { request, session, interrupted } = this.#options;
    try {
      for (const pod of request.pods) {
        [this.#actedAt, this.#transfers] = [this.#now, 0];
        for (let next = await this.#tryRound(pod); next !== 'done'; next = await this.#tryRound(pod))
          if (next === 'wait') await session.clock.sleep(pollInterval, interrupted);
      }
    } catch (error) {
      for (const pod of request.pods) await this.#undo(pod);
      throw error;
    }
    for (const pod of request.pods) await this.#save(pod, request.pods);
  }

  get #now(): number {
    return this.#options.session.clock.now().monotonic;
  }

  /** Every write is conditional on what was read, so one that fails can be decided again. */
  async #tryRound(pod: string): Promise<'done' | 'acted' | 'wait'> {
    try {
      return await this.#round(pod);
    } catch (error) {
      if (!(error instanceof KubeError) || error.code === 'invalid') throw error;
      return this.#wait(error.status === 409 ? 'An object changed during the last poll.' : error.message);
    }
  }

  async #round(turn: string): Promise<'done' | 'acted' | 'wait'> {
    const { session, store, request, leases, timeout, interrupted } = this.#options;
    interrupted.throwIfAborted();
    await Promise.all(leases.map(async (lease) => lease.renew()));
    const poll = await store.poll();
    const inspection = store.inspectionAt(poll);
    const isOverdue = this.#now - this.#actedAt >= Math.min(usualWait, timeout);
    const next = await nextFor(turn, { session, poll, inspection, request, records: this.#records, isOverdue });
    const { pod, step, old } = next;
    this.#observe(next);
    if (step === undefined) return 'done';
    const isLast = pod === request.pods.at(-1) && !managesLearner(workloadOf(pod, inspection).set, poll.operator);
    if (next.isJoining && isLast && !this.#options.waits) return 'done';
    if (step.kind === 'Objection') {
      const error = step.verdict === 'findings' ? Refusal : CommandError;
      return this.#blocked(step.message, this.#patienceWith(next), error);
    }
    if (step.kind === 'NeedsUser') return this.#blocked(step.message, userPatience, Refusal);
    this.#blockedSince = undefined;
    if (old) this.#requireConsent(old);
    if (step.kind === 'Wait') return this.#wait(step.message);
    if (this.isInDoubt) return this.#wait('The last request may still take effect.');
    // The operator records each of its changes before it sends it.
    if (changesMembers(step) && poll.operator?.isSending === true)
      return this.#wait(`The operator is changing the members of RaftCluster ${poll.operator.name}.`);
    const [isUnchanged] = await Promise.all([store.isUnchanged(poll), ...leases.map(async (lease) => lease.renew())]);
    if (!isUnchanged) return this.#wait('A pod changed during the last poll.');
    if (poll.age() > maxAge) return this.#wait(`Reading the store took more than ${maxAge / 1000}s.`);
    interrupted.throwIfAborted();
    return this.#act(step, pod, poll);
  }

  #observe({ pod, old, isJoining }: Next): void {
    if (isJoining) this.replaced.add(pod);
    if (!old) return;
    const { cluster, members, record, volumes } = old.subject;
    this.#dataUids.set(
      pod,
      volumes.data.map(({ uid }) => uid),
    );
    const isRemoved = record?.member !== undefined && members.every(({ id }) => id !== record.member);
    if (isRemoved && cluster.context.state.committed) this.#cannotReturn.add(pod);
  }

  /** A pod that could restore the store is released soon. After the point of no return, only waiting is left. */
  #patienceWith({ pod, old }: Next): number {
    const subject = old?.subject;
    if (!subject?.pod.terminating) return usualWait;
    const canReturn = !this.#cannotReturn.has(pod) && subject.volumes.data.some(({ isDeleting }) => !isDeleting);
    if (!subject.hasStopped) return Infinity;
    return subject.isHeld && canReturn ? holdPatience : usualWait;
  }

  #requireConsent({ subject, plan }: NonNullable<Next['old']>): void {
    const { name } = subject.pod;
    const accepted = this.#options.accepted.get(name);
    const losses = [...(plan?.losses ?? []), ...(plan?.unkept ?? [])];
    if (losses.some((loss) => accepted?.losses.includes(loss) !== true))
      throw new Refusal(text`The confirmed plan for pod ${name} did not list all of this. ${lossRefusal(losses)}`);
    if (subject.isStranded && accepted?.isForced !== true)
      throw new Refusal(`The node of ${name} does not respond, and the confirmed plan force-deletes no pod.`);
  }

  #blocked(message: Message, patience: number, error: typeof CommandError): 'wait' {
    if (patience === Infinity) this.#blockedSince = undefined;
    else if (this.#now - (this.#blockedSince ??= this.#now) >= patience) throw new error(message);
    return this.#wait(message);
  }

  #wait(message: Message): 'wait' {
    const { timeout, log } = this.#options;
    if (this.#now - this.#actedAt >= timeout) throw new Refusal(text`Timed out. ${message}`);
    if (!this.#shown.has(render(message))) log(text`Waiting: ${message}`);
    this.#shown.add(render(message));
    return 'wait';
  }

  async #act(action: Action, pod: string, poll: Poll): Promise<'acted' | 'wait'> {
    const { session, store, log } = this.#options;
    if (action.kind === 'Record') {
      await this.#store({ ...action.record, updatedAt: session.clock.now().wall });
      return 'acted';
    }
    if (action.kind === 'TransferLeadership' && ++this.#transfers > maxTransfers)
      throw new Refusal(`Pod ${pod} is still the leader after ${maxTransfers} attempts to transfer leadership.`);
    const { kind, message } = await execute(action, { api: session.api, store, poll, pod }).catch((error: unknown) => {
      if (action.kind === 'DeletePvc' && error instanceof KubeError && error.status !== 409)
        this.#cannotReturn.add(pod);
      throw error;
    });
    if (kind === 'unknown') this.#quietUntil = this.#now + poll.cluster.context.traits.maxRequestLifetime;
    if (kind !== 'sent') return this.#wait(message);
    if (render(message) === this.#lastStep) return this.#wait('The last step has not taken effect yet.');
    this.#lastStep = render(message);
    this.steps.push({ kind: action.kind, pod });
    this.#actedAt = this.#now;
    this.#shown.clear();
    log(message);
    return 'acted';
  }

  /** No step may rest on a record that the Lease does not have. */
  async #store(record: ReplacementRecord): Promise<void> {
    await this.#save(record.pod, [record.pod], [record]);
    this.#records.set(record.pod, record);
  }

  /** Writes the records of this pod's StatefulSet, without those of `dropped`. */
  async #save(pod: string, dropped: readonly string[], added: readonly ReplacementRecord[] = []): Promise<void> {
    const lease = this.#leaseOf(pod);
    const kept = [...this.#records.values()].filter(
      (each) => !dropped.includes(each.pod) && this.#leaseOf(each.pod) === lease,
    );
    const all = [...kept, ...added];
    await lease?.recordReplacements(all.length > 0 ? JSON.stringify(all) : null);
  }

  #leaseOf(pod: string): RestartLease | undefined {
    return this.#options.leases.find(({ set }) => ordinalIn(set.name, pod) !== undefined);
  }

  async #undo(pod: string): Promise<void> {
    const { session, log } = this.#options;
    const { api, namespace, clock } = session;
    const [record, lease] = [this.#records.get(pod), this.#leaseOf(pod)];
    const dataUids = this.#dataUids.get(pod) ?? record?.pvcUids;
    if (!dataUids || !lease) return;
    const unfinished = { namespace, pod, pvcs: pvcsOf(lease.set, pod), dataUids };
    try {
      // This fails if another run has taken over.
      await (record ? this.#store({ ...record, updatedAt: clock.now().wall }) : lease.renew());
      const result = await undo(api, { ...unfinished, cannotReturn: this.#cannotReturn.has(pod) });
      if (result === 'released') log(`Released pod ${pod}, which restarts on its old volume.`);
      if (result === 'stopped') log(`Pod ${pod} stays stopped (finalizer ${holdFinalizer}) until you continue.`);
    } catch (error) {
      log(text`Pod ${pod} may stay stopped (finalizer ${holdFinalizer}) until you continue. ${messageOf(error)}`);
    }
  }
}

function changesMembers({ kind }: Action): boolean {
  return ['RemoveMember', 'DisarmAlarm', 'AddLearner', 'PromoteLearner'].includes(kind);
}
