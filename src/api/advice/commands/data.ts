import { z } from 'zod';

import { sh } from '../../shell.ts';
import { isSubjectToken } from '../../stores.ts';
import { stored } from './builder.ts';
import { named } from './names.ts';

const token = z.string().refine(isSubjectToken);

/** Steps that concern the data or the settings of a store. */
export const dataCommands = {
  EvacuateStream: stored(
    'Changes',
    z.object({ values: z.tuple([token, z.string()]) }),
    ({ values: [stream, peer] }) => {
      const subject = `$JS.API.STREAM.PEER.EVACUATE.${stream}`;
      return sh`nats request ${subject} ${JSON.stringify({ peer })}`;
    },
  ),
  MoveStream: stored(
    'Changes',
    z.object({ values: z.tuple([token, token, z.string()]) }),
    ({ values: [account, stream, server] }) => {
      const subject = `$JS.API.ACCOUNT.STREAM.MOVE.${account}.${stream}`;
      return sh`nats request --inbox-prefix=_INBOX.raftcluster ${subject} ${JSON.stringify({ server })}`;
    },
  ),
  // Without `--force`, the prompt would swallow the next pasted command.
  SetLimitsRetention: stored('Changes', z.object({ values: z.tuple([token]) }), ({ values: [stream] }) => {
    // The CLI reads `-name` as flags, and `@name` as a file of arguments.
    const name = /^[-@]/.test(stream) ? ['--', stream] : [stream];
    return sh`nats stream edit --retention=limits --force ${name}`;
  }),
  /** Lists the commands that empty the members whose pods `replicas` would stop. */
  ListMovesForScaleDown: stored(
    'Reads',
    named('namespace', 'statefulSet', 'replicas'),
    ({ namespace, statefulSet, replicas }, { raft, store }) =>
      raft`status ${store(statefulSet)} -n ${namespace} --replicas=${replicas}`,
  ),
  /** The same for the members that are scaled away. */
  ListMoves: stored(
    'Reads',
    named('namespace', 'statefulSet'),
    ({ namespace, statefulSet }, { raft, store }) => raft`status ${store(statefulSet)} -n ${namespace} -o wide`,
  ),
  MoveReplicas: stored('Changes', named('namespace'), () => undefined),
  RepairCopies: stored('Changes', named('pods'), () => undefined),
  ConfigureStore: stored('Changes', named('namespace'), () => undefined),
  UpgradeStore: stored('Changes', named('namespace'), () => undefined),
} as const;
