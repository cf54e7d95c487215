import { expect } from '@jest/globals';

import { VaultNode } from '../../testbed/vault-node.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { User } from '../plugin/user.ts';
import { commandsIn } from './journey.ts';

const waitOptions = { timeout: 120_000, interval: 500 };

/** Holds the keys of StatefulSet `vault`, and runs the commands that the plugin prints for it. */
export class VaultAdmin {
  readonly #user: User;
  #key = '';
  #token = '';

  constructor(user: User) {
    this.#user = user;
  }

  /** From the first start until every pod is Ready. */
  async start(replicas: number): Promise<void> {
    const [init] = await this.#printed(/ vault-0 .* init$/);
    const output = await this.succeed(`${init} -key-shares=1 -key-threshold=1 -format=json`);
    const keys = JSON.parse(output) as { readonly root_token: string; readonly unseal_keys_hex: readonly [string] };
    [this.#token, this.#key] = [keys.root_token, keys.unseal_keys_hex[0]];
    this.#user.keepSecret(this.#token, this.#key);
    await this.unseal('vault-0');
    for (let ordinal = 1; ordinal < replicas; ordinal++) await this.join(`vault-${ordinal}`);
    await this.#user.ready('vault', replicas);
    await waitUntil(`${replicas} voters`, waitOptions, async () => (await this.node.voters()).length === replicas);
  }

  async join(pod: string): Promise<void> {
    const [join, unseal] = await this.#printed(new RegExp(` ${pod} .* join `), new RegExp(` ${pod} .* unseal$`));
    // A join fails until the first pod is active.
    await waitUntil(`${pod} to join`, waitOptions, async () => this.succeed(String(join)));
    await this.succeed(`${unseal} ${this.#key}`);
  }

  async unseal(pod: string): Promise<void> {
    const [unseal] = await this.#printed(new RegExp(` ${pod} .* unseal$`));
    await this.succeed(`${unseal} ${this.#key}`);
  }

  /** Runs `init`, which lacks a token, and then the commands that it prints. */
  async createToken(init: string): Promise<void> {
    await this.#user.site.operator();
    const { stderr, code } = await this.#user.run(init, this.#user.asOwner);
    expect(code).toBe(2);
    expect(await this.succeed(stderr.slice(stderr.indexOf('\n# ')))).toContain('raftcluster.dev/vault created');
  }

  /** For a user without an operator. Returns the flag that names a renewable token. */
  async tokenFlag(): Promise<string> {
    const { auth } = await this.node.call<{ auth: { client_token: string } }>('POST', 'auth/token/create', {
      period: '24h',
    });
    const stringData = { token: auth.client_token };
    await this.#user.apply([{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'vault-token' }, stringData }]);
    return '--token-secret=vault-token';
  }

  /** Runs a line with the root token in `VAULT_TOKEN`, and returns its standard output. */
  async succeed(line: string): Promise<string> {
    const result = await this.#user.run(line, { ...this.#user.asOwner, VAULT_TOKEN: this.#token });
    if (result.code !== 0) throw new Error(`Exit status ${result.code}:\n${result.stdout}${result.stderr}`);
    return result.stdout;
  }

  /** The first pod, with the root token. */
  get node(): VaultNode {
    return this.nodeOf('vault-0');
  }

  nodeOf(pod: string): VaultNode {
    return new VaultNode(this.#user.addressOf(pod), { scheme: 'http', token: this.#token });
  }

  /** Repeats `status` until it prints a command for each pattern. */
  async #printed(...patterns: readonly RegExp[]): Promise<readonly string[]> {
    return waitUntil(`status to print ${patterns.join(' and ')}`, waitOptions, async () => {
      const { stdout } = await this.#user.run('kubectl raft status sts/vault');
      const commands = patterns.flatMap((pattern) => commandsIn(stdout).find((each) => pattern.test(each)) ?? []);
      if (commands.length < patterns.length) throw new Error(stdout);
      // Tests have no terminal.
      return commands.map((command) => command.replace(' -it ', ' '));
    });
  }
}
