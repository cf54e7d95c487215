import { setTimeout as sleep } from 'node:timers/promises';
import { Agent } from 'undici';
import type { Managed } from '../processes.ts';
import type { Container, Probe } from './pod.ts';

/** Milliseconds between two probes before the first success and after it. */
const AT_START = 100;
const LATER = 1_000;
/** As the kubelet's default. */
const FAILURES = 3;

/** Starts a command in the container. */
type Exec = (command: NonNullable<Probe['exec']>) => Promise<Managed>;

/** Probes of all pods; HTTPS is not verified, as the kubelet does not. */
export class Readiness {
  readonly #agent = new Agent({ allowH2: false, connect: { rejectUnauthorized: false } });
  readonly #isEager: boolean;

  /** Unless `isEager`, a container is first checked after a second, so one that exits at once is never Ready. */
  constructor(isEager: boolean) {
    this.#isEager = isEager;
  }

  /** Calls `changed` whenever the container's readiness changes, until the signal aborts. */
  async follow(
    container: Container,
    { address, exec }: { readonly address: string; readonly exec: Exec },
    changed: (ready: boolean) => void,
    signal: AbortSignal,
  ): Promise<void> {
    if (!this.#isEager) await sleep(LATER, undefined, { signal }).catch(() => undefined);
    if (signal.aborted) return;
    const { httpGet, exec: command, periodSeconds = 10, timeoutSeconds = 1 } = container.readinessProbe ?? {};
    if (httpGet === undefined && command === undefined) return changed(true);
    const origin =
      httpGet && `${(httpGet.scheme ?? 'HTTP').toLowerCase()}://${address}:${portOf(container, httpGet.port)}`;
    const timeout = timeoutSeconds * 1_000;
    // A process costs far more CPU than a request.
    const [atStart, later] = command ? [LATER, periodSeconds * 1_000] : [this.#isEager ? AT_START : LATER, LATER];
    let ready = false;
    let failures = 0;
    while (!signal.aborted) {
      const passed = command
        ? await succeeds(exec(command), timeout, signal)
        : await this.#passes(origin ?? '', httpGet?.path ?? '/', timeout, signal);
      failures = passed ? 0 : failures + 1;
      const now: boolean = passed || (ready && failures < FAILURES);
      if (now !== ready && !signal.aborted) changed(now);
      ready = now;
      await sleep(ready ? later : atStart, undefined, { signal }).catch(() => undefined);
    }
  }

  close(): Promise<void> {
    return this.#agent.destroy();
  }

  async #passes(origin: string, path: string, timeout: number, signal: AbortSignal): Promise<boolean> {
    try {
      const { statusCode, body } = await this.#agent.request({
        origin,
        path,
        method: 'GET',
        reset: true,
        signal: AbortSignal.any([signal, AbortSignal.timeout(timeout)]),
      });
      await body.dump();
      return statusCode >= 200 && statusCode < 400;
    } catch {
      return false;
    }
  }
}

async function succeeds(starting: Promise<Managed>, timeout: number, signal: AbortSignal): Promise<boolean> {
  const running = await starting.catch(() => undefined);
  if (running === undefined) return false;
  const expired = sleep(timeout, undefined, { signal, ref: false }).catch(() => undefined);
  const exit = await Promise.race([running.exited, expired]);
  running.signal('SIGKILL');
  return exit?.code === 0;
}

function portOf(container: Container, port: number | string): number {
  if (typeof port === 'number') return port;
  const named = container.ports?.find(({ name }) => name === port)?.containerPort;
  if (named === undefined) throw new Error(`container ${container.name} has no port named ${port}`);
  return named;
}
