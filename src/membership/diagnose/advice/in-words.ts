import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { text } from '../../../api/advice/text.ts';
import type { Context } from '../../state/context.ts';

/** The kinds of step that have no command, and name nothing. */
export type DescribedKind =
  | 'BringBackPods'
  | 'ConfigureStore'
  | 'EditMemberSets'
  | 'EditSpec'
  | 'GrantAccess'
  | 'MoveReplicas'
  | 'ReadLogs'
  | 'UpgradeStore';

/** A step that is only described. `lead` has no full stop. */
export function inWords(
  kind: DescribedKind,
  { context }: { readonly context: Pick<Context, 'settings'> },
  lead: string,
  condition?: string,
): Message {
  return text`${step({ kind, namespace: context.settings.namespace }, { condition, lead })}`;
}
