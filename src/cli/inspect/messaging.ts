import { MessagingError } from '../../ports/messaging.ts';
import type { ConnectMessaging } from '../../ports/messaging.ts';
import { wordsOf } from '../io/outcome.ts';
import type { Tunnels } from './tunnels.ts';

/** Milliseconds for a login through a tunnel, which takes several round trips, and for each request. */
const timeout = 10_000;

/** The operator's messaging client over port forwarding. It publishes only to `readOnlySubjects`, and so changes no store. */
export function createTunnelMessaging(tunnels: Tunnels, readOnlySubjects: readonly string[]): ConnectMessaging {
  return async (target) => {
    // Loaded on demand, because few commands need it.
    const { createMessaging } = await import('../../messaging/client.ts');
    const tunnel = await tunnels.take(target.peer, target.port).catch((error: unknown) => {
      throw new MessagingError('unreachable', wordsOf(error).replace(/\.$/, ''));
    });
    const connection = await createMessaging(async () => tunnel)({ ...target, timeout });
    return {
      request: async (subject, body) => {
        const wildcard = subject.replace(/\.[^\s.]+$/, '.*');
        if (readOnlySubjects.includes(subject) || readOnlySubjects.includes(wildcard))
          return connection.request(subject, body);
        throw new MessagingError('forbidden', `the plugin does not publish to ${subject}`);
      },
      close: () => connection.close(),
    };
  };
}
