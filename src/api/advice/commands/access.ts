import { stored } from './builder.ts';
import { named } from './names.ts';

/** Steps that give the operator what it needs to run, or to reach a store. */
export const accessCommands = {
  GrantAccess: stored('Changes', named('namespace'), () => undefined),
} as const;
