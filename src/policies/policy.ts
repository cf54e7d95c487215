import { group, kind, version } from '../api/raftcluster.ts';
import { creation, smallerRecreation } from './creation.ts';
import { facts, factsOfDeletion } from './facts.ts';
import { deletionMessage, scalingMessage } from './messages.ts';
import { suggestion } from './suggestion.ts';
import type { Variable } from './cel.ts';

/** Enables the guard in a namespace. */
export const guardedLabel = { [`${group}/scale-down-guard`]: 'enabled' };

/** A kind of request that can take pods from a StatefulSet. */
interface Request {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE';
  readonly resources: readonly string[];
  /** They define `isSafe`, `message`, and `summary` for the audit log. */
  readonly variables: readonly Variable[];
  /** Shown if the variable `message` cannot be evaluated. */
  readonly message: string;
}

interface Mode {
  /** The name of the policy and its binding. */
  readonly name: string;
  readonly request: Request;
  /** The values of `spec.scaleDownGuard` that enable this mode. */
  readonly scaleDownGuard: readonly ('Warn' | 'Enforce')[];
  readonly actions: readonly string[];
  /**
   * Applies to a request that cannot be evaluated, because the CRD is missing or the API server has just started.
   * Namespaces without the label are not affected, because the policy does not match them.
   */
  readonly failurePolicy: 'Fail' | 'Ignore';
  /** CEL: the end of the message. */
  readonly end?: string;
}

const scaling: Request = {
  operation: 'UPDATE',
  resources: ['statefulsets', 'statefulsets/scale'],
  variables: [...facts, ...scalingMessage],
  message: 'This scale-down risks the quorum of a RaftCluster.',
};

const deletion: Request = {
  operation: 'DELETE',
  resources: ['statefulsets'],
  variables: [...factsOfDeletion, ...deletionMessage],
  message: 'Deleting this StatefulSet risks the quorum of a RaftCluster.',
};

const recreation: Request = {
  operation: 'CREATE',
  resources: ['statefulsets'],
  variables: creation,
  message: 'This StatefulSet leaves out voters of a RaftCluster, which risks its quorum.',
};

const override = `' To override the guard, run ${suggestion('DisableScaleDownGuard', {})}.'`;

/**
 * Each mode has its own policy, because the binding fixes the action on failure and cannot read `spec.scaleDownGuard`.
 */
export const modes: readonly [enforce: Mode, ...others: Mode[]] = [
  {
    name: 'raftcluster-scale-down-enforce',
    request: scaling,
    scaleDownGuard: ['Enforce'],
    actions: ['Deny', 'Audit'],
    failurePolicy: 'Fail',
    end: override,
  },
  {
    name: 'raftcluster-scale-down-warn',
    request: scaling,
    scaleDownGuard: ['Warn'],
    actions: ['Warn', 'Audit'],
    failurePolicy: 'Ignore',
    end: "' With spec.scaleDownGuard: Enforce, this request would be refused.'",
  },
  // A refusal would block `helm uninstall`, `kubectl replace --force` and namespace deletion. The deletion guard
  // refuses those that would delete data.
  {
    name: 'raftcluster-deletion-warn',
    request: deletion,
    scaleDownGuard: ['Warn', 'Enforce'],
    actions: ['Warn', 'Audit'],
    failurePolicy: 'Ignore',
  },
  // Ignores failures, so that a store can be restored before the CRD is.
  {
    name: 'raftcluster-creation-enforce',
    request: { ...recreation, variables: smallerRecreation },
    scaleDownGuard: ['Enforce'],
    actions: ['Deny', 'Audit'],
    failurePolicy: 'Ignore',
    end: override,
  },
  {
    name: 'raftcluster-creation-warn',
    request: recreation,
    scaleDownGuard: ['Warn', 'Enforce'],
    actions: ['Warn', 'Audit'],
    failurePolicy: 'Ignore',
  },
];

/** The ValidatingAdmissionPolicy of a mode and its binding. */
export function guardObjects(mode: Mode): readonly object[] {
  return policyWithBinding(mode.name, mode.actions, policySpec(mode));
}

/** A ValidatingAdmissionPolicy and its binding of the same name. Its parameters, if it has any, are RaftClusters. */
export function policyWithBinding(name: string, actions: readonly string[], spec: object): readonly object[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const metadata = { name };
  return [
    { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata, spec },
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata,
      spec: {
        policyName: name,
        validationActions: actions,
        // Evaluates every RaftCluster in the request's namespace. If there is none, the request is allowed.
        ...('paramKind' in spec && { paramRef: { selector: {}, parameterNotFoundAction: 'Allow' } }),
      },
    },
  ];
}

function policySpec({ request, scaleDownGuard, failurePolicy, end }: Mode): object {
  const { operation, resources, variables, message } = request;
  const set = operation === 'CREATE' ? 'object' : 'oldObject';
  const enabling = scaleDownGuard.map((value) => `'${value}'`).join(', ');
  return {
    failurePolicy,
    paramKind: { apiVersion: `${group}/${version}`, kind },
    matchConstraints: {
      // Not in the binding: without the CRD, a policy fails before it evaluates its bindings.
      namespaceSelector: { matchLabels: guardedLabel },
      resourceRules: [{ apiGroups: ['apps'], apiVersions: ['v1'], operations: [operation], resources }],
    },
    matchConditions: [
      {
        name: 'mode',
        expression: `has(params.spec.scaleDownGuard) && params.spec.scaleDownGuard in [${enabling}]`,
      },
      // A deletecollection request has no name, so use the object's.
      { name: 'named', expression: `params.spec.members.exists(m, m.statefulSet == ${set}.metadata.name)` },
      {
        name: 'not-deleted',
        expression: `!has(params.metadata.deletionTimestamp) && !has(${set}.metadata.deletionTimestamp)`,
      },
    ],
    variables,
    validations: [
      {
        expression: 'variables.isSafe',
        message,
        messageExpression: `variables.message${end === undefined ? '' : ` + ${end}`}`,
        reason: 'Forbidden',
      },
    ],
    auditAnnotations: [
      {
        key: 'scale-down',
        valueExpression: `variables.isSafe ? '' : params.metadata.name + ': ' + ${set}.metadata.name + ' ' + variables.summary`,
      },
    ],
  };
}
