/** Reads that only add evidence to a report. If one fails, the report says what is missing. */
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { evidence, text } from '../../api/advice/text.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { CommandError } from '../io/outcome.ts';
import { Forbidden } from '../kube/api.ts';
import { found } from './findings.ts';

/** Either `value`, or in `unread` the remark that takes its place. */
export interface OptionalRead<T> {
  readonly value?: T;
  readonly unread: readonly Finding[];
  /** The cause is not a missing permission. */
  readonly hasFailed?: boolean;
}

/** `what` completes "Could not read", as in `Service etcd`. */
export async function optionalRead<T>(what: string, read: Promise<T>): Promise<OptionalRead<T>> {
  try {
    return { value: await read, unread: [] };
  } catch (error) {
    const remark = found('Remark', 'EvidenceUnread', text`Could not read ${what}. ${reasonOf(error)}`);
    return { unread: [remark], hasFailed: !(error instanceof Forbidden) };
  }
}

/** For a read that the verdict depends on. Only the permission is optional, and any other failure is thrown. */
export async function ifPermitted<T>(what: string, read: Promise<T>): Promise<OptionalRead<T>> {
  await read.catch((error: unknown) => {
    if (!(error instanceof Forbidden)) throw error;
  });
  return optionalRead(what, read);
}

/** Throws what is not a failure of the request. */
function reasonOf(error: unknown): Message {
  if (error instanceof CommandError) return error.advice;
  if (!(error instanceof KubeError)) throw error;
  return text`${evidence('the API server', error.message.replace(/\.$/, ''))}.`;
}
