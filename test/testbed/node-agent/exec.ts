import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';

import { type WebSocket, WebSocketServer } from 'ws';

import { killedWithParent } from '../killed-with-parent.ts';
import type { ProcessSpec } from '../processes.ts';

/** The first byte of each message. `close` is followed by the channel that was closed. */
const channels = { stdin: 0, stdout: 1, stderr: 2, status: 3, close: 255 } as const;

type CommandIn = (pod: string, command: readonly string[]) => Promise<ProcessSpec>;

/** The WebSocket `/exec` endpoint of a kubelet, without a terminal. */
export class ExecEndpoint {
  readonly #sockets = new WebSocketServer({ noServer: true, handleProtocols: () => 'v5.channel.k8s.io' });
  readonly #commandIn: CommandIn;

  /** `commandIn` returns the process for a command in the running pod `namespace/pod`. */
  constructor(commandIn: CommandIn) {
    this.#commandIn = commandIn;
  }

  upgrade(url: URL, request: IncomingMessage, socket: Duplex, head: Buffer): void {
    this.#sockets.handleUpgrade(request, socket, head, (client) => {
      client.on('error', () => client.terminate());
      void this.#serve(client, url);
    });
  }

  /** Closes every connection, which kills its process. */
  close(): void {
    for (const client of this.#sockets.clients) client.terminate();
  }

  async #serve(client: WebSocket, url: URL): Promise<void> {
    const failure = (error: unknown) => ({ status: 'Failure', message: String(error) });
    const status = await this.#run(client, url).then(statusOf, failure);
    send(client, channels.status, Buffer.from(JSON.stringify(status)));
    client.close(1000);
  }

  async #run(client: WebSocket, { pathname, searchParams }: URL): Promise<number> {
    const pod = pathname.split('/').slice(2, 4).join('/');
    client.pause();
    const { file, args, env, folder } = await this.#commandIn(pod, searchParams.getAll('command')).finally(() =>
      client.resume(),
    );
    const child = spawn(...killedWithParent(file, args), { env, cwd: folder });
    child.stdin.on('error', () => undefined);
    child.stdout.on('data', (data: Buffer) => send(client, channels.stdout, data));
    child.stderr.on('data', (data: Buffer) => send(client, channels.stderr, data));
    if (searchParams.get('input') !== '1') child.stdin.end();
    client.on('close', () => child.kill('SIGKILL'));
    client.on('message', (message: Buffer) => {
      if (message[0] === channels.stdin) child.stdin.write(message.subarray(1));
      if (message[0] === channels.close && message[1] === channels.stdin) child.stdin.end();
    });
    const [code] = (await once(child, 'close')) as [number | null];
    return code ?? 137;
  }
}

function send(client: WebSocket, channel: number, data: Buffer): void {
  client.send(Buffer.concat([Buffer.of(channel), data]));
}

function statusOf(code: number): object {
  const details = { causes: [{ reason: 'ExitCode', message: String(code) }] };
  return code === 0 ? { status: 'Success' } : { status: 'Failure', reason: 'NonZeroExitCode', details };
}
