import { expect, test } from '@jest/globals';

import { firstCommand } from './advice.ts';

const replace = 'kubectl raft status etcd -n demo --replace etcd-1';

test.each<[string, string, readonly string[], string | undefined]>([
  [
    'the screen before the status',
    'Run:\n  kubectl delete pod a\n',
    ['`kubectl delete pod b`'],
    'kubectl delete pod a',
  ],
  ['a command of several lines', '  kubectl a \\\n    -n b &&\n    kubectl c\nText', [], 'kubectl a -n b && kubectl c'],
  ['a replacement after a command that only reads', '  kubectl logs etcd-1\n', [`Or \`${replace}\`.`], replace],
  ['nothing if every command only reads', '  kubectl describe pod a\n', ['`kubectl raft status etcd`'], undefined],
])('takes %s', (_, screen, messages, command) => {
  expect(firstCommand(screen, messages)).toBe(command);
});
