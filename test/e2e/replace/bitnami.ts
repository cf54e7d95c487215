/** Pods of Bitnami's etcd charts that cannot rejoin, from the first screen to a client's write. The user runs only what is printed. */
import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { BitnamiRelease } from '../bitnami/release.ts';
import type { Installation } from '../bitnami/release.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { everyGuard, expectEveryGuard, installDisruptionGuard } from '../harness/setup/every-guard.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { ownerOf } from '../harness/users/owner.ts';
import { Administrator } from '../harness/users/replace-member.ts';
import { shell, userEnvironment } from '../plugin/shell.ts';
import type { Variables } from '../plugin/shell.ts';
import { pluginOf } from '../restart/admin.ts';

interface Case extends Installation {
  /** Default: the plugin alone. */
  readonly operator?: 'observing' | 'with every guard';
  readonly fail: (release: BitnamiRelease) => Promise<void>;
  readonly repair: (user: User) => Promise<void>;
}

const cases: Readonly<Record<string, Case>> = {
  'chart 10 as installed, a member that its hook removed': {
    chart: 10,
    fail: async (release) => release.loseReceipt('arc-1'),
    repair: async (user) => user.replacesAfterUpgrade('arc-1', 'its member was removed'),
  },
  'chart 9, a deleted PVC and a script that waits': {
    chart: 9,
    isUpgraded: true,
    fail: async (release) => release.deletePvc('arc-1'),
    repair: async (user) => user.replaces('arc-1', 'beside its old one'),
  },
  'chart 7, a deleted PVC, with a RaftCluster': {
    chart: 7,
    isUpgraded: true,
    operator: 'observing',
    fail: async (release) => release.deletePvc('arc-0'),
    repair: async (user) => user.replaces('arc-0', 'beside its old one'),
  },
  'chart 8 of Milvus as installed, a corrupt database, with every guard': {
    chart: 8,
    isMilvus: true,
    operator: 'with every guard',
    fail: async (release) => release.corrupt('arc-1'),
    repair: async (user) => user.replacesAfterUpgrade('arc-1', 'damaged or outdated data'),
  },
  'chart 12, a corrupt database': {
    chart: 12,
    fail: async (release) => release.corrupt('arc-2'),
    repair: async (user) => user.replaces('arc-2'),
  },
  'chart 10, a member that was added by hand': {
    chart: 10,
    isUpgraded: true,
    fail: async (release) => release.addMemberByHand('arc-2'),
    repair: async (user) => user.replaces('arc-2'),
  },
  'chart 10, a live leader whose hook removes its member': {
    chart: 10,
    isUpgraded: true,
    fail: async ({ store }) => store.leadBy('arc-0'),
    repair: async (user) => user.runsReplace('kubectl raft replace sts/arc --pod=arc-0'),
  },
  'chart 10, given up after its hook has run': {
    chart: 10,
    isUpgraded: true,
    fail: async ({ store }) => store.leadBy('arc-0'),
    repair: async (user) => user.givesUpAndFinishes('kubectl raft replace sts/arc --pod=arc-1'),
  },
  'chart 6, scaled to zero and back': {
    chart: 6,
    isUpgraded: true,
    fail: async (release) => release.scaleToZeroAndBack(),
    repair: async (user) => {
      await user.replacesBesideSoleVoter('arc-1');
      await user.replaces('arc-2');
    },
  },
  'chart 10, scaled to zero and back, with a RaftCluster': {
    chart: 10,
    isUpgraded: true,
    operator: 'observing',
    fail: async (release) => release.scaleToZeroAndBack(),
    repair: async (user) => user.growsOneByOne(),
  },
  'chart 8, scaled to zero and back': {
    chart: 8,
    isUpgraded: true,
    fail: async (release) => release.scaleToZeroAndBack(),
    repair: async (user) => user.growsOneByOne(),
  },
  'a command that hides the script, and a member that is already removed': {
    chart: 6,
    isUpgraded: true,
    command: ['/scripts/charts-6-7.sh'],
    fail: async (release) => release.loseReceipt('arc-1'),
    repair: async (user) => {
      const [command] = await user.reads(replacementOf('arc-1'));
      const [confirmed] = await user.isRefused(command, /Confirm that[^]*(kubectl raft replace [^`\n]*--script-joins)/);
      await user.runsReplace(confirmed);
    },
  },
};

export const bitnamiCases = Object.entries(cases).map(
  ([name, each]) =>
    [
      'etcd',
      `Bitnami, ${name}`,
      async (scene: Scene) => run(scene, name, each),
      each.operator ? undefined : 'without the CRD',
    ] as const,
);

async function run(scene: Scene, name: string, { operator, fail, repair, ...installation }: Case): Promise<void> {
  scene.skipTimings();
  const release = await BitnamiRelease.install(scene, installation);
  const { store } = release;
  if (operator) await manage(scene, release, operator);
  const user = await User.of(scene, release);
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(100);
  await fail(release);
  await writes.more(20);

  const longestPause = writes.measurePause(scene);
  await repair(user);
  await store.everyNodeLists(ids(3));
  await user.seesHealth();
  await writes.more(20);
  const pause = await longestPause();
  expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
  console.log([`${name}: longest write pause ${(pause / 1000).toFixed(1)} s`, ...user.commands].join('\n  '));
}

async function manage(scene: Scene, { store }: BitnamiRelease, how: Case['operator']): Promise<void> {
  const isGuarded = how === 'with every guard';
  await (isGuarded ? installDisruptionGuard(scene) : scene.suite.crds());
  await scene.operator();
  const raft = await scene.raftCluster(isGuarded ? everyGuard : { removal: { mode: 'Observe' } });
  await raft.settledAs({ voters: ids(3) }, store);
  if (isGuarded) await expectEveryGuard(scene, raft, 'arc-0');
  scene.removesByHand(...ids(3));
}

/** The command, after the `cause` that the screen has to give. */
function replacementOf(pod: string, cause = ''): RegExp {
  return new RegExp(`${cause}[^]*?(kubectl raft replace [^\`\\n]*--pod=${pod})`);
}

const status = 'kubectl raft status sts/arc';
const waitOptions = { timeout: 90_000, interval: 4000 };

/** The owner of the namespace, who starts from the first screen. */
class User {
  /** What they ran, without repeats. */
  readonly commands: string[] = [];
  readonly #release: BitnamiRelease;
  readonly #env: Variables;

  private constructor(release: BitnamiRelease, env: Variables) {
    this.#release = release;
    this.#env = env;
  }

  static async of(scene: Scene, release: BitnamiRelease): Promise<User> {
    const { bed } = scene.suite;
    const KUBECONFIG = await ownerOf(scene.suite, scene.namespace);
    return new User(release, { ...userEnvironment(bed, await pluginOf(scene)), KUBECONFIG });
  }

  async replaces(pod: string, cause?: string): Promise<void> {
    const [command] = await this.reads(replacementOf(pod, cause));
    await this.runsReplace(command);
  }

  /** The screen warns of the outage before it says to scale. */
  async growsOneByOne(): Promise<void> {
    const [down, up] = await this.reads(
      /over 2 minutes[^]*?(kubectl scale [^`\n]*--replicas=2)[^]*?(kubectl scale [^`\n]*--replicas=3)/,
    );
    await this.runs(down);
    await this.replacesBesideSoleVoter('arc-1');
    await this.runs(up);
    await this.replaces('arc-2');
  }

  /** Nothing shows that hooks removed the other members, so the user vouches for the one that is left. */
  async replacesBesideSoleVoter(pod: string): Promise<void> {
    const [command] = await this.reads(replacementOf(pod));
    const [vouched] = await this.isRefused(command, /only copies[^]*(kubectl raft replace [^`\n]*--others-have-data)/);
    const { output } = await this.#untilPlanned(`${vouched} --dry-run`);
    expect(output).toMatch(/Not verified: you state[^]*Writes stop while the second voter joins/);
    await this.runsReplace(vouched);
  }

  /** The refusal names the chart values. They restart no live voter. */
  async replacesAfterUpgrade(pod: string, cause: string): Promise<void> {
    const { store } = this.#release;
    const [command] = await this.reads(replacementOf(pod, cause));
    const [named = ''] = await this.isRefused(command, /second cluster\. First set (.*) in the Helm values/);
    const values = [...named.matchAll(/`([\w.]+)=(\w+)`/g)].map(([, key = '', value = '']) => [key, value] as const);
    const others = ids(3).filter((each) => each !== pod);
    const before = store.uidsOf(others);
    this.commands.push(`helm upgrade --reuse-values --set ${values.map((pair) => pair.join('=')).join()}`);
    await this.#release.upgrade(Object.fromEntries(values));
    await this.#untilPlanned(`${command} --dry-run`);
    expectSafe(store.uidsOf(others)).toEqual(before);
    await this.runsReplace(command);
  }

  async givesUpAndFinishes(command: string): Promise<void> {
    const admin = new Administrator(this.#release.store.pod(''), this.#env, false);
    const { output } = await admin.confirm(command, (line, signal) => {
      if (line.startsWith('Stopping pod')) signal('SIGINT');
    });
    expect(output).toContain('The point of no return is the stop of the pod.');
    const [finish] = await this.#until(
      `${command} --abort`,
      'fails',
      /cannot rejoin[^]*(kubectl raft replace [^`\n]*)/,
    );
    await this.runsReplace(finish);
  }

  /** The groups of `pattern`, once the first screen has it. */
  async reads(pattern: RegExp): Promise<readonly string[]> {
    return this.#until(status, 'fails', pattern);
  }

  async isRefused(command: string | undefined, pattern: RegExp): Promise<readonly string[]> {
    return this.#until(`${command} --yes`, 'fails', pattern);
  }

  async runs(command = 'false'): Promise<void> {
    expect(await this.#run(command)).toMatchObject({ code: 0 });
  }

  /** Expects that the first run with a plan finishes. */
  async runsReplace(command: string | undefined): Promise<void> {
    const result = await this.#untilPlanned(`${command} --no-backup --yes --timeout=3m`);
    expect(result).toEqual({ code: 0, output: expect.stringContaining('Done.') });
  }

  async seesHealth(): Promise<void> {
    await this.#until(status, 'succeeds', /Healthy/);
  }

  /** On a busy machine, an election can make the command refuse before it has changed anything. */
  async #untilPlanned(command: string) {
    return waitUntil(`a plan from \`${command}\``, waitOptions, async () => {
      const result = await this.#run(command);
      if (result.output.includes('Plan for pod')) return result;
      throw new Error(result.output);
    });
  }

  async #until(command: string, expected: 'succeeds' | 'fails', pattern: RegExp): Promise<readonly string[]> {
    return waitUntil(`${pattern} from \`${command}\``, waitOptions, async () => {
      const { code, output } = await this.#run(command);
      const found = (code === 0 ? 'succeeds' : 'fails') === expected && pattern.exec(output);
      if (found) return found.slice(1);
      throw new Error(`exit status ${code}:\n${output}`);
    });
  }

  async #run(command: string) {
    const { code, stdout, stderr } = await shell(command, this.#env, 280_000);
    if (this.commands.at(-1) !== command) this.commands.push(command);
    if (process.env['SHOW'])
      process.stderr.write(`\n${this.#release.store.pod('')}$ ${command}\n${stdout}${stderr}[${code}]\n`);
    return { code, output: stdout + stderr };
  }
}
