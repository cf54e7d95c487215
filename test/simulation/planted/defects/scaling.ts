import type { Defect } from '../defect.ts';

const scaling = 'src/membership/plan/scaling.ts';
const scaleDown = 'src/membership/plan/actions/scale-down.ts';
const scaleUp = 'src/membership/plan/actions/scale-up.ts';
const clusterChecks = 'src/membership/plan/step/checks.ts';
const scaler = 'src/controller/execute/scaler.ts';

/** Defects in the checks before a step toward `spec.replicas`. */
export const scalingDefects: readonly Defect[] = [
  dropped('notOneOfTwo', scaleDown, 'one of two voters is stopped, and the other cannot remove it', '47c'),
  dropped('minSafeReplicas', scaleDown, 'a pod is deleted while another voter hangs', '47e'),
  dropped('noPendingRemoval', clusterChecks, 'two voters are down at once', '47'),
  dropped('allLive', scaleUp, 'pods are created faster than they become members', '47b'),
  {
    name: 'taken back: a listed member is not restored',
    why: 'the step up waits until the member has been removed, and the pod then cannot start on its data',
    edits: [
      { file: scaling, find: 'isUndo || desired > set.replicas ? planRestorePod', replace: 'isUndo ? planRestorePod' },
    ],
    likely: '47za',
  },
  {
    name: 'taken back: pods that stay are not added before a step down',
    why: 'the step down waits for a member that is added only after the step down',
    edits: [{ file: 'src/membership/plan/learners.ts', find: ' && !isNeededFirst(scaling)', replace: '' }],
    likely: '47zc',
  },
  {
    name: 'taken back: an old removal applies to a new pod',
    why: 'the operator deletes a pod that the user has just requested',
    edits: [{ file: 'src/membership/state/planned-removal.ts', find: '=== true && isSamePod', replace: '=== true' }],
    likely: '47zd',
  },
  {
    name: 'taken back: the step to one pod is not undone',
    why: 'a member that added itself again has no pod, and quorum stays lost',
    edits: [{ file: scaling, find: 'isUndo || desired > set.replicas', replace: 'desired > set.replicas' }],
    likely: '47ze',
  },
  {
    name: 'taken back: no progress deadline',
    why: 'scaling waits forever for a pod that cannot start, and nothing is Stalled',
    edits: [{ file: 'src/api/deadlines.ts', find: 'Scaling: { after: 10 *', replace: 'Scaling: { after: 10_000 *' }],
    likely: '47zf',
  },
  {
    name: 'another client’s size is reverted',
    why: 'two controllers with different sizes fight forever',
    edits: [
      {
        file: 'src/membership/plan/step/record.ts',
        find: 'if (known?.wanted === desired && set.replicas !== desired && !isRequested) {',
        replace: 'if (false as boolean && known) {',
      },
    ],
    likely: '47d',
  },
  {
    name: 'scale written without the resourceVersion',
    why: 'a paused operator shrinks a cluster that has since grown, and breaks its quorum',
    edits: [
      {
        file: scaler,
        find: 'const scale = { namespace, name, resourceVersion, replicas };',
        replace: 'const scale = { namespace, name, replicas };',
      },
    ],
    likely: '47s',
  },
  {
    name: 'no warning that a Helm release will reset the size',
    why: 'a pipeline restores its own size in one step, and quorum is lost without a warning',
    edits: [
      {
        file: scaling,
        find: 'contested: contestOf(set, record, context)',
        replace: 'contested: undefined',
      },
    ],
    likely: '47t',
  },
  {
    name: 'PVCs of removed members not checked',
    why: 'a pod starts on the data of a removed member, and crash-loops',
    edits: [
      {
        file: scaler,
        find: "const step = action.kind === 'Scale' ? action : 'preflight' in action && action.preflight;",
        replace: "const step = action.kind === 'Scale' ? undefined : 'preflight' in action && action.preflight;",
      },
    ],
    likely: 'e8',
  },
];

function dropped(check: string, file: string, why: string, likely: string): Defect {
  const edit = { file, find: `['${check}', ${check}],`, replace: '' };
  return { name: `scaling check ${check} dropped`, why, edits: [edit], likely };
}
