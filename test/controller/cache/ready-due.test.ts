import { expect, test } from '@jest/globals';

import { readyDueAt } from '../../../src/controller/cache/ready-due.ts';

const time = (seconds: number) => new Date(seconds * 1000).toISOString();
const running = (seconds: number) => ({ state: { running: { startedAt: time(seconds) } } });
const ranAt = (seconds: number) => ({ lastState: { terminated: { startedAt: time(seconds) } } });
const readinessProbe = { initialDelaySeconds: 60, periodSeconds: 10, successThreshold: 2 };

/** Not Ready since second 1000. */
function dueOf(container: object, status: object, ready = 'False'): number | undefined {
  const due = readyDueAt({
    metadata: { name: 'db-0', uid: 'a', resourceVersion: '1' },
    spec: { containers: [{ name: 'db', ...container }] },
    status: {
      conditions: [{ type: 'Ready', status: ready, lastTransitionTime: time(1000) }],
      containerStatuses: [{ name: 'db', ...status }],
    },
  });
  return due && due / 1000;
}

test.each<[string, object, object, number]>([
  ['it was Ready for a long time', { readinessProbe }, running(0), 1000],
  ['its image took long to pull', {}, running(1110), 1110],
  ['its probe starts late', { readinessProbe }, running(1010), 1090],
  ['it has two probes', { readinessProbe, startupProbe: { periodSeconds: 5 } }, running(1010), 1095],
  ['its startup probe has yet to pass', {}, { ...running(1010), started: false }, Infinity],
  ['it restarted after it was Ready', { readinessProbe }, { ...running(1300), ...ranAt(0) }, 1380],
  ['it restarted without having been Ready', { readinessProbe }, { ...running(1300), ...ranAt(1010) }, 1090],
  ['it does not run', { readinessProbe }, { state: { waiting: {} } }, 1000],
  ['only a readiness gate is unmet', { readinessProbe }, { ...running(1010), ready: true }, 1000],
])('when a pod could have been Ready, if %s', (_, container, status, expected) =>
  expect(dueOf(container, status)).toBe(expected),
);

test('a Ready pod has no such time', () => expect(dueOf({}, running(0), 'True')).toBeUndefined());
