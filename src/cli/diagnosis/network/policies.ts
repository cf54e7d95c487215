import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { someOf } from '../../../api/text.ts';
import type * as k8s from '../../../kube/models.ts';
import { networkPolicies } from '../../../kube/resource.ts';
import { parseTime } from '../../../ports/wall-time.ts';
import { listAt, textAt } from '../../kube/api.ts';
import type { Api } from '../../kube/api.ts';
import { found } from '../findings.ts';
import { optionalRead } from '../unread.ts';
import { peerPortsOf } from './peer-ports.ts';
import { selectorOf } from './peers.ts';
import type { Checked, NetworkFault, Peer, Peers } from './peers.ts';
import { allows, allowsDns, isolating, selects } from './policy-rules.ts';
import type { Direction } from './policy-rules.ts';
import type { NameUse } from './service-names.ts';

/** Traffic that a pod needs, and that its policies allow with no peer. */
interface Block {
  readonly pod: Peer;
  readonly direction: Direction;
  readonly port: number | 'DNS';
}

/** Names the policies that select the pods, and finds those that keep them apart. */
export async function checkPolicies(api: Api, peers: Peers, use: NameUse): Promise<Checked> {
  const { namespace, pods } = peers;
  const { value = [], unread } = await optionalRead('the network policies', api.list(networkPolicies, { namespace }));
  const policies = value.filter((policy) => pods.some(({ labels }) => selects(policy, labels)));
  if (policies.length === 0) return { faults: [], remarks: unread };
  const stated = (await Promise.all(pods.map(async (pod) => blocksOf(pod, peers, policies, use)))).flat();
  const witnesses = liveInSpiteOf(stated, pods);
  // A network plugin may keep the connections that are older than a policy, so only a newer pod disproves it.
  const changedAt = Math.max(...policies.map(lastChangeOf));
  const blocks = witnesses.some(({ startedAt = -Infinity }) => startedAt > changedAt) ? [] : stated;
  const blocking = new Set(blocks.flatMap(({ pod, direction }) => isolating(policies, direction, pod)));
  const others = policies.filter((policy) => !blocking.has(policy));
  const named = `Network policies that ${blocks.length > 0 ? 'also ' : ''}select the pods: ${namesOf(others)}.`;
  return {
    faults:
      blocks.length > 0 ? [{ ...faultOf(blocks, [...blocking], peers), isContradicted: witnesses.length > 0 }] : [],
    remarks: others.length > 0 ? [found('Remark', 'PoliciesSelectPods', named)] : [],
  };
}

/** The live members, if a block applies to them all, so that they could not reach each other. A leader without followers shows nothing. */
function liveInSpiteOf(blocks: readonly Block[], pods: readonly Peer[]): readonly Peer[] {
  const live = pods.filter(({ isLive }) => isLive);
  // A connection needs ingress at only one of its ends.
  const isShared = ({ direction, port }: Block) =>
    live.every((pod) => blocks.some((each) => each.pod === pod && each.direction === direction && each.port === port));
  return live.length > 1 && blocks.some(isShared) ? live : [];
}

/** In wall time. Infinity if the policy does not say. */
function lastChangeOf({ metadata }: k8s.NetworkPolicy): number {
  const times = [metadata.creationTimestamp, ...listAt(metadata, 'managedFields').map((each) => textAt(each, 'time'))];
  return Math.max(...times.map((time) => parseTime(time ?? '') ?? Infinity));
}

async function blocksOf(pod: Peer, peers: Peers, policies: readonly k8s.NetworkPolicy[], use: NameUse) {
  const others = peers.pods.filter((peer) => peer !== pod);
  if (others.length === 0) return [];
  const blocks = (['Ingress', 'Egress'] as const).flatMap((direction) =>
    peerPortsOf(pod, peers.store)
      .filter((port) => !others.some((peer) => allows(policies, direction, { pod, peer, port })))
      .map((port): Block => ({ pod, direction, port })),
  );
  const lacksDns = !allowsDns(policies, pod) && (await use.usesNames(pod));
  return lacksDns ? [...blocks, { pod, direction: 'Egress', port: 'DNS' } satisfies Block] : blocks;
}

function faultOf(blocks: readonly Block[], policies: readonly k8s.NetworkPolicy[], peers: Peers): NetworkFault {
  const blocked = [...new Set(blocks.map(({ pod }) => pod.name))];
  const toPeers = blocks.filter(({ port }) => port !== 'DNS');
  const directions = [...new Set(toPeers.map(({ direction }) => direction.toLowerCase()))].join(' or ');
  const ports = [...new Set(toPeers.map(({ port }) => port))].join(' or ');
  const denied = [
    ...(toPeers.length > 0 ? [`no ${directions} between peers on port ${ports}`] : []),
    ...(toPeers.length < blocks.length ? ['no DNS query'] : []),
  ].join(', and ');
  const [subject, verb] = policies.length > 1 ? ['NetworkPolicies', 'allow'] : ['NetworkPolicy', 'allows'];
  const where = blocked.length < peers.pods.length ? ` for ${someOf(blocked)}` : '';
  return {
    cause: 'PolicyBlocksPeers',
    state: `${subject} ${namesOf(policies)} ${verb} ${denied}${where}.`,
    step: allowStep(blocks, policies, peers),
    blocked,
    isSure: true,
  };
}

/** Has a command only if the new policy isolates no pod that is open now. */
function allowStep(blocks: readonly Block[], policies: readonly k8s.NetworkPolicy[], { namespace, pods }: Peers): Step {
  const selector = selectorOf(pods);
  const labels = new Map(Object.entries(selector ?? {}));
  const isIsolated = ({ direction }: Block) =>
    policies.some(
      (policy) =>
        listAt(policy, 'spec', 'policyTypes').includes(direction) &&
        listAt(policy, 'spec', 'podSelector', 'matchExpressions').every(({ key = '' }) => labels.has(key)) &&
        selects(policy, labels),
    );
  const [statefulSet] = pods.map(({ set }) => set.name);
  if (!selector || statefulSet === undefined || !blocks.every(isIsolated))
    return step({ kind: 'EditNetworkPolicies', namespace }, { lead: 'Add a rule that allows this traffic' });
  const needs = (desired: Direction) => blocks.some(({ direction, port }) => direction === desired && port !== 'DNS');
  const traffic = {
    needsIngress: needs('Ingress'),
    needsEgress: needs('Egress'),
    needsDns: blocks.some(({ port }) => port === 'DNS'),
  };
  return step(
    { kind: 'AllowPeers', namespace, statefulSet, selector, ...traffic },
    { lead: 'To let the pods reach each other, run' },
  );
}

function namesOf(policies: readonly k8s.NetworkPolicy[]): string {
  return someOf(policies.map(({ metadata }) => metadata.name));
}
