/** Builds or downloads the binaries that most tests need, unless they are cached: `node test/testbed/prepare.ts`. */
import { buildArcd } from './build/arcd.ts';
import { buildEtcd } from './build/etcd.ts';
import { buildEtcdutl } from './build/etcdutl.ts';
import { buildHelm } from './build/helm.ts';
import { buildNats } from './build/nats.ts';
import { prometheusPrograms } from './build/prometheus.ts';
import { requestedVersion, selectControlPlane } from './control-plane/select.ts';

console.log(await selectControlPlane(requestedVersion, console.log));
console.log(await selectControlPlane('oldest', console.log));
console.log(await buildArcd(console.log));
console.log(await buildEtcd('3.7', console.log));
console.log(await buildNats('2.15', console.log));
console.log(await buildHelm(console.log));
// Only the long lane has scenarios that need it.
if (requestedVersion === 'newest') console.log(await buildEtcdutl(console.log));
const programs = await prometheusPrograms(console.log);
console.log('missing' in programs ? `tests with Prometheus will be skipped: ${programs.missing}` : programs.prometheus);
