import type { Clock } from '../ports/clock.ts';
import type { HttpRequest } from '../ports/http.ts';
import { createClock } from '../ports/real-clock.ts';
import { Connection, type ConnectionOwner } from './connection.ts';
import type { Connector } from './connector.ts';
import { MemoryBudget } from './memory-budget.ts';

/**
 * The connections to pods: per address, one for polls and one for actions. undici's `Agent` does not fit, because it
 * keys by origin alone, has no memory bound, and scans all origins whenever a socket closes.
 */
export class ConnectionPool implements ConnectionOwner {
  readonly budget: MemoryBudget;
  readonly clock: Clock;
  readonly #polls = new Map<string, Connection>();
  readonly #actions = new Map<string, Connection>();

  constructor(budget = new MemoryBudget(() => Infinity), clock = createClock()) {
    this.budget = budget;
    this.clock = clock;
  }

  /** The existing connection for this request, if there is one. */
  find(connector: Connector, request: HttpRequest): Connection | undefined {
    const known = this.#byOrigin(connector).get(request.origin);
    return known?.matches(connector, request) === true ? known : undefined;
  }

  /** Replaces a connection to the same address that was made for another pod, server name, CA or client certificate. */
  connectionFor(connector: Connector, request: HttpRequest): Connection {
    const connections = this.#byOrigin(connector);
    const known = connections.get(request.origin);
    if (known?.matches(connector, request) === true) return known;
    known?.retire();
    const connection = new Connection(connector, request, this);
    connections.set(request.origin, connection);
    return connection;
  }

  closeAll(connector: Connector): void {
    for (const connection of this.#byOrigin(connector).values())
      if (connection.connector === connector) connection.close();
  }

  forget(connection: Connection): void {
    const connections = this.#byOrigin(connection.connector);
    if (connections.get(connection.origin) === connection) connections.delete(connection.origin);
  }

  #byOrigin({ options }: Connector): Map<string, Connection> {
    return options.forPolls === true ? this.#polls : this.#actions;
  }
}
