import { z } from 'zod';

import type { DriverFact, Observed } from '../../membership/model/driver-fact.ts';
import type { TlsProblem } from '../../ports/http.ts';
import { MessagingError } from '../../ports/messaging.ts';
import type { MessagingConnection, MessagingErrorCode, MessagingUser } from '../../ports/messaging.ts';
import type { AdminNode } from '../common/driver.ts';
import { describeError, excerpt, StatusError, tlsFacts } from '../common/errors.ts';

export const subjects = {
  remove: '$JS.API.SERVER.REMOVE',
  evacuate: '$JS.API.SERVER.EVACUATE',
  userInfo: '$SYS.REQ.USER.INFO',
  streamNames: '$JS.API.STREAM.NAMES',
  /** The last token is the stream. */
  consumerNames: '$JS.API.CONSUMER.NAMES.*',
} as const;

/** The subjects that `readReplicas` publishes to. A request on them changes nothing. */
export const readOnlySubjects: readonly string[] = [subjects.userInfo, subjects.streamNames, subjects.consumerNames];

/** Connects to the client port of `node`, within its timeout. Rejects with `MessagingError`. */
export async function connect(node: AdminNode, user: MessagingUser | undefined): Promise<MessagingConnection> {
  if (!node.messaging) throw new MessagingError('unreachable', 'the client port of NATS is not available');
  return node.messaging.connect(user && { username: user.username, password: user.password }, node);
}

/** Runs `use` on a new connection, and closes it. */
export async function withConnection<T>(
  node: AdminNode,
  user: MessagingUser | undefined,
  use: (connection: MessagingConnection) => Promise<T>,
): Promise<T> {
  const connection = await connect(node, user);
  return use(connection).finally(() => connection.close());
}

export const apiErrorSchema = z.object({ err_code: z.int().default(0), description: z.string().default('') });

export function describeApiError(
  { err_code, description }: z.output<typeof apiErrorSchema>,
  user: MessagingUser | undefined,
): string {
  return `${excerpt(description, user?.username, user?.password)} (error ${err_code})`;
}

export function codeOf(error: unknown): MessagingErrorCode | undefined {
  return error instanceof MessagingError ? error.code : undefined;
}

/** Describes a failed request to either port. */
export function describeFailure(error: unknown): string {
  return error instanceof StatusError || error instanceof MessagingError ? error.message : describeError(error);
}

/** Describes a failed request to the client port, with what it shows about the TLS settings. */
export function observeFailure(error: unknown): Observed {
  const message = describeFailure(error);
  if (!(error instanceof MessagingError) || error.tlsProblem === undefined) return { message };
  return { message, fact: error.code === 'tls' ? clientPortFacts[error.tlsProblem] : { kind: 'ClientPortSilent' } };
}

const clientPortFacts: Readonly<Record<TlsProblem, DriverFact>> = {
  ...tlsFacts,
  mayRequireTls: { kind: 'ClientPortUsesTls' },
  notTls: { kind: 'ClientPortStartsPlain' },
};
