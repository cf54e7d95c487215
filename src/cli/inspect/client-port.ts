import { describeObserved } from '../../membership/diagnose/advice/driver-facts.ts';
import { MessagingError } from '../../ports/messaging.ts';
import type { MessagingUser } from '../../ports/messaging.ts';
import type { AdminNode } from '../../stores/common/driver.ts';
import { profiles } from '../discover/stores.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import type { Session } from '../kube/session.ts';
import type { Inspection } from './inspect.ts';
import { withNodes } from './observe.ts';
import { Tunnels } from './tunnels.ts';

/**
 * Logs in on the client port of one pod as each user, or anonymously without one, and describes what failed. Nothing is
 * published. Empty if the store has no such port, or no pod responded.
 */
export async function clientPortProblems(session: Session, inspection: Inspection): Promise<readonly string[]> {
  const { access, discovered, snapshot, context } = inspection;
  const { messaging } = profiles[discovered.group[0].type];
  const responding = context.raft.views.flatMap(({ pod }) => snapshot.pods.get(pod) ?? []);
  const pod = responding.find(({ ready }) => ready) ?? responding[0];
  if (!messaging || !discovered.clientPort || !pod) return [];
  const describeFailure = (error: unknown) =>
    describeObserved(messaging.observeFailure(error), context.settings.namespace);

  const logIn = async (node: AdminNode, user: MessagingUser | undefined): Promise<readonly string[]> => {
    try {
      (await node.messaging?.connect(user, node))?.close();
      return [];
    } catch (error) {
      if (!(error instanceof MessagingError && error.code === 'unauthorized'))
        return [`Cannot use the client port of pod ${pod.name}: ${inTermsOfFlags(describeFailure(error))}.`];
      // A server that requires a login has shown that the port and TLS settings work.
      return user ? [`Pod ${pod.name} rejected the login of user ${user.username}. Check its password.`] : [];
    }
  };
  const logInAll = async (node: AdminNode) => {
    const system = node.session && { username: node.session.username, password: node.session.password };
    const users = [...(system ? [system] : []), ...(node.messaging?.accountUsers ?? [])];
    return (await Promise.all((users.length > 0 ? users : [undefined]).map(async (user) => logIn(node, user)))).flat();
  };

  const tunnels = new Tunnels(session.forward);
  try {
    await tunnels.prepare([pod], discovered.port);
    const query = { ...access, tunnels, clock: session.clock };
    const problems = await withNodes(query, [pod], async (nodes) => Promise.all(nodes.map(logInAll)));
    return [...new Set(problems.flat())];
  } finally {
    tunnels.close();
  }
}
