import { render } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { KubeError } from '../../../kube/kube-error.ts';
import { pvcsOf } from '../../../membership/views/volumes.ts';
import { CommandError, messageOf, RefusedError } from '../../io/outcome.ts';
import { Forbidden } from '../../kube/api.ts';
import type { Session } from '../../kube/session.ts';
import type { OperationLease } from '../../operation/lease.ts';
import { readOperator } from '../../operation/operator-facts.ts';
import { maxAge, maxTransfers, pollInterval, usualWait } from '../../operation/pace.ts';
import type { Poll, StoreConnection } from '../../operation/store.ts';
import { requireNewStorage } from '../end/kept-volumes.ts';
import { hookEffect, rollBack } from '../end/rollback.ts';
import { requireConsent } from '../plan/consent.ts';
import type { Consent } from '../plan/consent.ts';
import { holdFinalizer } from '../hold.ts';
import { managesLearner } from '../plan/etcd.ts';
import { workloadOf } from '../read/subject.ts';
import type { PodToReplace } from '../read/subject.ts';
import type { ReplacementRecord } from '../record.ts';
import type { Request } from '../request.ts';
import { execute } from './execute.ts';
import { Journal } from '../journal.ts';
import { nextFor } from './next.ts';
import type { Next } from './next.ts';
import type { ReplacementWrite } from './steps.ts';
import { Waiting } from './waiting.ts';

export interface ReplacerOptions {
  readonly session: Session;
  readonly store: StoreConnection;
  /** The caller acquires them. */
  readonly leases: readonly OperationLease[];
  readonly request: Request;
  readonly records: readonly ReplacementRecord[];
  /** By pod name. */
  readonly consent: ReadonlyMap<string, Consent>;
  readonly waits: boolean;
  /** Milliseconds to wait after the last step. */
  readonly timeout: number;
  readonly interrupted: AbortSignal;
  readonly log: (line: Message) => void;
}

type Progress = 'done' | 'acted' | 'wait';

/** Milliseconds. Longer than an election. After that, a pod that we have stopped is given back to a store that needs it. */
const holdPatience = 15_000;
/** Milliseconds. Longer than a Vault pod takes to join and unseal, if it does that itself. */
const userPatience = 30_000;

/** Executes a replacement. Each round polls, plans and sends at most one write. */
export class Replacer {
  /** The steps that were taken. */
  readonly steps: { readonly kind: ReplacementWrite['kind']; readonly pod: string }[] = [];
  /** The pods whose old PVC and pod are gone. */
  readonly replaced = new Set<string>();
  readonly #options: ReplacerOptions;
  readonly #journal: Journal;
  readonly #waiting: Waiting;
  /** By name, each old pod as it was last read. */
  readonly #subjects = new Map<string, PodToReplace>();
  /** The pods that a rollback must not release. */
  readonly #cannotReturn = new Set<string>();
  /** Until then, a request without a known outcome may still change the members. Monotonic milliseconds. */
  #quietUntil = 0;
  #finished: readonly string[] = [];
  #transfers = 0;
  #lastStep = '';

  constructor(options: ReplacerOptions) {
    this.#options = options;
    this.#journal = new Journal(options.leases, options.records);
    this.#waiting = new Waiting(options.session.clock, options.timeout, options.log);
  }

  get #isInDoubt(): boolean {
    return this.#options.session.clock.now().monotonic < this.#quietUntil;
  }

  get recordsOfReplaced(): readonly ReplacementRecord[] {
    return [...this.replaced].flatMap((pod) => this.#journal.records.get(pod) ?? []);
  }

  /** Returns once every pod is back, or another command has taken over. If it throws, it has undone what can be undone. */
  async run(): Promise<'finished' | 'superseded'> {
    const { pods } = this.#options.request;
    try {
      for (const pod of pods) await this.#replace(pod);
    } catch (error) {
      if (await this.#journal.isSuperseded()) return 'superseded';
      for (const pod of pods) await this.#rollBack(pod);
      throw error;
    }
    this.#finished = pods;
    return 'finished';
  }

  /** Keeps the Leases while a request may still take effect. The next run then waits until they expire. */
  async release(): Promise<void> {
    if (!this.#isInDoubt) await this.#journal.release(this.#finished);
  }

  async #replace(pod: string): Promise<void> {
    const { session, interrupted } = this.#options;
    this.#transfers = 0;
    this.#waiting.restart();
    for (;;) {
      const progress = await this.#round(pod).catch((error: unknown) => this.#retryAfter(error));
      if (progress === 'done' && !this.#isInDoubt) return;
      if (progress !== 'acted') await session.clock.sleep(pollInterval, interrupted);
    }
  }

  /** Every write is conditional on what was read, so one that fails can be decided again. */
  #retryAfter(error: unknown): 'wait' {
    if (!(error instanceof KubeError) || error.code === 'invalid') throw error;
    return this.#waiting.for(error.status === 409 ? 'An object changed during the last poll.' : error.message);
  }

  async #round(turn: string): Promise<Progress> {
    const { session, store, request, consent, waits, interrupted } = this.#options;
    interrupted.throwIfAborted();
    await this.#journal.renew();
    const poll = await store.poll();
    const inspection = store.inspectionAt(poll);
    const [{ records }, { isOverdue }] = [this.#journal, this.#waiting];
    const next = await nextFor(turn, { session, poll, inspection, request, records, isOverdue });
    const { pod, step, old, isJoining } = next;
    if (old) this.#observe(old.subject);
    const record = records.get(pod);
    if (isJoining) this.replaced.add(pod);
    if (isJoining && record) await requireNewStorage(session.api, record);
    const isLast = pod === request.pods.at(-1) && !managesLearner(workloadOf(pod, inspection).set, poll.operator);
    if (step === undefined || (isJoining && isLast && !waits && step.kind !== 'ReclaimVolume')) return 'done';
    if (step.kind === 'NeedsUser') return this.#waiting.blockedBy(new RefusedError(step.message), userPatience);
    if (step.kind === 'Objection')
      return this.#objected(
        next,
        step.verdict === 'findings' ? new RefusedError(step.message) : new CommandError(step.message),
      );
    this.#waiting.unblock();
    if (old) requireConsent(consent.get(pod), old.subject, old.plan);
    if (step.kind === 'Wait') return this.#waiting.for(step.message);
    const delay = await this.#whyNotNow(step, poll);
    if (delay !== undefined) return this.#waiting.for(delay);
    interrupted.throwIfAborted();
    return this.#act(step, pod, poll);
  }

  #observe(subject: PodToReplace): void {
    const { pod, cluster, members, record } = subject;
    this.#subjects.set(pod.name, subject);
    const isRemoved = record?.member !== undefined && members.every(({ id }) => id !== record.member);
    if (isRemoved && cluster.context.state.committed) this.#cannotReturn.add(pod.name);
  }

  /** A pod that could restore the store is released soon. After the point of no return, only waiting is left. */
  #objected({ pod, old }: Next, error: CommandError): 'wait' {
    const subject = old?.subject;
    if (subject?.pod.terminating === true && !subject.hasStopped) {
      // The objection may be the election that the stop has caused, and a release would not bring the pod back yet.
      this.#waiting.unblock();
      return this.#waiting.for(error.advice);
    }
    const hasData = subject?.volumes.data.some(({ isDeleting }) => !isDeleting) === true;
    const canReturn = subject?.isHeld === true && hasData && !this.#cannotReturn.has(pod);
    return this.#waiting.blockedBy(error, canReturn ? holdPatience : usualWait);
  }

  /** The last reads before a write. */
  async #whyNotNow({ kind }: ReplacementWrite, poll: Poll): Promise<string | undefined> {
    const { session, store } = this.#options;
    if (this.#isInDoubt) return 'The last request may still take effect.';
    const changesMembers = ['RemoveMember', 'DisarmAlarm', 'AddLearner', 'PromoteLearner'].includes(kind);
    const [isUnchanged, operator] = await Promise.all([
      store.isUnchanged(poll),
      changesMembers ? readOperator(session.api, poll.snapshot) : undefined,
      this.#journal.renew(),
    ]);
    // The operator records each of its changes before it sends it.
    const sender = changesMembers ? [poll.operator, operator].find((each) => each?.isSending === true) : undefined;
    if (sender) return `The operator is changing the members of RaftCluster ${sender.name}.`;
    if (!isUnchanged) return 'A pod changed during the last poll.';
    return poll.age() > maxAge ? `Reading the store took more than ${maxAge / 1000}s.` : undefined;
  }

  async #act(action: ReplacementWrite, pod: string, poll: Poll): Promise<Progress> {
    const { session, store, log } = this.#options;
    const { api, clock } = session;
    if (action.kind === 'Record') {
      await this.#journal.save({ ...action.record, updatedAt: clock.now().wall });
      return 'acted';
    }
    if (action.kind === 'TransferLeadership' && ++this.#transfers > maxTransfers)
      throw new RefusedError(`Pod ${pod} is still the leader after ${maxTransfers} attempts to transfer leadership.`);
    const { kind, message } = await execute(action, { api, store, poll, pod }).catch((error: unknown) => {
      const isRejected = error instanceof KubeError && error.status === 409;
      if (action.kind === 'DeletePvc' && !isRejected && !(error instanceof Forbidden)) this.#cannotReturn.add(pod);
      throw error;
    });
    if (kind === 'unknown') this.#quietUntil = clock.now().monotonic + poll.cluster.context.traits.maxRequestLifetime;
    if (kind !== 'sent') return this.#waiting.for(message);
    if (action.kind === 'RemoveMember') this.#cannotReturn.add(pod);
    const taken = `${pod}: ${render(message)}`;
    if (taken === this.#lastStep) return this.#waiting.for('The last step has not taken effect yet.');
    this.#lastStep = taken;
    this.steps.push({ kind: action.kind, pod });
    this.#waiting.restart();
    log(message);
    return 'acted';
  }

  async #rollBack(pod: string): Promise<void> {
    const { session, leases, log } = this.#options;
    const { api, namespace, clock } = session;
    const [record, subject] = [this.#journal.records.get(pod), this.#subjects.get(pod)];
    // The record is missing if its Lease was deleted.
    const pvcUids = record?.pvcUids ?? subject?.volumes.data.map(({ uid }) => uid);
    if (!pvcUids) return;
    const pvcs = leases.flatMap(({ set }) => pvcsOf(set, pod));
    try {
      // This fails if another run has taken over.
      await (record ? this.#journal.save({ ...record, updatedAt: clock.now().wall }) : this.#journal.renew());
      const result = await rollBack(api, { namespace, pod, pvcs, pvcUids, cannotReturn: this.#cannotReturn.has(pod) });
      const fate = subject?.isStranded === true ? 'keeps' : 'restarts on';
      if (result === 'released')
        log(sentences(`Released pod ${pod}, which ${fate} its old volume.`, record?.hasHook === true && hookEffect));
      if (result === 'stopped') log(`Pod ${pod} stays stopped (finalizer ${holdFinalizer}) until you continue.`);
    } catch (error) {
      log(text`Pod ${pod} may stay stopped (finalizer ${holdFinalizer}) until you continue. ${messageOf(error)}`);
    }
  }
}
