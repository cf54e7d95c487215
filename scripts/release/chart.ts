import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { parseDocument } from 'yaml';

import { buildHelm } from '../../test/testbed/build/helm.ts';
import { withLinks } from '../bundle/links.ts';
import { withAbsoluteLinks } from './markdown-links.ts';

const NAME = 'raftcluster-operator';
const IMAGE = `\n  repository: ${NAME}\n`;

/** Packages the chart into `target` and returns its path. `repository` becomes the default image repository. */
export async function packageChart(target: string, repository: string, filesUrl?: string): Promise<string> {
  const helm = await buildHelm(console.error);
  const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-chart-'));
  try {
    const chart = join(folder, NAME);
    cpSync(`charts/${NAME}`, chart, { recursive: true });
    const values = readFileSync(join(chart, 'values.yaml'), 'utf8');
    if (!values.includes(IMAGE)) throw new Error('values.yaml has no image repository');
    writeFileSync(join(chart, 'values.yaml'), values.replace(IMAGE, `\n  repository: ${repository}\n`));
    if (filesUrl !== undefined) addLinks(chart, filesUrl);
    const output = execFileSync(helm, ['package', chart, '--destination', target], { encoding: 'utf8' });
    const [path] = /[^ ]+\.tgz/.exec(output) ?? [];
    if (path === undefined) throw new Error(`cannot find the chart file in the output of helm package: ${output}`);
    return path;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The URL is an annotation and not the default of `docsUrl`, which `--reuse-values` would keep at the old version. */
function addLinks(chart: string, filesUrl: string): void {
  const rewrite = (file: string, change: (text: string) => string): void =>
    writeFileSync(join(chart, file), change(readFileSync(join(chart, file), 'utf8')));
  rewrite('Chart.yaml', (text) => {
    const metadata = parseDocument(text);
    metadata.setIn(['annotations', 'raftcluster.dev/docs-url'], `${filesUrl}docs`);
    return metadata.toString();
  });
  rewrite('values.yaml', (text) => withLinks(text, filesUrl));
  rewrite('README.md', (text) => withAbsoluteLinks(text, `charts/${NAME}`, filesUrl));
}
