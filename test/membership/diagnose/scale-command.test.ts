import { expect, test } from '@jest/globals';

import { commandLine } from '../../../src/api/advice/command.ts';
import { plainShell } from '../../../src/api/advice/commands/builder.ts';
import { scaleTo } from '../../../src/membership/diagnose/pods/scale-command.ts';
import { cluster } from '../cluster.ts';

test.each([
  [undefined, 'kubectl scale statefulset/arc -n db --replicas=3'],
  [{ set: 'other', replicas: 3 }, 'kubectl scale statefulset/arc -n db --replicas=3'],
  [{ set: 'arc', replicas: 5 }, 'kubectl scale raft/arc -n db --replicas=3'],
  [{ set: 'arc', replicas: 3 }, 'kubectl raft reconcile arc -n db'],
])('with the desired size %j, five replicas become three with: %s', (size, command) => {
  const world = cluster().set('arc').voters(5);
  const context = { facts: world.observe(), settings: { ...world.settings(), size } };
  expect(commandLine(scaleTo('arc', 3, context), plainShell)).toBe(command);
});
