import { describe, expect, test } from '@jest/globals';

import { dataOf } from '../../../src/cli/report/data.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { screenText } from '../../../src/cli/report/screen.ts';
import { BrokenStore } from '../fakes/broken-store.ts';
import { screen } from '../report/screen.ts';

const time = '2027-01-31T11:59:00Z';

function crashed(name: string, reason: string) {
  const terminated = { exitCode: 137, reason, startedAt: time, finishedAt: time };
  return { name, restartCount: 5, state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated } };
}

const outOfMemory = { phase: 'Running', podIP: '10.0.0.1', containerStatuses: [crashed('store', 'OOMKilled')] };
const failingInit = {
  phase: 'Pending',
  podIP: '10.0.0.1',
  initContainerStatuses: [crashed('chown', 'Error')],
  containerStatuses: [{ name: 'store', state: { waiting: { reason: 'PodInitializing' } } }],
};

describe.each(['StatefulSet', 'RaftCluster', 'RaftCluster of an older operator'] as const)('in a %s', (kind) => {
  describe.each([1, 2])('with %d of three pods down', (count) => {
    function printed(podStatus: object) {
      const store = new BrokenStore({ type: 'Etcd', sets: { etcd: 3 } });
      if (count > 1) store.world.leader(undefined);
      for (const pod of store.pods.slice(0, count)) store.stop(pod, podStatus);
      const report = store.reportOn(kind);
      const [brief, json] = [screen({ isTTY: true, env: { NO_COLOR: '1', TERM: 'dumb' } }), screen()];
      brief.terminal.print(screenText(report, 0, (lines) => brief.terminal.fits(lines)));
      json.terminal.printData(dataOf(report), 'json');
      const { nextStep } = JSON.parse(json.written.out) as ReportData;
      return { ending: brief.written.out.split('\n\n').at(-1), steps: nextStep?.steps ?? [] };
    }

    test('the next step for an OOMKilled container is its memory limit', () => {
      const { ending, steps } = printed(outOfMemory);
      expect(steps[0]?.kind).toBe('RaiseMemoryLimit');
      expect(ending).toMatch(/^(etcd-2: )?Raise the memory limit(?![^]*raft replace)/);
    });

    test('the next step for a failing init container is its log', () => {
      const { ending, steps } = printed(failingInit);
      expect(steps).toMatchObject([{ command: expect.stringMatching(/^kubectl logs -n db etcd-\d -c chown/) }]);
      expect(ending).toContain(steps[0]?.command);
    });
  });
});
