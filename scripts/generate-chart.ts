import { isMap, parseDocument, stringify } from 'yaml';
import type { Pair, YAMLMap } from 'yaml';

import { manualFolder } from './bundle/links.ts';

const metadata = 'metadata:\n  name: raftclusters.raftcluster.dev\n';
const beginning = '<!-- Generated from values.yaml by `make generate`; do not edit this table. -->\n';
const end = '<!-- end -->';

/** The CRD as a Helm template. It is not in the chart's `crds/` folder, because Helm never upgrades that. */
export function crdTemplate(crd: string): string {
  if (!crd.includes(metadata) || crd.includes('{{'))
    throw new Error('cannot convert the CRD to a template: its metadata has changed, or it contains {{');
  const kept = [
    metadata,
    '  labels:\n    {{- include "labels" . | nindent 4 }}\n',
    '  annotations:\n',
    '    # Otherwise uninstalling the release would delete all RaftClusters.\n',
    '    helm.sh/resource-policy: keep\n',
  ].join('');
  return whereInstalled('.Values.crds.enabled', withChartLinks(crd).replace(metadata, kept));
}

/** Makes the paths of the manual URLs, if the chart knows where the manual is. */
export function withChartLinks(yaml: string): string {
  return yaml.replaceAll(manualFolder, '{{ include "docs" . }}/');
}

/** Wraps a template so that it renders only if the chart is enabled and `condition` is true. */
export function whereInstalled(condition: string, yaml: string): string {
  return `{{- if include "installed" . }}\n{{- if ${condition} }}\n${yaml}{{- end }}\n{{- end }}\n`;
}

/** The defaults of values.yaml as a template, because Helm drops a default that the user sets to null. */
export function defaultsTemplate(values: string): string {
  const defaults = stringify(parseDocument(values).toJS(), { compat: 'yaml-1.1' });
  return `{{/* Generated from values.yaml by \`make generate\`; do not edit. */}}\n{{- define "defaults" -}}\n${defaults}{{- end }}\n`;
}

/** The chart's README, with a table of values generated from the comments in values.yaml. */
export function chartReadme(readme: string, values: string): string {
  const [before, rest = ''] = readme.split(beginning);
  const after = rest.slice(rest.indexOf(end));
  if (!after.startsWith(end)) throw new Error('the README of the chart has no markers for the table of values');
  const rows = valuesIn(values).map(
    ({ path, fallback, text }) => `| \`${path}\` | \`${fallback}\` | ${text.replaceAll('|', '\\|')} |`,
  );
  return `${before}${beginning}\n| value | default | what it does |\n| --- | --- | --- |\n${rows.join('\n')}\n\n${after}`;
}

interface Value {
  readonly path: string;
  /** As JSON. */
  readonly fallback: string;
  readonly text: string;
}

/** Every value with its `# -- …` comment. Throws if a value has none. */
export function valuesIn(text: string): readonly Value[] {
  const { contents } = parseDocument(text);
  if (!isMap(contents)) throw new Error('values.yaml is not a map');
  return valuesOf(contents, []);
}

function valuesOf(map: YAMLMap, parents: readonly string[]): readonly Value[] {
  return map.items.flatMap((pair: Pair, index) => {
    const { key, value } = pair as Pair<{ value: string; commentBefore?: string }, YAMLMap>;
    const path = [...parents, key.value];
    // A comment before a map's first key belongs to the map.
    const comment = key.commentBefore ?? (index === 0 ? map.commentBefore : undefined);
    if (comment?.startsWith(' -- ')) {
      const words = comment.slice(4).replaceAll(/\n\s*/g, ' ');
      return [{ path: path.join('.'), fallback: JSON.stringify(value), text: words }];
    }
    if (!isMap(value)) throw new Error(`values.yaml: ${path.join('.')} has no comment`);
    return valuesOf(value, path);
  });
}
