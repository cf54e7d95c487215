import type { Arrival } from '../../engine/host.ts';
import { type Answer, hang, page, reset } from '../answer.ts';
import type { RemovalRequest } from '../oracle/removal-request.ts';
import type { AdminHost, StoreNode } from '../store-node.ts';

export type Reply = (answer: Answer) => void;

const tooMuch = page(200, 'x'.repeat(2_097_152));

/** The connections of one node's admin API, the record of its removals, and what a proxy in between can do to a read. */
export abstract class AdminServer implements AdminHost {
  readonly #node: StoreNode;
  readonly #tokenHeader: string;
  readonly #open = new Set<Arrival>();
  /** Something in between keeps the answer, whatever it is. */
  readonly #swallowed = new Set<Arrival>();
  #isClosed = false;

  constructor(node: StoreNode, tokenHeader: string) {
    this.#node = node;
    this.#tokenHeader = tokenHeader;
  }

  receive(arrival: Arrival): void {
    if (this.#isClosed) return arrival.reset();
    this.#open.add(arrival);
    const removal = this.#noted(arrival);
    this.#node.runtime.deliver(() => this.accept(arrival, removal, (answer) => this.#send(arrival, removal, answer)));
  }

  end(): void {
    this.#isClosed = true;
    for (const arrival of this.#open) arrival.reset();
    this.#open.clear();
  }

  /** Called once the process is awake. */
  protected abstract accept(arrival: Arrival, removal: RemovalRequest | undefined, reply: Reply): void;

  protected spoiled(reply: Reply, honest: () => void): void {
    const { faults, runtime } = this.#node;
    switch (faults.takeView()) {
      case 'truncated':
        return reply(reset);
      case 'not-json':
        return reply(page(200, 'Welcome'));
      case 'bad-gateway':
        return reply(page(502, '502 Bad Gateway'));
      case 'unavailable':
        return reply(page(503, '503 Service Temporarily Unavailable'));
      case 'slow':
        return void runtime.after(faults.settings.viewDelayMs, honest);
      case 'hang':
        return reply(hang);
      case 'huge':
        return reply(tooMuch);
      default:
        return honest();
    }
  }

  #noted(arrival: Arrival): RemovalRequest | undefined {
    const { id: node, name: process, now: at, raft, cluster } = this.#node;
    const member = cluster.removalIn(arrival);
    if (member === undefined) return undefined;
    const wasLeader = raft.isLeader;
    const hasToken = arrival.headers[this.#tokenHeader] !== undefined;
    const asked = { at, node, process, member, from: arrival.from, wasLeader, hasToken };
    const request: RemovalRequest = { ...asked, fault: 'ok', status: undefined, respondedAt: undefined };
    cluster.removals.push(request);
    return request;
  }

  #send(arrival: Arrival, removal: RemovalRequest | undefined, answer: Answer): void {
    if (answer.kind === 'hang') return void this.#swallowed.add(arrival);
    if (this.#swallowed.has(arrival) || !this.#open.delete(arrival) || this.#node.runtime.hasEnded) return;
    if (removal !== undefined) removal.respondedAt = this.#node.now;
    if (answer.kind === 'reset') return arrival.reset();
    if (removal !== undefined) removal.status = answer.status;
    if (answer.kind === 'json') arrival.answer(answer.status, answer.body);
    else arrival.answer(answer.status, answer.html, { 'content-type': 'text/html' });
  }
}
