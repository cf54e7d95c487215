import { waitUntil } from '../../../testbed/wait-until.ts';

interface LogLine {
  readonly level: string;
  readonly time: string;
  readonly msg: string;
  readonly [field: string]: unknown;
}

export interface ProbeResponse {
  readonly status: number;
  readonly text: string;
}

/** Reads an operator's log and its health endpoints on this machine, whether it runs as a process or in a container. */
export abstract class ObservedOperator {
  /** The complete log. */
  abstract get output(): string;

  get lines(): readonly LogLine[] {
    const complete = this.output.split('\n').slice(0, -1);
    return complete.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line) as LogLine);
  }

  /** When it first logged this message, milliseconds since the epoch. */
  loggedAt(message: string): number | undefined {
    const line = this.lines.find(({ msg }) => msg === message);
    return line && Date.parse(line.time);
  }

  async readyz(): Promise<ProbeResponse> {
    return this.#get('healthPort', '/readyz');
  }

  /** Throws after `timeoutMs` without a response, as a kubelet's probe fails. */
  async livez(timeoutMs = 5_000): Promise<ProbeResponse> {
    return this.#get('healthPort', '/livez', timeoutMs);
  }

  async metrics(): Promise<string> {
    const { status, text } = await this.#get('metricsPort', '/metrics');
    if (status !== 200) throw new Error(`/metrics: ${status} ${text}`);
    return text;
  }

  /** Waits until `/readyz` returns this status and text. */
  async readyzIs(status: number, text: RegExp, timeout = 60_000): Promise<void> {
    await waitUntil(`/readyz to return ${status} ${String(text)}`, { timeout }, async () => {
      const response = await this.readyz();
      if (response.status === status && text.test(response.text)) return true;
      throw new Error(`${response.status} ${response.text}`);
    });
  }

  async #get(server: 'healthPort' | 'metricsPort', path: string, timeoutMs = 5_000): Promise<ProbeResponse> {
    const port = this.lines.find(({ msg }) => msg === 'Started')?.[server];
    const response = await fetch(`http://127.0.0.1:${String(port)}${path}`, { signal: AbortSignal.timeout(timeoutMs) });
    return { status: response.status, text: await response.text() };
  }
}
