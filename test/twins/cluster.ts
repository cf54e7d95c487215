import { join } from 'node:path';

import { raftClustersServed } from '../e2e/harness/setup/served.ts';
import { userEnvironment, type Variables } from '../e2e/plugin/shell.ts';
import { ARC_IMAGES } from '../testbed/arc-chart.ts';
import { type Bed, startBed } from '../testbed/bed.ts';
import { buildArcd } from '../testbed/build/arcd.ts';
import { buildEtcd } from '../testbed/build/etcd.ts';
import { buildNats } from '../testbed/build/nats.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { etcdImage } from '../testbed/etcd-cluster.ts';
import { NATS_IMAGE } from '../testbed/nats-cluster.ts';
import { brokenImages } from './broken-images.ts';
import { type ClusterView, watchCluster } from './cluster-view.ts';
import { Operator } from './operator.ts';

const COMPONENTS = ['rbac', 'rbac-disruption', 'rbac-scaling', 'guard', 'deletion-guard'];

/** What all twins of a run share. */
export interface Cluster {
  readonly bed: Bed;
  readonly view: ClusterView;
  readonly operator: Operator;
  /** Of an administrator's shell, with kubectl and the plugin. */
  readonly environment: Variables;
  /** Aborts when the bed stops. */
  readonly signal: AbortSignal;
}

/** Starts a test bed with the operator, plugin, CRD and policies of the checkout `product`. */
export async function startCluster(product: string): Promise<Cluster> {
  const arcd = await buildArcd(console.error);
  const images = {
    [ARC_IMAGES.A]: arcd,
    [ARC_IMAGES.B]: arcd,
    [etcdImage('3.7')]: await buildEtcd('3.7', console.error),
    [NATS_IMAGE]: await buildNats('2.15', console.error),
  };
  // The control plane inherits this, and trades memory for CPU.
  process.env['GOGC'] ??= '400';
  const bed = await startBed({ images, isCrowded: true });
  const stopping = new AbortController();
  const { signal } = stopping;
  bed.onStop(async () => stopping.abort());
  bed.addImages(brokenImages(images, bed.run));
  await install(bed, join(product, 'crds'));
  await raftClustersServed(bed);
  for (const component of COMPONENTS) await install(bed, join(product, 'config', component));
  const plugin = await installPlugin(bed.run.folder('plugin'), product);
  const environment = { ...userEnvironment(bed, plugin), KUBECONFIG: bed.adminKubeconfig };
  const operator = await Operator.start(bed, product);
  return { bed, view: watchCluster(bed.kube, signal), operator, environment, signal };
}

async function install(bed: Bed, folder: string): Promise<void> {
  const { code, stderr } = await bed.kubectl(['apply', '--server-side', '-k', folder]);
  if (code !== 0) throw new Error(`cannot install ${folder}: ${stderr}`);
}
