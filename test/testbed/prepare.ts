/**
 * Builds or downloads the test bed's binaries, unless they are cached: `node test/testbed/prepare.ts`. `core` prepares only
 * what `make test` needs.
 */
import { buildArcd } from './build/arcd.ts';
import { buildEtcd } from './build/etcd.ts';
import { buildEtcdutl } from './build/etcdutl.ts';
import { buildHelm } from './build/helm.ts';
import { buildKstatus } from './build/kstatus.ts';
import { buildNats } from './build/nats.ts';
import { prometheusPrograms } from './build/prometheus.ts';
import { buildControlPlane } from './control-plane/build.ts';
import { selectControlPlane } from './control-plane/select.ts';

await prepareCore();
if (process.argv[2] !== 'core') await prepareRest();

async function prepareCore(): Promise<void> {
  console.log(await selectControlPlane('oldest', console.log));
  console.log(await buildArcd(console.log));
  console.log(await buildEtcd('3.7', console.log));
  console.log(await buildHelm(console.log));
  console.log(await buildKstatus(console.log));
}

async function prepareRest(): Promise<void> {
  console.log(await buildControlPlane(console.log));
  console.log(await buildEtcdutl(console.log));
  console.log(await buildNats('2.15', console.log));
  const programs = await prometheusPrograms(console.log);
  console.log(
    'missing' in programs ? `tests with Prometheus will be skipped: ${programs.missing}` : programs.prometheus,
  );
}
