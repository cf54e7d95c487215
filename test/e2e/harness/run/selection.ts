/** `STORIES` is the former name of the variable. */
const selection = process.env['SCENARIOS'] ?? process.env['STORIES'];

/** Every scenario of every store: `make e2e STORE=NAME`. */
export const runsEveryStore = selection === 'every store';

/** Every Arc scenario: `make e2e`. Otherwise only a sample runs. */
export const runsAll = runsEveryStore || selection === 'all';
