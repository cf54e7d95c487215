import { patchCommand } from '../../api/manual-change.ts';
import type { Context } from '../state/context.ts';

/** The command that adds a member to `spec.decommission`. A merge patch replaces the whole list. */
export function decommissionCommand(id: string, { facts, settings }: Pick<Context, 'facts' | 'settings'>): string {
  const entries = [...settings.decommission, id];
  return patchCommand(facts.cluster.name, settings.namespace, { spec: { decommission: entries } });
}
