import { describeCertificate } from '../../api/advice/certificates.ts';
import type { CertificateStatus } from '../../api/certificates.ts';
import type { ReadResult } from '../../membership/model/evidence.ts';
import { certificatesIn, endOf } from '../../ports/certificates.ts';
import type { Certificate } from '../../ports/certificates.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Handshake } from '../../ports/http.ts';
import type { ReportedCertificate } from '../../stores/common/driver.ts';
import { failed } from '../../stores/common/errors.ts';
import { dependenciesOf, mostUrgent, overdueAt, certificateStatusOf } from './certificate-dates.ts';
import type { Dependency } from './certificate-dates.ts';
import type { Credentials } from './credentials.ts';

/**
 * Milliseconds between two reviews of a store with TLS. An open connection shows neither a changed Secret nor a replaced
 * certificate, so a review rereads the Secrets and reconnects to one pod.
 */
export const reviewInterval = 300_000;

export interface WatchedPod {
  readonly name: string;
  readonly uid: string;
}

interface PodState {
  readonly name: string;
  /** The last full handshake on each port. */
  readonly ports: Map<number, { readonly handshake: Handshake; readonly dependencies: readonly Dependency[] }>;
  /** The ports that need no new handshake. */
  readonly checked: Set<number>;
  /** What the store says about its own certificates. */
  reported: readonly Dependency[];
  /** The outcome of the last read. */
  last: 'view' | 'tls' | 'other';
  /** When it last had its turn, in monotonic milliseconds. */
  reviewedAt: number;
}

/**
 * Knows the certificates that one RaftCluster's connections depend on, from the handshakes that opened them, and decides
 * when a handshake must be repeated. Polls between two reviews cause none.
 */
export class CertificateWatch {
  readonly #clock: Clock;
  /** By UID. */
  readonly #pods = new Map<string, PodState>();
  #ca: { readonly pem: string | undefined; readonly certificates: readonly Certificate[] } | undefined;
  #client: { readonly pem: string | undefined; readonly certificates: readonly Certificate[] } | undefined;
  /** When the Secrets were last read, in wall milliseconds. */
  #readAt = 0;
  /** When a pod last had its turn, in monotonic milliseconds. */
  #turnAt: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#turnAt = clock.now().monotonic;
  }

  /** The value of `status.certificates`. */
  get status(): CertificateStatus[] | undefined {
    if (this.#isIdle) return undefined;
    const all = [...this.#pods.values()].flatMap((pod) => this.#statusOf(dependenciesIn(pod), pod.name));
    const urgent = mostUrgent([...all, ...this.#statusOf(this.#ownCertificates())]);
    return urgent.length === 0 ? undefined : urgent;
  }

  /** When a certificate next becomes overdue or expires, which needs a review, in wall milliseconds. It may have passed. */
  get nextDeadline(): number {
    if (this.#isIdle) return Infinity;
    const all = [...[...this.#pods.values()].flatMap(dependenciesIn), ...this.#ownCertificates()];
    return Math.min(...all.flatMap((each) => [overdueAt(each), endOf(each)]).filter((at) => at > this.#readAt));
  }

  /** When the next pod has its turn, which needs a review, in monotonic milliseconds. */
  get nextTurn(): number {
    return this.#turnAt + reviewInterval;
  }

  /** Takes the Secrets that were just read, and selects the pods whose certificates the next poll verifies again. */
  review(credentials: Credentials): void {
    const { wall, monotonic } = this.#clock.now();
    const { ca, client } = credentials.kind === 'read' ? credentials : {};
    if (ca !== this.#ca?.pem || client?.cert !== this.#client?.pem) {
      this.#ca = { pem: ca, certificates: certificatesIn(ca) };
      // A chain may include an expired certificate that no server needs.
      const own = certificatesIn(client?.cert).filter((each, index) => index === 0 || endOf(each) > wall);
      this.#client = { pem: client?.cert, certificates: own };
      this.recheckAll();
    }
    this.#readAt = wall;
    const pods = [...this.#pods.values()];
    for (const pod of pods)
      if (pod.last === 'tls' || dependenciesIn(pod).some((each) => wall >= overdueAt(each))) pod.checked.clear();
    if (monotonic < this.nextTurn) return;
    this.#turnAt = monotonic;
    const [next] = pods.filter(({ last }) => last === 'view').toSorted((a, b) => a.reviewedAt - b.reviewedAt);
    if (!next) return;
    next.reviewedAt = monotonic;
    next.checked.clear();
  }

  recheckAll(): void {
    for (const { checked } of this.#pods.values()) checked.clear();
  }

  /** Forgets all other pods. */
  keepOnly(pods: readonly WatchedPod[]): void {
    if (this.#isIdle) return;
    const uids = new Set(pods.map(({ uid }) => uid));
    for (const uid of this.#pods.keys()) if (!uids.has(uid)) this.#pods.delete(uid);
  }

  /** Whether this port needs a full handshake now. True only once, so the caller must attempt it. */
  takeHandshake(pod: WatchedPod, port: number): boolean {
    const { checked } = this.#stateOf(pod);
    const isDue = !checked.has(port);
    checked.add(port);
    return isDue;
  }

  recordHandshake(pod: WatchedPod, port: number, handshake: Handshake): void {
    const { ports } = this.#stateOf(pod);
    if (ports.get(port)?.handshake === handshake) return;
    const dependencies = dependenciesOf(handshake, this.#ca?.certificates ?? [], this.#clock.now().wall);
    ports.set(port, { handshake, dependencies });
  }

  /** A store does not report when a certificate was issued, so its lifetime counts from the earliest known load. */
  recordReported(pod: WatchedPod, certificates: readonly ReportedCertificate[]): void {
    if (this.#isIdle && certificates.length === 0) return;
    const known = [...this.#pods.values()].flatMap(({ reported }) => reported);
    const seenAt = this.#clock.now().wall;
    this.#stateOf(pod).reported = certificates.map(({ loadedAt, notAfter }) => {
      const earlier = known.filter((each) => each.notAfter === notAfter).map(({ notBefore }) => notBefore);
      return { role: 'Server', subject: '', notBefore: Math.min(loadedAt, ...earlier), notAfter, seenAt };
    });
  }

  /**
   * The result of a read, or a failure if new connections to the pod cannot work. A NATS server may respond on its monitor
   * port although its client port is unusable.
   */
  vet(pod: WatchedPod, read: ReadResult): ReadResult {
    if (this.#isIdle) return read;
    const state = this.#stateOf(pod);
    const problem = read.kind === 'view' || isTlsFailure(read) ? this.#problemOf(state, read) : undefined;
    const result = this.#withOwnCa(problem ?? read);
    const last = result.kind === 'view' ? 'view' : isTlsFailure(result) ? 'tls' : 'other';
    // The other pods may have the same problem behind their open connections.
    if (last === 'tls' && state.last !== 'tls') this.recheckAll();
    state.last = last;
    return result;
  }

  /** A store without TLS costs nothing. */
  get #isIdle(): boolean {
    return this.#pods.size === 0 && this.#client?.pem === undefined;
  }

  #problemOf(pod: PodState, read: ReadResult): ReadResult | undefined {
    const now = this.#clock.now().wall;
    const over = [...dependenciesIn(pod), ...this.#ownCertificates()].filter((each) => now >= endOf(each));
    const [expired] = mostUrgent(this.#statusOf(over));
    // Callers add the last full stop.
    if (expired) return failed('tls', describeCertificate(expired).slice(0, -1));
    // Without a CA in the spec, this is a setting that the operator lacks, and says nothing about the store.
    if (read.kind !== 'view' || this.#ca?.pem === undefined) return undefined;
    const [port] = pod.ports.entries().find(([, { handshake }]) => handshake.rejection === 'unknownCa') ?? [];
    if (port === undefined) return undefined;
    const message = `TLS failed on port ${port}: the server certificate is signed by an unknown CA`;
    return failed('tls', message, { kind: 'CaUnknown' });
  }

  /** The advice on a lack of trust depends on whether the spec names a CA, which no driver knows. */
  #withOwnCa(result: ReadResult): ReadResult {
    if (result.kind !== 'failed' || this.#ca?.pem === undefined) return result;
    const kind = result.fact?.kind;
    return kind === 'CaUnknown' || kind === 'ClientCertificateRejected'
      ? { ...result, fact: { kind, hasCa: true } }
      : result;
  }

  #ownCertificates(): readonly Dependency[] {
    return (this.#client?.certificates ?? []).map((each) => ({ ...each, role: 'Client', seenAt: this.#readAt }));
  }

  #statusOf(dependencies: readonly Dependency[], pod?: string): readonly CertificateStatus[] {
    const now = this.#clock.now().wall;
    return dependencies.flatMap((each) => certificateStatusOf(each, now, pod) ?? []);
  }

  #stateOf({ name, uid }: WatchedPod): PodState {
    const known = this.#pods.get(uid);
    if (known) return known;
    const reviewedAt = this.#clock.now().monotonic;
    const state: PodState = { name, ports: new Map(), checked: new Set(), reported: [], last: 'other', reviewedAt };
    this.#pods.set(uid, state);
    return state;
  }
}

function dependenciesIn({ ports, reported }: PodState): readonly Dependency[] {
  return [...[...ports.values()].flatMap(({ dependencies }) => dependencies), ...reported];
}

function isTlsFailure(result: ReadResult): boolean {
  return result.kind === 'failed' && result.failure === 'tls';
}
