import { expect, test } from '@jest/globals';
import { build } from 'esbuild';

/** The source files and packages that an entry point imports. */
async function importsOf(entry: string): Promise<readonly string[]> {
  const options = { bundle: true, write: false, platform: 'node', format: 'esm', packages: 'external' } as const;
  const { metafile } = await build({ ...options, entryPoints: [entry], metafile: true });
  return Object.entries(metafile.inputs).flatMap(([file, { imports }]) => [file, ...imports.map(({ path }) => path)]);
}

test('the operator’s bundle contains no plugin code', async () => {
  const isOfPlugin = (path: string) => /^(src\/cli\/|(commander|@kubernetes\/client-node|ws)$)/.test(path);
  expect((await importsOf('src/cli/main.ts')).filter(isOfPlugin)).toContain('commander');
  expect((await importsOf('src/main.ts')).filter(isOfPlugin)).toEqual([]);
});

test('the plugin’s bundle contains the operator’s decision code and drivers, but no executor', async () => {
  const files = await importsOf('src/cli/main.ts');
  expect(files).toEqual(expect.arrayContaining(['src/membership/decide.ts', 'src/stores/drivers.ts']));
  expect(files.filter((file) => file.startsWith('src/controller/execute/'))).toEqual([]);
});
