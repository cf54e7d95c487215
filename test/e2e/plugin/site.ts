import { admitOperatorPods } from '../../documents/operator-pods.ts';
import type { Bed } from '../../testbed/bed.ts';
import { buildArcd } from '../../testbed/build/arcd.ts';
import { installPlugin } from '../../testbed/build/plugin-bundle.ts';
import { raftClustersServed } from '../harness/setup/served.ts';
import { Suite } from '../harness/suite.ts';
import { Installation } from '../installation/installation.ts';
import { OperatorExecutable, operatorImage } from '../installation/operator-image.ts';
import { emulatedImages } from './charts.ts';
import { userEnvironment } from './shell.ts';
import type { Variables } from './shell.ts';

/** A cluster whose users have the plugin. The operator is not installed until a test needs it. */
export class Site {
  readonly suite: Suite;
  readonly bed: Bed;
  readonly env: Variables;
  readonly #executable: OperatorExecutable;
  #installed: Promise<void> | undefined;

  private constructor(suite: Suite, env: Variables, executable: OperatorExecutable) {
    this.suite = suite;
    this.bed = suite.bed as Bed;
    this.env = env;
    this.#executable = executable;
  }

  static async start(): Promise<Site> {
    const [arcd, executable] = await Promise.all([buildArcd(console.error), OperatorExecutable.build()]);
    const images = Object.fromEntries(Object.values(emulatedImages).map((image) => [image, arcd]));
    const suite = await Suite.start({ ...images, [operatorImage]: executable.path });
    const { bed } = suite;
    return new Site(suite, userEnvironment(bed, await installPlugin(bed.run.folder('plugin'))), executable);
  }

  /** Installs config/default, once. */
  async operator(): Promise<void> {
    return (this.#installed ??= this.#install());
  }

  async stop(): Promise<void> {
    await this.suite.stop();
    this.#executable.remove();
  }

  async #install(): Promise<void> {
    admitOperatorPods(this.bed);
    const installation = new Installation(this.bed, 'raftcluster-system');
    await installation.kubectl('apply', '--server-side', '--force-conflicts', '-k', 'config/default');
    await installation.identify();
    await raftClustersServed(this.bed);
    await installation.rolledOut();
  }
}
