import { globSync, readFileSync } from 'node:fs';

interface BundledPackage {
  readonly name: string;
  readonly version: string;
  /** Its text; where the package has no file of it, its name. */
  readonly license: string;
}

/** The packages that `dist/operator.js` has code of, as its source map says. */
export function bundledPackages(): readonly BundledPackage[] {
  const { sources } = JSON.parse(readFileSync('dist/operator.js.map', 'utf8')) as {
    readonly sources: readonly string[];
  };
  return packagesOf(sources.map((source) => `dist/${source}`));
}

/** The packages that these source files belong to. */
export function packagesOf(sources: readonly string[]): readonly BundledPackage[] {
  const folders = sources.flatMap((source) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(source) ?? []);
  return [...new Set(folders)].toSorted().map(describe);
}

function describe(folder: string): BundledPackage {
  const about = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8')) as BundledPackage;
  const [file] = globSync(`${folder}/{LICENSE,LICENCE,License,license}*`);
  return {
    name: about.name,
    version: about.version,
    license: file === undefined ? about.license : readFileSync(file, 'utf8').trim(),
  };
}
