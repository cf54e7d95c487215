/** What a direct query says about streams while the meta group is healthy. */
import { describe, expect, jest, test } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import { withLastingCopies, withRecordedDifferences } from '../../../src/cli/inspect/lasting-copies.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { hasShortCopy } from '../../../src/membership/data/fuller-copies.ts';
import type { CopyComparison } from '../../../src/membership/model/copies.ts';
import type { StoreDriver } from '../../../src/stores/common/driver.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import { difference, natsCluster } from '../../membership/replicated.ts';
import { fakeNats } from '../fakes/fake-nats.ts';
import type { FakeNats } from '../fakes/fake-nats.ts';

async function reportOn(nats: FakeNats): Promise<ReportData> {
  const { session, written } = await fakeNats({ ...nats, cluster: { ...nats.cluster, output: 'json' } });
  jest.spyOn(session.clock, 'sleep').mockResolvedValue();
  await status(session, { kind: 'StatefulSet', names: ['db'] }, {});
  return JSON.parse(written.out) as ReportData;
}

test('a short copy is a finding, whose step replaces that pod', async () => {
  const report = await reportOn({ streams: { A: [0, 1, 2] }, messages: [100, 100, 71] });
  expect(report).toMatchObject({
    verdict: 'findings',
    causes: [expect.stringContaining('APP/A (71 of 100)')],
    nextStep: {
      cause: 'MessagesMissing',
      subjects: ['db-2'],
      steps: [{ command: expect.stringMatching(/replace sts\/db .*--pod=db-2$/) }],
    },
  });
});

const equal = { kind: 'known', reporters: ['arc-0', 'arc-1', 'arc-2'] } as const;

test.each<[string, CopyComparison, readonly string[]]>([
  ['ends is dropped', equal, []],
  ['moves to another stream is dropped', { ...equal, differences: [difference('B', [1], [0, 2])] }, []],
  ['cannot be read again stays', { kind: 'unknown', cause: 'timeout' }, ['A']],
  ['becomes too busy to compare stays', { ...equal, uncompared: [{ group: 'A', why: 'busy' }] }, ['A']],
])('a difference that %s', async (_, second, groups) => {
  const results = [{ ...equal, differences: [difference('A', [2], [0, 1])] }];
  const driver = withLastingCopies({ ...drivers.Nats, compareCopies: async () => results.shift() ?? second });
  const result = await driver.compareCopies?.([], async () => {});
  expect(result).toMatchObject({ kind: 'known', differences: groups.map((group) => ({ group })) });
});

test.each<[string, CopyComparison, boolean]>([
  ['counts while the stream is too busy to compare', { ...equal, uncompared: [{ group: 'A', why: 'busy' }] }, true],
  ['ends if the copies are equal now', equal, false],
])('a difference that the RaftCluster records %s', (_, comparison, isShort) => {
  const context = natsCluster(5)
    .facts({ copies: { processes: new Set(), comparison } })
    .context();
  expect(hasShortCopy('arc-2', withRecordedDifferences(context, [difference('A', [2], [0, 1])]))).toBe(isShort);
});

describe.each<[string, CopyComparison]>([
  ['fails', { kind: 'unknown', cause: 'timeout' }],
  ['stays undecided', { ...equal, uncompared: [{ group: 'A', why: 'unconfirmed' }] }],
])('a comparison that %s', (_, result) => {
  const reportAfter = async (times: number) => {
    const compare = jest.spyOn(drivers.Nats as Required<StoreDriver>, 'compareCopies');
    for (let count = 0; count < times; count++) compare.mockResolvedValueOnce(result);
    return reportOn({ streams: { A: [0, 1, 2] } }).finally(() => compare.mockRestore());
  };

  test('twice is no alarm', async () => expect(await reportAfter(2)).toMatchObject({ verdict: 'healthy', causes: [] }));

  test('three times leaves the verdict unknown', async () =>
    expect(await reportAfter(3)).toMatchObject({
      verdict: 'unknown',
      summary: expect.stringMatching(/^Cannot compare the copies/),
      findings: expect.arrayContaining([expect.objectContaining({ source: 'Data', cause: 'DataNotCompared' })]),
    }));
});

describe('beside a pod that is Pending', () => {
  const store = { running: 2, arePending: true, streams: { ONE: [2], TWO: [1, 2], THREE: [0, 1, 2], OTHER: [0] } };
  const offline = async (nats: FakeNats) =>
    (await reportOn(nats)).findings.filter(({ cause }) => cause === 'StreamsOffline');

  test('the streams without a quorum are named', async () =>
    expect(await offline(store)).toMatchObject([
      { source: 'Data', subjects: ['db-2'], evidence: [{ text: 'APP/ONE, APP/TWO' }] },
    ]));

  test('without a user, the report says which it cannot name', async () =>
    expect(await offline({ ...store, users: { lister: 'canary' } })).toMatchObject([
      { source: 'Data', evidence: [{ text: 'APP/TWO' }] },
      { source: 'Remark', message: expect.stringContaining('--account-users-secret') },
    ]));

  test('streams that can spare it are no finding', async () =>
    expect(await offline({ ...store, streams: { THREE: [0, 1, 2] } })).toEqual([]));
});
