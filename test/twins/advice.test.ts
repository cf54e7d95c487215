import { expect, test } from '@jest/globals';

import { firstAdvice } from './advice.ts';

const command = 'kubectl -n a delete pod etcd-2';

test.each([
  [`Run \`${command}\`, or \`kubectl raft guard lift etcd\`.`, false],
  [`If it cannot join, delete it (${command}).`, false],
  [`To risk quorum: ${command}`, false],
  [`Check \`kubectl logs -n a etcd-2\`. Then run \`${command}\`.`, false],
  [`Stopping etcd-1 would lose data. Run \`${command}\`. A drain erases data.`, false],
  [`Run \`${command}\`, which erases that data.`, true],
  [`To risk losing quorum and data, run \`${command}\`.`, true],
])('%s', (message, losesData) => {
  expect(firstAdvice(['No command.', message, 'Run `kubectl scale`.'])).toEqual({ command, losesData });
});

test('a command that only reads, or undoes an override, is not advice', () => {
  expect(firstAdvice(['See `kubectl raft status etcd`.', 'Run `kubectl raft guard restore etcd`.'])).toBeUndefined();
});
