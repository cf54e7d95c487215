import { join } from 'node:path';
import { goldenFolder } from '../../e2e/harness/snapshots/golden-folder.ts';
import { Suite } from '../../e2e/harness/suite.ts';
import { operatorImage } from '../../e2e/installation/operator-image.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import type { Cluster } from '../cluster.ts';
import { DeployedOperator } from '../operator/deployed-operator.ts';
import { installOperator } from '../operator/install.ts';
import { withMarks } from '../pods/store-pods.ts';

/** The prefix that the container runtime adds to an image name without a registry. */
const LIBRARY = 'docker.io/library/';

/** The suite for a real cluster. One operator, installed as a user would install it, serves all scenarios. */
export class ClusterSuite extends Suite {
  readonly cluster: Cluster;
  readonly deployed: DeployedOperator;
  /** The time from each fault until removals resumed. */
  readonly failovers: { readonly title: string; readonly milliseconds: number }[] = [];
  /** The figures of each drain and rollout, one line each. */
  readonly disruptions: string[] = [];
  /** Most snapshots are the same as on the process test bed. */
  override readonly golden = [join(import.meta.dirname, '..', 'golden'), goldenFolder] as const;
  /** The image to upgrade to: the same one under another tag. */
  readonly nextImage = 'raftcluster-operator:next';

  private constructor(cluster: Cluster) {
    super(cluster, '', '');
    this.cluster = cluster;
    this.deployed = new DeployedOperator(cluster);
  }

  /** Installs `config/default`; resolves when both replicas are available. */
  static async on(cluster: Cluster): Promise<ClusterSuite> {
    const suite = new ClusterSuite(cluster);
    for (const node of cluster.nodes) await node.tag(`${LIBRARY}${operatorImage}`, `${LIBRARY}${suite.nextImage}`);
    await installOperator(cluster);
    suite.histories.start();
    return suite;
  }

  /** `config/default` already installed them. */
  override crds(): Promise<void> {
    return Promise.resolve();
  }

  override operator(): Promise<DeployedOperator> {
    return Promise.resolve(this.deployed);
  }

  override storeManifests(namespace: string, manifests: readonly Manifest[]): readonly Manifest[] {
    return withMarks(manifests, this.cluster.pods.folder(namespace));
  }
}
