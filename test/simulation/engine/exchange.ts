import type { HttpRequest } from '../../../src/ports/http.ts';
import type { SimulatedProcess } from './process.ts';

/** One HTTP request, as seen by the network, the oracles and the crash plans. */
export interface Exchange {
  /** Sequence number within the run. */
  readonly number: number;
  readonly process: SimulatedProcess;
  readonly method: HttpRequest['method'];
  readonly origin: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
  readonly isStream: boolean;
  /** Virtual time in milliseconds at which it was written to the connection. */
  readonly sentAt: number;
}

/** What the network does to one exchange. Delays are in milliseconds. */
export interface Transit {
  readonly requestDelay: number;
  readonly responseDelay: number;
  /**
   * `lost`: the request never arrives. `refused`: the connection is refused. `responseLost`: the request takes effect,
   * but the response is lost. `resetBefore`, `resetAfter`: the connection is reset before or after the request takes
   * effect.
   */
  readonly outcome: 'arrives' | 'refused' | 'lost' | 'responseLost' | 'resetBefore' | 'resetAfter';
  /** A streamed response breaks in the middle of a line, this many milliseconds after the server opened it. */
  readonly breaksAfter?: number;
}

/** Hooks for observing the exchanges of a run. */
export interface Tap {
  /** Called before anything is sent, so a crash here has no external effect. */
  readonly sending?: (exchange: Exchange) => void;
  /** The network has decided the outcome. */
  readonly routed?: (exchange: Exchange, transit: Transit) => void;
  readonly arrived?: (exchange: Exchange) => void;
  /** The server has responded, and the response is in transit. */
  readonly responded?: (exchange: Exchange, status: number, body: string) => void;
  /** The response has reached the client, whose code has not run yet. */
  readonly delivered?: (exchange: Exchange, status: number) => void;
  /** One line of a streamed response has reached the client. */
  readonly streamed?: (exchange: Exchange, line: string) => void;
  readonly failed?: (exchange: Exchange, code: string) => void;
}
