import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import type { Condition } from '../../api/conditions.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import { configMaps, secrets, serviceAccounts } from '../../kube/resource.ts';
import { quoteCondition } from '../io/conditions.ts';
import { CommandError } from '../io/outcome.ts';
import type { Api } from '../kube/api.ts';
import { readRaftCluster } from '../diagnosis/stored-cluster.ts';
import type { StoredCluster } from '../diagnosis/stored-cluster.ts';
import { needsAttention, remedyFor } from '../diagnosis/operation.ts';
import { conditionOf } from '../diagnosis/report.ts';
import type { Reads } from '../kube/cached-reads.ts';
import { checkClientPort } from './client-port.ts';
import { installStep } from './guard-setup.ts';
import { checkGuards } from './guards.ts';
import type { OperatorDeployment } from './installation.ts';
import { checkMembers } from './members.ts';
import { permissionsFor } from './operator-permissions.ts';
import { checkPermissions, failed, passed } from './result.ts';
import type { CheckResult, PermissionCheck } from './result.ts';

/** Checks that a RaftCluster is Ready, that the features its spec enables are permitted, and what guards it. */
export async function checkRaftCluster(
  api: Api,
  object: RaftClusterObject,
  operators: readonly OperatorDeployment[],
  reads: Reads = api,
): Promise<readonly CheckResult[]> {
  const { name, namespace = '' } = object.metadata;
  const subject = `RaftCluster ${namespace}/${name}`;
  const cluster = tryToRead(object);
  if (typeof cluster === 'string') return [{ check: subject, verdict: 'unknown', message: cluster }];
  const { spec } = cluster;
  const operator = operators.find(({ watchedNamespace = namespace }) => watchedNamespace === namespace);
  const results = [
    ...(await Promise.all(
      operator
        ? requiredPermissions(spec, namespace).map(async (required) =>
            checkPermissions(api, required, operator.account),
          )
        : [],
    )),
    await checkMembers(api, namespace, cluster),
    await checkClientPort(api, namespace, cluster),
    await checkGuards({ ...cluster, api: reads, namespace, operator }),
  ];
  const parts = results.flat().map((result) => ({ ...result, check: `${subject}, ${result.check}` }));
  return [checkReady(subject, namespace, cluster, operators.length > 0 && !operator), ...parts];
}

function tryToRead(object: RaftClusterObject): StoredCluster | string {
  try {
    return readRaftCluster(object);
  } catch (error) {
    if (error instanceof CommandError) return error.message;
    throw error;
  }
}

function checkReady(check: string, namespace: string, cluster: StoredCluster, isUnwatched: boolean): CheckResult {
  const { name, generation, spec, status } = cluster;
  if (isUnwatched)
    return failed(check, 'No operator watches its namespace.', 'Install one there, or one for all namespaces.');
  const ready = conditionOf(status, 'Ready');
  if (!ready || status.observedGeneration !== generation)
    return failed(
      check,
      'The operator has not reconciled its current spec.',
      'Check that the operator runs, and its logs.',
    );
  const resume = step({ kind: 'Resume', namespace, raftCluster: name }, { lead: 'Suspended until you run' });
  if (spec.suspend) return passed(check, sentences(resume));
  return fromCondition(check, ready, quoteCondition(ready, { ...cluster, namespace }));
}

function fromCondition(check: string, condition: Condition, message: Message): CheckResult {
  const { type, status, reason } = condition;
  if (!needsAttention(condition)) return passed(check, `${type} (${reason}).`);
  const fix = remedyFor(condition);
  return {
    check,
    verdict: status === 'Unknown' ? 'unknown' : 'findings',
    message: text`${reason}: ${message}`,
    ...(fix && { fix }),
  };
}

/** The permissions that this spec needs beyond the basic ones. */
function requiredPermissions(
  { admin, replicas, removal, disruptionGuard }: RaftClusterSpec,
  namespace: string,
): readonly PermissionCheck[] {
  const { tokenSecretRef, passwordSecretRef, caSecretRef, clientCertificateSecretRef, caConfigMapRef, restApi } = admin;
  const account = admin.kubernetesAuth?.serviceAccountRef;
  const secretRefs = [
    tokenSecretRef,
    passwordSecretRef,
    caSecretRef,
    clientCertificateSecretRef,
    restApi?.apiKeySecretRef,
    admin.nats?.accountUsersSecretRef,
  ];
  const checks: readonly PermissionCheck[] = [
    {
      check: 'access to credentials',
      permissions: [
        ...secretRefs.flatMap((ref) => (ref ? { verb: 'get', resource: secrets, name: ref.name, namespace } : [])),
        ...(caConfigMapRef ? [{ verb: 'get', resource: configMaps, name: caConfigMapRef.name, namespace }] : []),
        ...(account
          ? [{ verb: 'create', resource: serviceAccounts, subresource: 'token', name: account.name, namespace }]
          : []),
      ],
      fix: 'Grant that with a Role (docs/guides/tls-and-auth.md).',
    },
    {
      check: 'permission to scale',
      permissions: replicas === undefined ? [] : permissionsFor('scaling', namespace),
      fix: installStep({ folder: 'rbac-scaling', chartValue: 'rbac.scaleStatefulSets' }),
    },
    {
      check: 'permission to read volumes',
      permissions: removal.lostDisks === 'Remove' ? permissionsFor('lostDisks', namespace) : [],
      fix: installStep({ folder: 'rbac-disks', chartValue: 'rbac.readVolumes' }),
    },
    {
      check: 'permission to guard disruptions',
      permissions: [
        ...(disruptionGuard?.evictions ? permissionsFor('evictions', namespace) : []),
        ...(disruptionGuard?.rollouts ? permissionsFor('rollouts', namespace) : []),
      ],
      fix: installStep({
        folder: 'rbac-disruption',
        chartValue: `disruptionGuard.${disruptionGuard?.rollouts ? 'rollouts' : 'evictions'}`,
      }),
    },
  ];
  return checks.filter(({ permissions }) => permissions.length > 0);
}
