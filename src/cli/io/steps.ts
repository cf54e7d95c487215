/** Completes the commands of steps, so that they reach what this run reached. */
import { plainShell } from '../../api/advice/commands/builder.ts';
import type { Message, MessagePart } from '../../api/advice/message.ts';
import type { Step } from '../../api/advice/step.ts';
import { fromParts, partsOf } from '../../api/advice/text.ts';
import { storeWords } from './repeated-flags.ts';
import type { StoreArguments } from './repeated-flags.ts';

/** For a store that has a RaftCluster. A credential goes only to the StatefulSets on a command line, so all are named. */
export function viaRaftCluster({ named, flags }: StoreArguments): NonNullable<Step['via']> {
  return { store: (set) => storeWords({ named: [...new Set([set, ...named])], flags }), target: plainShell.target };
}

/** For a direct query, which makes up its RaftCluster. */
export function viaStatefulSets(store: StoreArguments): NonNullable<Step['via']> {
  return { ...viaRaftCluster(store), target: () => storeWords(store) };
}

/** The message with steps that name their store in this way. */
export function reaching(message: Message, via: Step['via']): Message {
  return fromParts(
    partsOf<MessagePart>(message).map((part) =>
      typeof part === 'object' && part.part === 'step' ? { ...part, via } : part,
    ),
  );
}
