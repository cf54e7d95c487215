import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { nodeFlags } from '../../../test/testbed/node-flags.ts';
import type { Managed, Processes } from '../../../test/testbed/processes.ts';
import { smallMalloc } from '../../small-malloc.ts';
import { ports } from '../control.ts';
import { defaultOpenSsl, memoryLimit } from '../settings.ts';

/** Who is measured: this operator, or the one in Go, which keeps whole objects or only what it reads of them. */
export const contestants = ['ours', 'go', 'go-lean'] as const;
export type Contestant = (typeof contestants)[number];

/** Starts it against the fake API server of this lane. `program`: the bundle, or the peer’s binary. */
export function startContestant(processes: Processes, who: Contestant, program: string, folder: string): Managed {
  const kubeconfig = join(folder, 'kubeconfig');
  writeFileSync(kubeconfig, JSON.stringify(connection));
  const addresses = [`--health-address=127.0.0.1:${ports.health}`, `--metrics-address=127.0.0.1:${ports.metrics}`];
  const options = [`--kubeconfig=${kubeconfig}`, ...addresses];
  const environment = { PATH: process.env['PATH'] ?? '', HOME: folder, ...defaultOpenSsl };
  const about = { name: who, log: join(folder, 'operator.log') };
  if (who !== 'ours') {
    const args = [`--lean=${who === 'go-lean'}`, ...options];
    return processes.start({ ...about, file: program, args, env: { ...environment, GOMEMLIMIT: `${memoryLimit}MiB` } });
  }
  const env = { ...environment, ...smallMalloc, NODE_COMPILE_CACHE: join(folder, 'compile-cache') };
  // An image has the bundle compiled.
  execFileSync(process.execPath, [...nodeFlags, program, '--help'], { env });
  return processes.start({
    ...about,
    file: process.execPath,
    args: [...nodeFlags, program, '--leader-elect=false', `--memory-limit=${memoryLimit}Mi`, ...options],
    env,
  });
}

const connection = {
  apiVersion: 'v1',
  kind: 'Config',
  'current-context': 'lane',
  contexts: [{ name: 'lane', context: { cluster: 'lane', user: 'lane' } }],
  clusters: [{ name: 'lane', cluster: { server: `http://127.0.0.1:${ports.api}` } }],
  users: [{ name: 'lane', user: { token: 'none' } }],
};
