import { parse } from 'yaml';

import { kubeconfigOf, serverAt } from './form.ts';
import type { Forms } from './form.ts';

const crlf = (text: string): string => text.replaceAll('\n', '\r\n');
const utf16 = (text: string): Buffer => Buffer.from(`\uFEFF${crlf(text)}`, 'utf16le');
const json = (text: string): string => JSON.stringify(parse(text), undefined, '\t');

export const savedForms: Forms = {
  'UTF-8 with a BOM': { save: (text) => `\uFEFF${text}` },
  CRLF: { save: crlf },
  CR: { save: (text) => text.replaceAll('\n', '\r') },
  'UTF-16LE': { save: utf16, user: { token: 'canary', as: 'zoë' } },
  'UTF-16BE': { save: (text) => utf16(text).swap16() },
  'JSON with tabs': { save: json },
  'JSON in UTF-16': { save: (text) => utf16(json(text)) },
  'no apiVersion or kind': { config: { apiVersion: undefined, kind: undefined } },
  'comments and a second document': { save: (text) => `# prod\n---\n${text}---\ncurrent-context: other\n` },
  'a key that is set twice': { save: (text) => `${text}current-context: other\n` },
  'anchors and merge keys': {
    save: (text) => `shared: &me\n  as: jane\n${text.replace('token: canary-main', '<<: *me\n      token: canary')}`,
  },
  'base64 over several lines': {
    save: (text) => text.replace(/-data: (.{64})/, '-data: |\n        $1\n        '),
  },
  'a name that looks like a date': { save: (text) => text.replaceAll(/ main$/gm, ' 2027-01-31') },
  'a number as the namespace': { context: { namespace: 123 }, refused: 'context.namespace' },
  'invalid YAML': { save: (text) => text.replace('canary-main', '"canary'), refused: 'is not valid YAML' },
};

const second = kubeconfigOf({
  cluster: { server: serverAt('other') },
  user: { token: 'canary-second' },
  config: { 'current-context': 'other' },
});
const list = (...files: readonly string[]) => ({ KUBECONFIG: files.map((file) => file && `{home}/${file}`).join(':') });

export const locationForms: Forms = {
  KUBECONFIG: { files: { second }, env: list('second') },
  'two files that each set a current context': { files: { second }, env: list('.kube/config', 'second') },
  'two files, of which the second sets it': {
    config: { 'current-context': '' },
    files: { second },
    env: list('.kube/config', 'second'),
  },
  'missing, empty and repeated files': {
    files: { empty: '' },
    env: list('missing', '', 'empty', '.kube/config', '.kube/config'),
  },
  'a user from another folder, with a relative path': {
    context: { user: 'ci' },
    files: { 'ci/config': 'users: [{name: ci, user: {tokenFile: token}}]', 'ci/token': 'canary-ci' },
    env: list('.kube/config', 'ci/config'),
  },
  KUBERNETES_MASTER: { env: { ...list('missing'), KUBERNETES_MASTER: 'http://127.0.0.1:{plain}' } },
  '--kubeconfig': { files: { second }, env: list('.kube/config'), flags: ['--kubeconfig', '{home}/second'] },
  '--kubeconfig, missing': { flags: ['--kubeconfig=missing'], refused: 'cannot read the file missing' },
};
