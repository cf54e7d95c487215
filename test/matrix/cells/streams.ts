/** Failures of NATS that its meta group does not show, and a meta group that cannot form. */
import { loseBlock, SMALL_BLOCKS } from '../../testbed/nats-blocks.ts';
import { Nats } from '../stores/nats.ts';
import type { Subject } from '../subject.ts';
import type { Failure, Scenario } from './cell.ts';
import { pending, podNamed } from './pods.ts';

const LEDGER = 'ledger';

const shortCopy: Scenario = {
  fail: loseMessages,
  canWrite: true,
  disablesVoter: false,
  losesMessages: true,
  // The difference must last for 30 s.
  detection: 75,
  cause: [podNamed(2), /lacks messages/, /\$G\/ledger/],
  directCause: [/nats-2 lacks messages .* \$G\/ledger \(\d\d of 100\)/, /replace .*--pod=nats-2/],
  alerts: ['RaftClusterReplicasBehind'],
  remains: async (subject) => {
    const counts = await subject.storeAs(Nats).messagesIn(LEDGER);
    return counts.every((count) => count === SMALL_BLOCKS.messages)
      ? []
      : [`the copies hold ${counts.join(', ')} messages`];
  },
};

const offlineStreams = (): Scenario => {
  const scenario = pending('minority');
  return {
    ...scenario,
    fail: async (subject) => {
      const streams = { audit: ['nats-1'], pair: ['nats-1', 'nats-2'], spared: ['nats-0'] };
      for (const [name, pods] of Object.entries(streams))
        await subject.require(`stream ${name}`, () => subject.storeAs(Nats).createOn(name, pods).then(Boolean));
      await scenario.fail(subject);
    },
    directCause: [/2 streams offline without nats-1: \$G\/audit, \$G\/pair\./],
  };
};

const singlePod: Scenario = {
  setup: { replicas: 1 },
  installs: true,
  fail: (subject) => subject.twin.install(),
  canWrite: false,
  disablesVoter: false,
  cause: [/configured as a cluster, but has only 1 pod/],
  directCause: [/configured as a cluster, but has only 1 pod/, /--replicas=3/],
  alerts: ['RaftClusterQuorumLost'],
  remedy: {
    title: 'set three replicas',
    advice: /kubectl scale statefulset\/nats .*--replicas=3/,
    apply: async (subject) => {
      await subject.tick({ do: 'scale', replicas: 3 });
      await subject.require('the streams', () => subject.twin.store.prepare().then(() => true));
    },
  },
};

const onNats =
  (scenario: Scenario, notApplicable: string): Failure =>
  (store) =>
    store === 'nats' ? scenario : { notApplicable };

export const streamFailures: Readonly<Record<string, Failure>> = {
  'short-copy': onNats(shortCopy, 'It has no streams.'),
  'offline-streams': onNats(offlineStreams(), 'It has no streams.'),
  'single-pod': onNats(singlePod, 'One member is a cluster.'),
};

/** The pod with the short copy then leads the stream, so that clients miss the messages. */
async function loseMessages(subject: Subject): Promise<void> {
  const { agent, cluster, twin } = subject;
  const [store, pod] = [subject.storeAs(Nats), 'nats-2'];
  await subject.require('three full copies', async () => {
    await store.fillBlocks(LEDGER);
    return (await store.messagesIn(LEDGER)).every((count) => count === SMALL_BLOCKS.messages);
  });
  await agent.killAndStayDown(subject.keyOf(pod));
  loseBlock(cluster.bed.run.folder('claims', twin.namespace), pod, LEDGER);
  agent.release(subject.keyOf(pod));
  await subject.require(`${pod} to lead with its short copy`, async () => {
    const messages = await store.leadStreamBy(LEDGER, pod);
    return messages < SMALL_BLOCKS.messages;
  });
}
