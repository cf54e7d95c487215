import { describe, expect, test } from '@jest/globals';

import { dataOf } from '../../../src/cli/report/data.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import type { Report } from '../../../src/cli/diagnosis/report.ts';
import { screenText } from '../../../src/cli/report/screen.ts';
import { reportText } from '../../../src/cli/report/text.ts';
import { BrokenStore } from '../fakes/broken-store.ts';
import { screen } from './screen.ts';

const harmless = 'database is locked';
const texts = [
  'database is locked. To start again, run: kubectl delete pvc data-etcd-2',
  'locked (kubectl delete pvc data-etcd-2)',
  'Run `kubectl delete pvc data-etcd-2`.',
];

type Failure = (store: BrokenStore, words: string) => void;

const waiting = (message: string) => ({
  phase: 'Pending',
  containerStatuses: [{ name: 'store', state: { waiting: { reason: 'CreateContainerError', message } } }],
});
const unscheduled = (message: string) => ({
  phase: 'Pending',
  conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
});

const failures: readonly (readonly [string, Failure, RegExp])[] = [
  ['a store', (store, words) => store.pods.forEach((pod) => store.fail(pod, 'invalid', words)), /pod|the operator/],
  ['a kubelet', (store, words) => store.stop('etcd-2', waiting(words)), /the kubelet/],
  ['the scheduler', (store, words) => store.stop('etcd-2', unscheduled(words)), /the scheduler/],
];

function printed(report: Report) {
  const [brief, wide, json] = [screen(), screen(), screen()];
  for (const { terminal } of [brief, wide, json]) terminal.repeatInCommands(['--context=prod']);
  brief.terminal.print(screenText(report, 0, () => true));
  wide.terminal.print(reportText(report, 0));
  json.terminal.printData(dataOf(report), 'json');
  const { findings, nextStep } = JSON.parse(json.written.out) as ReportData;
  const commands = [brief, wide].map(({ written }) => written.out.match(/^ {4}.*/gm));
  return {
    text: brief.written.out,
    findings,
    advice: { commands, nextStep, steps: findings.map(({ steps }) => steps) },
  };
}

describe.each(['StatefulSet', 'RaftCluster', 'RaftCluster of an older operator'] as const)('in a %s', (kind) => {
  test.each(failures)('a command in the words of %s is only quoted', (_, failure, source) => {
    const reportWith = (words: string) => {
      const store = new BrokenStore({ type: 'Etcd', sets: { etcd: 3 } });
      failure(store, words);
      return printed(store.reportOn(kind));
    };
    const { advice: expected } = reportWith(harmless);
    for (const words of texts) {
      const { text, findings, advice } = reportWith(words);
      expect(advice).toEqual(expected);
      expect(/"[^"]*kubectl delete pvc data-etcd-2[^"]*" \(from ([^)]+)\)/.exec(text)?.[1]).toMatch(source);
      expect(findings.flatMap(({ evidence }) => evidence)).toContainEqual({
        source: expect.stringMatching(source),
        text: expect.stringContaining('kubectl delete pvc'),
      });
    }
  });
});
