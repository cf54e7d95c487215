/** What people type where YAML or Kubernetes reads something else, and the words by which docs/troubleshooting.md finds it. */
export interface Typed {
  /** As it stands in the page. */
  readonly typed: string;
  /** The part of the spec that it is in; without it the spec itself. */
  readonly under?: 'admin' | 'members';
  /** What the server answers in the end; in the page without its brackets. */
  readonly says: string;
}

const boolean = 'must be of type string: "boolean"';

export const typed: readonly Typed[] = [
  { typed: 'scaleDownGuard: Off', says: boolean },
  { typed: 'username: yes', under: 'admin', says: 'must be of type string: "boolean"' },
  { typed: 'memberId: {pod}', under: 'members', says: 'must be of type string: "object"' },
  { typed: 'memberId: {pod}.arc', under: 'members', says: 'did not find expected key' },
  { typed: "suspend: 'no'", says: 'must be of type boolean: "string"' },
  { typed: 'decommission: arc-old-0', says: 'must be of type array: "string"' },
  { typed: 'tokenSecretRef: arc-token', under: 'admin', says: 'must be of type object: "string"' },
  { typed: 'decommission: [12345678901234567890]', says: 'must be of type string: "number"' },
  { typed: 'dealy: 30s', says: 'unknown field' },
];

/** The text of a whole manifest, as in a file. */
export function manifestWith(line = '', under?: Typed['under']): string {
  const at = (place: Typed['under'], indent: string) => (line !== '' && under === place ? [`${indent}${line}`] : []);
  const admin = at('admin', '    ');
  return [
    'apiVersion: raftcluster.dev/v1alpha1',
    'kind: RaftCluster',
    'metadata:',
    '  name: typed',
    'spec:',
    '  store:',
    '    type: Arc',
    '  members:',
    '    - statefulSet: arc',
    ...at('members', '      '),
    ...(admin.length > 0 ? ['  admin:', ...admin] : []),
    ...at(undefined, '  '),
    '',
  ].join('\n');
}

/** Whole files that are read otherwise than they look. */
export const misread: readonly { readonly what: string; readonly text: string; readonly says: string }[] = [
  {
    what: 'a tab before a word',
    text: manifestWith().replace('  store', '\tstore'),
    says: 'found character that cannot start any token',
  },
  {
    what: 'a line above the manifest',
    text: `The cluster of arc\n${manifestWith()}`,
    says: 'mapping values are not allowed in this context',
  },
  {
    what: 'a name of digits',
    text: manifestWith().replace('name: typed', 'name: 2026'),
    says: 'cannot unmarshal number into Go struct field',
  },
  {
    what: 'an annotation of digits',
    text: manifestWith().replace(
      'name: typed',
      'name: typed\n  annotations: { raftcluster.dev/requestedAt: 1795374000 }',
    ),
    says: 'cannot unmarshal number into Go struct field',
  },
  {
    what: 'another apiVersion',
    text: manifestWith().replace('v1alpha1', 'v1'),
    says: 'no matches for kind "RaftCluster"',
  },
];

/** What is taken, and read as it was meant. */
export const alike: readonly { readonly what: string; readonly text: string }[] = [
  { what: 'Windows line ends', text: manifestWith().replaceAll('\n', '\r\n') },
  { what: 'a byte-order mark', text: `\uFEFF${manifestWith()}` },
  { what: 'a title as a comment', text: `# The cluster of arc\n${manifestWith()}` },
  { what: 'suspend: no', text: manifestWith('suspend: no') },
  { what: 'a guard in quotes', text: manifestWith("scaleDownGuard: 'Off'") },
  { what: 'a template in quotes', text: manifestWith("memberId: '{pod}'", 'members') },
];
