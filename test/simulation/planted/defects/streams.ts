import type { Defect, Edit } from '../defect.ts';

const checks = 'src/membership/data/evacuation-checks.ts';
const holdings = 'src/membership/views/replicas.ts';
const evacuate = 'src/membership/plan/actions/evacuate.ts';
const scaleDown = 'src/membership/plan/actions/scale-down.ts';
const budget = 'src/membership/plan/disruption/budget/desired-budget.ts';

/** Leaves a named check out of its table. */
function without(name: string, file = checks): Edit {
  return { file, find: `  ['${name}', ${name}],\n`, replace: '' };
}

function defect(name: string, why: string, likely: string, ...edits: [Edit, ...Edit[]]): Defect {
  return { name: `NATS: ${name}`, why, likely, edits };
}

/** What goes wrong with a store whose members hold replicas of other Raft groups. */
export const streamDefects: readonly Defect[] = [
  defect('no check versionEvacuates', '2.14 is sent a request that it ignores', '60h', without('versionEvacuates')),
  defect('no check noneHidden', 'a request moves streams that could not be checked', '60b', without('noneHidden')),
  defect('no check allMovable', 'an interest stream loses messages', '61o', without('allMovable')),
  defect('placement tags are ignored', 'a pinned stream loses a replica', '60l', {
    file: 'src/stores/nats/room.ts',
    find: 'satisfies(tags, tag))',
    replace: 'satisfies(tags, tag) || true)',
  }),
  defect('no check enoughMembers', 'the status blames storage for too many replicas', '60f', without('enoughMembers')),
  defect('no check receiverAvailable', 'a stream without room loses a replica', '61e', without('receiverAvailable')),
  defect('no check roomKept', 'a replica is moved to a full server', '61n', without('roomKept')),
  defect('no check laterStepsFit', 'a scale-down starts that cannot end', '61n', {
    file: scaleDown,
    find: 'finalSize >= to',
    replace: 'true',
  }),
  defect(
    'no check removable',
    'a pod is stopped although its member can never be verified to be empty',
    '61b',
    without('removable', 'src/membership/plan/step/checks.ts'),
  ),
  defect(
    'no check noLateRemoval',
    'the operator brings back a server that a late request then removes with its streams',
    '62b',
    without('noLateRemoval', 'src/membership/plan/actions/restore-pod.ts'),
  ),
  defect('hidden streams are ignored', 'a stream that only the dead server holds is lost', '60c', {
    file: holdings,
    find: 'hidden: hidden.names }',
    replace: 'hidden: [] }',
  }),
  defect('an account without a list counts as empty', 'its streams on the dead server are lost', '60n', {
    file: holdings,
    find: "hidden.kind === 'unknown' ? hidden :",
    replace: "hidden.kind === 'unknown' ? { kind: 'known', groups, hidden: [] } :",
  }),
  defect('unknown placement counts as empty', 'a server is removed whenever the streams cannot be read', '60o', {
    file: holdings,
    find: "if (placement.kind === 'unknown') return placement;",
    replace: "if (placement.kind === 'unknown') return { kind: 'known', groups: [], hidden: [] };",
  }),
  defect('a move counts as complete once it has begun', 'the only copy is stopped before it was copied', '60i', {
    file: holdings,
    find: '({ members }) => members.includes(id)',
    replace: '({ assigned }) => assigned.includes(id)',
  }),
  defect('anonymous clients have no streams', 'a stream of the default account is lost', '60c', {
    file: 'src/stores/nats/hidden.ts',
    find: 'account === system_account ||',
    replace: "account === system_account || account === '$G' ||",
  }),
  defect('a loss is accepted on 2.14', 'its removal also resets consumers on servers that stay', '60h', {
    file: 'src/membership/data/replica-risk.ts',
    find: 'versionEvacuates(target, context) ? undefined : departureId',
    replace: 'departureId',
  }),
  defect('a dead server is evacuated without the removal checks', 'Observe mode changes the store', '60g', {
    file: evacuate,
    find: '  ...removalChecks.filter(([, check]) => check !== dataSafe),\n',
    replace: '',
  }),
  defect('a step evacuates without its own checks', 'Observe mode changes the store', '61j', {
    file: scaleDown,
    find: 'firstFailure(stepEvacuationChecks, step, scaling) ?? ',
    replace: '',
  }),
  defect('a step evacuates while a pod is down', 'streams move while they are short of a replica', '61j', {
    file: scaleDown,
    find: "afterEvacuation.has(name)),\n  ['allLive', allLive],\n",
    replace: 'afterEvacuation.has(name)),\n',
  }),
  defect('an evacuation skips the fence', 'it is sent on reads that have expired', '61k', {
    file: 'src/controller/execute/evacuator.ts',
    find: 'member, mayStillSend)',
    replace: 'member, () => true)',
  }),
  defect('an evacuation trusts the cached RaftCluster', 'it is sent after the user has suspended it', '60a', {
    file: 'src/membership/model/action.ts',
    find: 'readsCluster: true',
    replace: 'readsCluster: false',
  }),
  defect('a removal is repeated after it was taken back', 'the server must then wait five minutes', '62b', {
    file: 'src/membership/checks/pace-checks.ts',
    find: ' ?? awaitsRestore(target, context)',
    replace: '',
  }),
  defect(
    'a new stream counts as hidden for good',
    'a step is reported as blocked whenever a stream is created',
    '61i',
    {
      file: checks,
      find: 'context.raft.configuration.every(({ id }) => placement.reporters.includes(id))',
      replace: 'false',
    },
  ),
  defect('an evacuation is repeated at once', 'a failing request floods the leader', '61m', {
    file: evacuate,
    find: 'const repeatAfter = 5000;',
    replace: 'const repeatAfter = 0;',
  }),
  defect('an evacuation has no deadline', 'a stuck move is never reported as blocked', '61g', {
    file: 'src/membership/data/replica-risk.ts',
    find: 'context.now.monotonic < evacuationDueAt(target, context.memory)',
    replace: 'context.now.monotonic < Infinity',
  }),
  defect('the placement is read after the poll', 'a slow placement makes live followers look dead', '60k', {
    file: 'src/controller/observe/replica-reader.ts',
    find: '    const replicaPlacement = await this.#read(query, readReplicas);\n',
    replace:
      '    const early = await poll();\n    poll = async () => early;\n' +
      '    const replicaPlacement = await this.#read(query, readReplicas);\n',
  }),
  defect('the budget ignores streams', 'two evictions take a stream of three below its quorum', '63a', {
    file: budget,
    find: 'if (!policy.sparesOneVoter) return pods.size;',
    replace: 'if (policy) return pods.size;',
  }),
  defect('the budget ignores a server that catches up', 'a Ready pod counts before it holds its streams', '63b', {
    file: holdings,
    find: 'replicasOf(id, raft)?.isCurrent !== true',
    replace: 'replicasOf(id, raft) === undefined',
  }),
  defect('the budget ignores a dead voter', 'its streams have no replica to spare', '63a', {
    file: budget,
    find: '  if (policy.impairedVoters(context).length > 0) return 0;\n',
    replace: '',
  }),
  defect('the budget releases a pod that cannot be read', 'it may be the second loss in a stream', '63e', {
    file: budget,
    find: '  if (unverifiedPods(guarded).length > 0) return undefined;\n',
    replace: '',
  }),
  defect('minSafeReplicas ignores streams', 'the scale-down guard lets the only copy stop', '63f', {
    file: 'src/membership/assess/min-safe-replicas.ts',
    find: 'forData && forData.minSafeReplicas >= forQuorum ? forData : undefined',
    replace: 'undefined',
  }),
  defect('the rejoin delay is not known', 'a wait is reported as a missing member', '62a', {
    file: 'src/stores/nats/driver.ts',
    find: 'rejoinDelay: 300_000',
    replace: 'rejoinDelay: 0',
  }),
];
