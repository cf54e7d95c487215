/** `make quickstart`: starts what docs/quickstart.md needs, and runs until Ctrl-C. It creates no RaftCluster. */
import { dirname } from 'node:path';

import { admitOperatorPods } from '../documents/operator-pods.ts';
import { raftClustersServed } from '../e2e/harness/setup/served.ts';
import { Installation } from '../e2e/installation/installation.ts';
import { OperatorExecutable, operatorImage } from '../e2e/installation/operator-image.ts';
import { startBed } from '../testbed/bed.ts';
import { buildEtcd } from '../testbed/build/etcd.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { etcdCluster, etcdImage } from '../testbed/etcd-cluster.ts';
import { kubeconfig } from '../testbed/kubeconfig.ts';
import { Screen } from './screen.ts';

const namespace = 'demo';
const screen = new Screen(process.stdout);
const log = (line: string): void => screen.progress(line);

const etcd = await buildEtcd('3.7', log);
const executable = await OperatorExecutable.build();
process.on('exit', () => executable.remove());
const bed = await screen.step('a control plane is running', async () =>
  startBed({ kubernetes: 'any', log, images: { [operatorImage]: executable.path, [etcdImage('3.7')]: etcd } }),
);
const operator = new Installation(bed, 'raftcluster-system');
await bed.namespace(namespace);
// As in the sample, later pods add themselves, which the last steps rely on.
await bed.kube.apply(etcdCluster({ namespace, name: 'etcd', replicas: 5, initialSize: 3 }));
const plugin = await screen.step('the plugin is built', async () => installPlugin(bed.run.folder('plugin')));
await screen.step('the operator is installed', async () => {
  admitOperatorPods(bed);
  await operator.kubectl('apply', '--server-side', '-k', 'config/default');
  await operator.identify();
  await raftClustersServed(bed);
  await operator.rolledOut();
});
await screen.step('StatefulSet etcd has five pods', async () =>
  operator.kubectl('rollout', 'status', 'statefulset/etcd', '-n', namespace, '--timeout=5m'),
);

screen.gap();
screen.text('Paste this into another terminal, and follow docs/quickstart.md there:');
screen.gap();
screen.output(
  [
    `export KUBECONFIG=${bed.run.file('demo.kubeconfig', kubeconfig(bed.controlPlane.access, namespace))}`,
    `export KUBECACHEDIR=${bed.run.folder('home', 'kubectl')}`,
    `export PATH=${[plugin, dirname(bed.controlPlane.kubectl), dirname(process.execPath)].join(':')}:$PATH`,
  ].join('\n'),
);
screen.gap();
screen.text('Press Ctrl-C to stop the cluster and delete its files.');
setInterval(() => undefined, 3_600_000);
