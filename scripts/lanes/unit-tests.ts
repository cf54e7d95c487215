/** The steps that run the groups of unit tests in `test/jest/groups.ts`. */
import { join } from 'node:path';

import { extendedFiles, type Group } from '../../test/jest/groups.ts';
import { jest } from '../steps/commands.ts';
import type { Step } from '../steps/step.ts';

const root = RegExp.escape(join(import.meta.dirname, '../../'));

export const sharedUnitTests: readonly Step[] = [
  inOneSandbox('unit tests: membership, stores, controller', 'covered'),
  inOneSandbox('unit tests: the plugin, clients and models', 'others'),
];

/** The code that decides and sends removals needs 100% branch coverage. */
export const branchCoverage: Step = {
  ...inOneSandbox('branch coverage', 'covered', [
    '--coverage',
    '--coverageThreshold={"global":{"branches":100}}',
    ...['membership/**', 'stores/**', 'controller/execute/**'].map((path) => `--collectCoverageFrom=src/${path}`),
  ]),
  shown: /^Jest: |\.ts +\|/,
};

export const extendedUnitTests: Step = jest('unit tests: slow ones, and those of the tools', 'unit', {
  files: root + extendedFiles,
});

/** Finds a test that passes only because of what another has left in a module. */
export const isolatedUnitTests: Step = jest('unit tests: each file in isolation', 'unit', {
  files: `${root}(?=test/)(?!${extendedFiles})`,
  args: ['--maxWorkers=100%'],
});

function inOneSandbox(name: string, group: Group, args: readonly string[] = []): Step {
  // Jest ends its workers, but would wait forever for a socket that a failed test has left in its own process.
  return jest(name, 'shared', { env: { GROUP: group }, args: [...args, '--forceExit', '--verbose=false'] });
}
