/**
 * Builds or fetches what the test bed runs, if it is not there yet: `node test/testbed/prepare.ts`. With `weaviate` only that
 * server, which takes some minutes, and which nobody but its own stories wants.
 */
import { buildArcd } from './build/arcd.ts';
import { buildEtcd } from './build/etcd.ts';
import { buildEtcdutl } from './build/etcdutl.ts';
import { buildHelm } from './build/helm.ts';
import { buildKstatus } from './build/kstatus.ts';
import { prometheusPrograms } from './build/prometheus.ts';
import { buildWeaviate } from './build/weaviate.ts';
import { buildControlPlane } from './control-plane/build.ts';
import { selectControlPlane } from './control-plane/select.ts';

if (process.argv[2] === 'weaviate') {
  console.log(await buildWeaviate(console.log));
} else {
  console.log(await buildControlPlane(console.log));
  console.log(await selectControlPlane('oldest', console.log));
  console.log(await buildArcd(console.log));
  console.log(await buildEtcd('3.7', console.log));
  console.log(await buildEtcdutl(console.log));
  console.log(await buildHelm(console.log));
  console.log(await buildKstatus(console.log));
  const programs = await prometheusPrograms(console.log);
  console.log(
    'missing' in programs ? `tests with Prometheus will be skipped: ${programs.missing}` : programs.prometheus,
  );
}
