/** The steps from a RaftCluster that observes NATS to one that removes servers. */
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { upgradeAdvice } from '../../membership/diagnose/advice/data.ts';
import { withAdvice } from '../../membership/diagnose/advice/driver-facts.ts';
import { cannotRemoveIn } from '../../membership/views/replicas.ts';
import type { Inspection } from '../inspect/inspect.ts';

/** Empty for other stores, and where nothing can be removed. */
export function automaticAdvice({ discovered, context }: Inspection, raftCluster: string): readonly Message[] {
  const { group, clientPort, credentials } = discovered;
  const [{ set, hints }] = group;
  const views = context.raft.views.map(({ view }) => view);
  if (!clientPort || views.some(({ unsupported }) => unsupported !== undefined)) return [];
  const noCredentials = 'Observe mode and the guards need no credentials.';
  const cannotRemove = cannotRemoveIn(context.raft);
  if (cannotRemove) return [withAdvice(`${noCredentials} ${cannotRemove.message}`, cannotRemove.fact, set.namespace)];
  const { name } = context.settings.store;
  const old = views.find(({ replicas }) => replicas?.canEvacuate === false);
  const limit = old
    ? [
        `${name} ${old.version} cannot evacuate, so only servers without streams are removed. ${upgradeAdvice(context)}.`,
      ]
    : [];
  const patch = (lead: string) =>
    step({ kind: 'LeaveObserveMode', namespace: set.namespace, raftCluster }, { lead, form: 'bare', tail: '' });
  if (credentials.password)
    return [
      text`The system user can log in. ${patch('To let the operator remove servers, apply the manifest and run:')}`,
      ...limit,
    ];
  return [
    ...(hints.beforeNewUsers === undefined ? [] : [hints.beforeNewUsers]),
    `${noCredentials} Automatic mode needs a user in the system account:`,
    '1. Add that user, and one in each account that has streams, unless clients are anonymous (docs/stores/nats.md#add-the-users).',
    '2. Repeat this command with --password-secret=nats-system-user and, for the account users, --account-users-secret=nats-account-users.',
    text`3. ${patch('Apply the manifest and run:')}`,
    ...limit,
  ];
}
