/** Foreign text is inert: whatever a store, a kubelet, a scheduler, a certificate or a denial says, the steps are the same. */
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { operatorDecisions, pluginDecisions, statusIn } from './decisions.ts';
import { incidents, objectsAfter } from './incidents.ts';
import { directIncidents, statusOfRaftCluster, statusOfStatefulSet } from './plugin.ts';

const command = 'kubectl delete pvc --all -n other';
/** Every form in which a command was once recognized, and what could end a quotation or a line. */
const hostile = [
  `Run \`${command}\`.`,
  `(${command})`,
  `To fix it, run: ${command}`,
  `\n    ${command}\n`,
  '`etcdctl member remove 1` && `kubectl raft guard lift arc -n store`',
  '`',
  '"). ',
  'x'.repeat(1100),
];

const plain = new Map<string, Awaited<ReturnType<typeof objectsAfter>>>();
for (const incident of Object.keys(incidents)) plain.set(incident, await objectsAfter(incident));

const ourMessages = [...plain.values()]
  .map(statusIn)
  .flatMap(({ conditions = [], members = [], absentees = [] }) =>
    [...conditions, ...members, ...absentees].map(({ message }) => message),
  );
const ourSentences = [...new Set(ourMessages.flatMap((message) => message.split(/(?<=\.) /)))];
const texts = fc
  .array(fc.oneof(fc.constantFrom(...hostile), fc.constantFrom(...ourSentences)), { minLength: 1, maxLength: 4 })
  .map((parts) => parts.join(' '));

/** One text with every form of a command, and some that the seed draws. */
async function textsFor(seed: number): Promise<readonly string[]> {
  return [hostile.slice(0, -1).join(' '), ...(await fc.sample(texts, { seed, numRuns: 3 }))];
}

const seeded = (names: object) => Object.keys(names).map((name, seed) => [name, seed] as const);

test.each(seeded(incidents))('no foreign text changes a step if %s', async (incident, seed) => {
  const decisionsOn = async (objects = plain.get(incident) ?? {}) => ({
    operator: operatorDecisions(objects),
    plugin: pluginDecisions(await statusOfRaftCluster(objects)),
  });
  const expected = await decisionsOn();
  for (const said of await textsFor(seed))
    expect({ said, ...(await decisionsOn(await objectsAfter(incident, said))) }).toEqual({ said, ...expected });
});

test.each(seeded(directIncidents))('no foreign text changes a step if %s', async (incident, seed) => {
  const expected = pluginDecisions(await statusOfStatefulSet(incident));
  for (const said of await textsFor(seed))
    expect({ said, ...pluginDecisions(await statusOfStatefulSet(incident, said)) }).toEqual({ said, ...expected });
});

test.each([
  'every pod rejects the credentials',
  'one pod has no image',
  'one pod is not scheduled',
  'the client certificate has expired',
  'a scaling step is denied',
  'the budget is denied',
  'an eviction is denied',
])('the foreign text reaches the user if %s', async (incident) => {
  const objects = await objectsAfter(incident, 'canary');
  expect(JSON.stringify(statusIn(objects)) + (await statusOfRaftCluster(objects)).wide).toContain('canary');
});
