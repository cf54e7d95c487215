import type { Defect } from '../defect.ts';

const absenceTimers = 'src/membership/state/absence-timers.ts';
const delayChecks = 'src/membership/checks/delay-checks.ts';
const kubernetesChecks = 'src/membership/checks/kubernetes-checks.ts';

/** Defects in tracking how long a pod has been gone. */
export const absenceTimerDefects: readonly Defect[] = [
  {
    name: 'absence timer restarted by unrelated changes',
    why: 'a StatefulSet that is scaled every minute never reaches the delay: each dead member has its own delay',
    edits: [
      {
        file: absenceTimers,
        find: 'ordinal !== undefined && !inRange(after, ordinal)',
        replace: 'ordinal !== undefined && after.generation === before.generation',
      },
    ],
    likely: '41',
  },
  {
    name: 'absence timer kept over a skipped generation',
    why: 'the ordinal may have been desired in a generation that the watch never showed',
    edits: [
      {
        file: absenceTimers,
        find: 'after.generation === before.generation || after.generation === before.generation + 1',
        replace: 'after.generation >= before.generation',
      },
    ],
    likely: '29d',
  },
  {
    name: 'absence timer kept while the ordinal is desired',
    why: 'the delay must restart for a pod that is scaled up and down again',
    edits: [
      {
        file: absenceTimers,
        find: '  return new Map(\n    [...absences].map(([key, found]) => {',
        replace: '  return new Map(\n    [...before, ...absences].map(([key, found]) => {',
      },
      {
        file: absenceTimers,
        find: 'const kept = [...absenceTimers].filter(([, absenceTimer]) => holds(absenceTimer));',
        replace: 'const kept = [...absenceTimers].filter(([, absenceTimer]) => holds(absenceTimer) || true);',
      },
    ],
    likely: '29d',
  },
  {
    name: 'absence timer not ended by a watch event of the StatefulSet',
    why: 'a StatefulSet may have desired the pod between two reconciles',
    edits: [
      {
        file: absenceTimers,
        find: 'set !== name || (continues',
        replace: 'set !== name || absenceTimers.size > 0 || (continues',
      },
    ],
    likely: '29e',
  },
  {
    name: 'delay by the wall clock',
    why: 'a clock that jumps ends the delay at once, or never',
    edits: [
      {
        file: delayChecks,
        find: '  const end = since + delay;',
        replace: `  const seen = \`\${target.absenceKey} \${since}\`;
  const seenAt = wallTimes.get(seen) ?? now.wall;
  wallTimes.set(seen, seenAt);
  const end = now.monotonic + seenAt + delay - now.wall;`,
      },
      {
        file: delayChecks,
        find: 'const plannedDelay = 5000;',
        replace: 'const plannedDelay = 5000;\nconst wallTimes = new Map<string, number>();',
      },
    ],
    likely: '44b',
  },
  {
    name: 'delay halved',
    why: 'a member is dead after the configured delay, and no sooner',
    edits: [{ file: delayChecks, find: 'end = since + delay;', replace: 'end = since + delay / 2;' }],
    likely: '41',
  },
  {
    name: 'ordinals compared across StatefulSets',
    why: 'ordinal 3 of one StatefulSet says nothing about ordinal 3 of another',
    edits: [
      {
        file: kubernetesChecks,
        find: 'const set = facts.sets.get(podOrdinal.set);\n  if (set === undefined)',
        replace:
          'const set = facts.sets.get(settings.statefulSets[0]?.set ?? podOrdinal.set);\n  if (set === undefined)',
      },
    ],
    likely: '12',
  },
  {
    name: 'StatefulSets matched by a prefix of the name',
    why: 'arc-writer-1 is not a pod of arc',
    edits: [
      {
        file: 'src/membership/model/identity.ts',
        find: "name.slice(start, start + 10).replace(/\\D.*$/, '')",
        replace: "name.startsWith(set) ? name.replace(/^.*\\D/, '') : ''",
      },
      {
        file: 'src/membership/model/identity.ts',
        find: ' && memberNameFor(template, podOrdinal, namespace) === name',
        replace: '',
      },
    ],
    likely: '12',
  },
  {
    name: 'ordinals of one digit only',
    why: 'arc-11 is the twelfth pod, not an unknown name',
    edits: [{ file: 'src/membership/model/identity.ts', find: 'start + 10', replace: 'start + 1' }],
    likely: '12',
  },
  {
    name: 'ordinals.start ignored',
    why: 'the range begins at ordinals.start, not at 0',
    edits: [
      {
        file: 'src/membership/model/observation.ts',
        find: 'return ordinal >= set.start && ordinal < set.start + set.replicas;',
        replace: 'return ordinal < set.replicas;',
      },
    ],
    likely: '13',
  },
];
