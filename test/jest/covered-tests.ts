/** The folders in `test` whose tests must cover every branch of the code that decides and sends removals. */
export const coveredFolders = ['membership', 'stores', 'controller'];

export const coveredTests = `test/{${coveredFolders.join(',')}}/**/*.test.ts`;
