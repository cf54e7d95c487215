/** Turns paths of the manual into URLs of the version that is built, if `SOURCE` names the repository. */
import { readFile } from 'node:fs/promises';
import { resolve, sep } from 'node:path';

import type { Plugin } from 'esbuild';

import manifest from '../../package.json' with { type: 'json' };
import { currentCommit } from './commit.ts';

/** The start of a path of the manual, unless it is part of a URL or of a longer path. */
export const manualFolder = /(?<![\w/.-])docs\/(?=\w)/g;

/**
 * What precedes a path of the repository in a URL: `https://HOST/OWNER/NAME/blob/REF/`. A release links to its `TAG`, and
 * any other build to its commit. Undefined if the repository or the commit is unknown.
 */
export function currentFilesUrl(env = process.env, commit = currentCommit()): string | undefined {
  const repository = repositoryUrl(env['SOURCE']);
  const tag = `v${manifest.version}`;
  const ref = env['TAG'] === tag ? tag : /^[0-9a-f]{7,}(?=(-dirty)?$)/.exec(commit)?.[0];
  return repository === undefined || ref === undefined ? undefined : `${repository}/blob/${ref}/`;
}

/** The web address of a Git remote, without its credentials. Errors do not quote it, because it may contain some. */
export function repositoryUrl(remote: string | undefined): string | undefined {
  if (!remote) return undefined;
  const url = URL.parse(remote.includes('://') ? remote : `ssh://${remote.replace(/:(?=[^@]*$)/, '/')}`);
  const isWeb = url?.protocol === 'https:' || url?.protocol === 'http:';
  const address = isWeb ? url.origin : `https://${url?.hostname}`;
  const repository = address + url?.pathname.replace(/(\.git)?\/*$/, '');
  // These characters need no escaping in JavaScript, JSON, YAML or HTML. A password with a slash leaves an @ in the path.
  const isPlain = /^https?:\/\/\w[\w.-]*(:\d+)?(\/[\w.~-]+)+$/.test(repository);
  const hasHost = remote.includes(':') && (isWeb || url?.protocol === 'ssh:');
  if (!hasHost || !isPlain || /[?#].*@/.test(remote))
    throw new Error('SOURCE must be the URL of a repository, such as https://HOST/OWNER/NAME');
  return repository;
}

export function withLinks(text: string, filesUrl: string | undefined): string {
  return filesUrl === undefined ? text : text.replaceAll(manualFolder, (folder) => filesUrl + folder);
}

/** Links the paths in `src` as it is bundled. Packages are left as they are. */
export function linksToTheManual(filesUrl: string | undefined): Plugin {
  return {
    name: 'links-to-the-manual',
    setup({ initialOptions, onLoad }) {
      initialOptions.define = { ...initialOptions.define, BUILD_FILES_URL: JSON.stringify(filesUrl ?? null) };
      if (filesUrl === undefined) return;
      onLoad({ filter: /\.ts$/, namespace: 'file' }, async ({ path }) =>
        path.startsWith(resolve('src') + sep)
          ? { contents: withLinks(await readFile(path, 'utf8'), filesUrl), loader: 'ts' }
          : undefined,
      );
    },
  };
}
