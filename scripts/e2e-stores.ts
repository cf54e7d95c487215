/**
 * The end-to-end stories of every store but Arc: `make e2e-etcd`, with one version `ETCD=3.5`; `make e2e-rqlite`;
 * `make e2e-openbao`; `make e2e-vault`; `make e2e-weaviate`.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stores } from '../src/api/stores.ts';
import { jestTests } from './steps/count.ts';
import { runSteps } from './steps/run-steps.ts';
import type { Step } from './steps/step.ts';

/** Every store plays at least the first seven scenarios of the removal rule. */
const scenarios = 7;

/** Versions of etcd, or another store’s name. */
const [, , ...asked] = process.argv;

/** Apart from its stories, each of which has a deadline. */
const built: Step = {
  name: 'weaviate: the real server, built once',
  command: 'node',
  args: ['test/testbed/prepare.ts', 'weaviate'],
};

const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-stores-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
process.exitCode = await runSteps(
  asked.flatMap((name) => {
    if (name === 'weaviate') return [built, { ...storiesOf(name), after: [built.name] }];
    if (name === 'vault') return vaultSteps();
    return [/^\d/.test(name) ? storiesOf(`etcd ${name}`, { ETCD: name }) : storiesOf(name)];
  }),
);

/** One version at a time: on two cores, the servers of both respond too slowly for the operator to act. */
function vaultSteps(): readonly Step[] {
  const steps = vaultVersions().map((VAULT) => storiesOf(`vault ${VAULT}`, { VAULT }));
  return steps.map((step, index) => ({ ...step, after: steps.slice(0, index).map(({ name }) => name) }));
}

function vaultVersions(): readonly string[] {
  const { VAULT, VAULT_BINARY } = process.env;
  if (VAULT_BINARY) return ['binary'];
  return VAULT ? [VAULT] : stores.Vault.versions.servers;
}

function storiesOf(store: string, version: Readonly<Record<string, string>> = {}): Step {
  const results = join(folder, `${store}.json`);
  const tests = [
    '--testPathPatterns',
    'test/e2e/(e2e|plugin)\\.test',
    '--testNamePattern',
    `^${store}, |chart: .*${store.split(' ')[0]}`,
  ];
  return {
    name: `${store}: end-to-end scenarios`,
    command: 'jest',
    args: ['--ci', '--selectProjects', 'e2e', '--runInBand', '--json', `--outputFile=${results}`, ...tests],
    env: {
      NODE_OPTIONS: '--experimental-vm-modules --disable-warning=ExperimentalWarning',
      STORIES: 'every store',
      ETCD: '',
      VAULT: '',
      ...version,
      WEAVIATE: store === 'weaviate' ? 'real' : '',
    },
    count: () => {
      const { passed, failed } = jestTests(results)();
      // A name that matches nothing any more is a failure.
      return { passed, failed: passed + failed < scenarios ? Math.max(failed, 1) : failed };
    },
  };
}
