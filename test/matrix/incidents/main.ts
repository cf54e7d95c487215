/** Replays public incidents, and fails if advice that helped no longer does, or loses a write. See README.md. */
import { setMaxListeners } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';

import { printFailedCase } from '../../../scripts/steps/count.ts';
import { unsafeMark } from '../../e2e/harness/invariants/unsafe.ts';
import { VAULT_IMAGE } from '../../testbed/vault-cluster.ts';
import { startCluster } from '../../twins/cluster.ts';
import { StartGate } from '../../twins/start-gate.ts';
import { EXTRA_IMAGES } from '../stores/create.ts';
import { etcdIncidents } from './etcd.ts';
import type { Incident } from './incident.ts';
import { natsIncidents } from './nats.ts';
import { Replay } from './replay.ts';
import { vaultIncidents } from './vault.ts';

const ROOT = resolve(import.meta.dirname, '../../..');

const { values: options } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    product: { type: 'string', default: ROOT },
    out: { type: 'string', default: resolve(ROOT, 'dist/incidents') },
  },
});
const incidents = [...vaultIncidents, ...etcdIncidents, ...natsIncidents];
const selected = incidents.filter(({ name }) => new RegExp(options.only).test(name));
if (selected.length === 0) throw new RangeError(`no incident matches ${options.only}`);

const images = selected.some(({ store }) => store === 'vault')
  ? { [VAULT_IMAGE]: await EXTRA_IMAGES[VAULT_IMAGE]() }
  : {};
const cluster = await startCluster(resolve(options.product));
setMaxListeners(0, cluster.signal);
cluster.bed.addImages(images);
const gate = new StartGate(cluster.bed.kube, { prompt: 2, most: 6 });
const results = await Promise.all(selected.map(runAndPrint));
const passed = results.filter(Boolean).length;
for (const [index, { name }] of selected.entries()) if (!results[index]) printFailedCase(name);
await cluster.bed.stop();
console.log(`The screens and timelines are in ${options.out}\n${passed} passed, ${selected.length - passed} failed`);
process.exitCode = passed === selected.length ? 0 : 1;

async function runAndPrint(incident: Incident): Promise<boolean> {
  const folder = join(options.out, incident.name);
  mkdirSync(folder, { recursive: true });
  const save = (file: string, text: string) => writeFileSync(join(folder, file), `${text}\n`);
  await gate.pass();
  try {
    const { actions, isHelped, lost } = await new Replay(cluster, incidents.indexOf(incident), incident, save).run();
    const hasPassed = lost.length === 0 && (isHelped || !incident.isHelped);
    console.log(`${incident.name}: ${isHelped ? 'helped' : 'not helped'}${hasPassed ? '' : ', FAILED'}`);
    for (const action of actions) console.log(`  followed: ${action}`);
    if (lost.length > 0) console.log(`  ${unsafeMark}${lost.length} acknowledged writes are lost`);
    return hasPassed;
  } catch (error) {
    if (!cluster.signal.aborted) console.log(`${incident.name}: not judged\n${inspect(error)}`);
    return false;
  }
}
