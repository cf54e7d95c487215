import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Bed } from '../testbed/bed.ts';
import { kubeconfig } from '../testbed/kubeconfig.ts';
import type { Managed } from '../testbed/processes.ts';
import { type Block, blocksOf } from './pages.ts';
import { notRun } from './page-tests.ts';

const ROOT = join(import.meta.dirname, '..', '..');
/** The folders of a clone that the documented commands use. */
const CLONE = ['charts', 'config', 'crds', 'dist', 'node_modules'];
/** For one block. Milliseconds. */
const BLOCK_TIMEOUT = 180_000;
/** The only command that does not exit. */
const ENDLESS = /^.*dist\/operator\.js --kubeconfig.*$/m;
/** A diagnosis on its own. It exits with 1 if it has findings, which is why a runbook runs it. */
const DIAGNOSIS = /^kubectl raft (status|check) [\w-]+$/;
/** A block whose first line names a file is written to that file. */
const FILE = /^# ([\w-]+\/[\w.-]+)\n/;

/** A user with a clone, a shell, kubectl, the plugin and Helm, who follows the documentation exactly. */
export class Reader {
  readonly #bed: Bed;
  readonly #folder: string;
  readonly #env: Readonly<Record<string, string>>;
  readonly #done = new Set<string>();
  #lines = 0;
  #outputs = 0;

  /** `namespace` is that of the kubectl context. */
  constructor(bed: Bed, helm: string, namespace: string) {
    const { controlPlane, run } = bed;
    this.#bed = bed;
    this.#folder = run.folder('reader', namespace);
    for (const name of CLONE) symlinkSync(join(ROOT, name), join(this.#folder, name));
    this.#env = {
      PATH: [dirname(controlPlane.kubectl), dirname(helm), run.folder('plugin'), process.env['PATH']].join(':'),
      HOME: run.folder('home'),
      KUBECONFIG: run.file(`${namespace}.kubeconfig`, kubeconfig(controlPlane.access, namespace)),
      // The default ports may be in use on this machine.
      RAFTCLUSTER_HEALTH_ADDRESS: '127.0.0.1:0',
      RAFTCLUSTER_METRICS_ADDRESS: '0',
    };
  }

  /** How many lines of shell were run so far. */
  get lines(): number {
    return this.#lines;
  }

  /** What all commands printed so far. */
  get output(): string {
    return readFileSync(this.#bed.run.file('reader.log'), 'utf8');
  }

  /** The page's runnable blocks that have not been run. */
  unread(page: string): readonly Block[] {
    return shellBlocks(page).filter((block) => commands(block) !== '' && !this.#done.has(key(block)));
  }

  /** Runs a page, one of its sections, or one block of that section. */
  async follow(page: string, section?: string, index?: number): Promise<void> {
    const blocks = blocksOf(page).filter((block) => section === undefined || block.section === section);
    assert.notEqual(blocks.length, 0, `${page} has no blocks under “${section}”`);
    for (const block of blocks.filter(({ language }) => language === 'yaml')) await this.#useYaml(block);
    const shell = blocks.filter(({ language }) => language === 'sh');
    for (const block of index === undefined ? shell : shell.slice(index, index + 1)) {
      await this.#run(commands(block).replace(ENDLESS, ''));
      this.#done.add(key(block));
    }
  }

  /** What one command prints, whether it succeeds or not. */
  async outputOf(command: string): Promise<string> {
    const log = join(this.#folder, `output-${++this.#outputs}.log`);
    await this.#finish(this.#start(command, log));
    return readFileSync(log, 'utf8');
  }

  /** Creates a file that the page assumes to exist. */
  write(file: string, content: string): void {
    mkdirSync(join(this.#folder, dirname(file)), { recursive: true });
    writeFileSync(join(this.#folder, file), content, { mode: 0o600 });
  }

  /** Starts the page's long-running command. */
  startEndless(page: string): Managed {
    const endless = shellBlocks(page).flatMap(({ text }) => ENDLESS.exec(text)?.[0] ?? []);
    assert.equal(endless.length, 1, `commands of ${page} that do not exit`);
    return this.#start(`exec ${endless[0]}`);
  }

  /** Writes the block if it is a file. Otherwise checks that the API server accepts the object. */
  async #useYaml({ page, text }: Block): Promise<void> {
    const [, file] = FILE.exec(text) ?? [];
    if (file !== undefined) {
      this.write(file, text);
    } else if (/^kind: /m.test(text)) {
      const { code, stderr } = await this.#bed.kubectl(['apply', '--dry-run=server', '-f', '-'], { input: text });
      assert.equal(code, 0, `${page}: ${text}\n${stderr}`);
    }
  }

  async #run(script: string): Promise<void> {
    this.#lines += script.split('\n').filter((line) => line.trim() !== '').length;
    const shell = this.#start(script);
    const { code } = await this.#finish(shell);
    assert.ok(code === 0 || (code === 1 && DIAGNOSIS.test(script)), `${script}: exit ${code}\n${shell.logTail()}`);
  }

  #finish(shell: Managed): Managed['exited'] {
    const tooLong = setTimeout(() => shell.signal('SIGKILL'), BLOCK_TIMEOUT);
    return shell.exited.finally(() => clearTimeout(tooLong));
  }

  #start(script: string, log = this.#bed.run.file('reader.log')): Managed {
    const args = ['-euc', script];
    return this.#bed.processes.start({ name: 'sh', file: 'sh', args, env: this.#env, folder: this.#folder, log });
  }
}

function shellBlocks(page: string): readonly Block[] {
  return blocksOf(page).filter(({ language }) => language === 'sh');
}

/** The block without the lines that are skipped. */
function commands({ text }: Block): string {
  return text
    .split('\n')
    .filter((line) => !notRun.some(({ line: pattern }) => pattern.test(line)))
    .join('\n')
    .trim();
}

function key({ page, section, text }: Block): string {
  return [page, section, text].join('\0');
}
