import type { Member, ReadResult, View } from '../../src/membership/model/evidence.ts';
import { currentProof, idOf, viewBy } from './proof.ts';
import type { Proof } from './proof.ts';

type Answer = Partial<View> | Exclude<ReadResult, { kind: 'view' }>;

/** The Raft nodes in the pods: a healthy store, unless a test changes it. */
export abstract class Nodes {
  configuration: Member[] = [];
  protected leaderId: string | undefined;
  protected readonly records = new Map<string, string | null>();
  readonly #answers = new Map<string, Answer>();
  readonly proof: Proof = currentProof();
  #term = 7n;
  #hasCommitted = true;

  /** The member id that the node of a pod should have. */
  protected abstract ownId(pod: string): string | undefined;

  member(id: string, suffrage: Member['suffrage'] = 'Voter', address = ''): this {
    this.configuration = [
      ...this.configuration.filter((member) => member.id !== id),
      { id, name: id, suffrage, address },
    ];
    this.records.set(id, this.records.get(id) ?? 'long ago');
    return this;
  }

  notMember(id: string): this {
    this.configuration = this.configuration.filter((member) => member.id !== id);
    return this;
  }

  leader(id: string | undefined): this {
    this.leaderId = id;
    this.#term += 1n;
    return this;
  }

  /** The leader has not committed an entry of its term, so its configuration is not verified. */
  commitsNothing(): this {
    this.#hasCommitted = false;
    return this;
  }

  /** What the leader's registry holds of a member. `undefined`: nothing. */
  heardFrom(id: string, lastHeard: string | null | undefined): this {
    if (lastHeard === undefined) this.records.delete(id);
    else this.records.set(id, lastHeard);
    return this;
  }

  /** The store reports no sign of life for its members. */
  keepsNoRecords(): this {
    this.records.clear();
    return this;
  }

  /** Overrides parts of a pod's response. */
  answers(pod: string, answer: Answer): this {
    this.#answers.set(pod, answer);
    return this;
  }

  /** It does not respond, so its state is unknown. */
  hangs(...pods: string[]): this {
    for (const pod of pods) this.answers(pod, { kind: 'failed', failure: 'timeout', message: 'no answer within 5 s' });
    return this;
  }

  /** The id of the member called `name`. */
  id(name: string): string {
    return idOf(name, this.proof);
  }

  /** The view of an up-to-date node, with the given overrides. Members are given by name. */
  protected told(pod: string, answer: Partial<View>): View {
    const { memberId } = answer;
    return viewBy(this.proof, { ...this.view(pod), ...(memberId !== undefined && { name: memberId }), ...answer });
  }

  view(pod: string): View {
    const memberId = this.ownId(pod) ?? pod;
    const leads = memberId === this.leaderId;
    return {
      memberId,
      name: memberId,
      clusterName: 'arc',
      role: leads ? 'Leader' : 'Follower',
      leaderId: this.leaderId ?? null,
      term: this.#term,
      lastLogTerm: this.#hasCommitted ? this.#term : this.#term - 1n,
      lastLogIndex: leads && !this.#hasCommitted ? 101n : 100n,
      commitIndex: 100n,
      configuration: this.configuration,
      leaderContact: leads ? 0 : 20,
      confirmed: false,
      forwarded: false,
      records: new Map([...this.records].map(([id, lastHeard]) => [id, { lastHeard }])),
    };
  }

  protected answerOf(pod: string): ReadResult {
    const answer = this.#answers.get(pod) ?? {};
    if ('kind' in answer) return answer;
    const isMember = this.configuration.some(({ id }) => id === this.ownId(pod));
    if (!isMember && !this.#answers.has(pod)) return { kind: 'notClustered', message: 'clustering is off' };
    return { kind: 'view', view: this.told(pod, answer) };
  }
}
