import { local } from './builder.ts';

/** Steps of the plugin's own commands and checks. No status holds them. */
export const pluginCommands = {
  ListReasons: local<object>('Reads', (_, { raft }) => raft`explain`),
} as const;
