/**
 * A line that YAML or Kubernetes parses differently from what the user meant, and its error.
 */
export interface Typed {
  /** The line as the user typed it. */
  readonly typed: string;
  /** The part of the spec that contains it. Default: the spec itself. */
  readonly under?: 'admin' | 'members';
  /** The end of the server's error message. The page omits its brackets. */
  readonly message: string;
}

const boolean = 'must be of type string: "boolean"';

export const typed: readonly Typed[] = [
  { typed: 'scaleDownGuard: Off', message: boolean },
  { typed: 'username: yes', under: 'admin', message: 'must be of type string: "boolean"' },
  { typed: 'memberId: {pod}', under: 'members', message: 'must be of type string: "object"' },
  { typed: 'memberId: {pod}.arc', under: 'members', message: 'did not find expected key' },
  { typed: "suspend: 'no'", message: 'must be of type boolean: "string"' },
  { typed: 'decommission: arc-old-0', message: 'must be of type array: "string"' },
  { typed: 'tokenSecretRef: arc-token', under: 'admin', message: 'must be of type object: "string"' },
  { typed: 'decommission: [12345678901234567890]', message: 'must be of type string: "number"' },
  { typed: 'dealy: 30s', message: 'unknown field' },
];

/** The YAML of a complete manifest that includes `line`. */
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

/** Whole files that are not parsed the way they look. */
export const misread: readonly { readonly what: string; readonly text: string; readonly message: string }[] = [
  {
    what: 'a tab before a word',
    text: manifestWith().replace('  store', '\tstore'),
    message: 'found character that cannot start any token',
  },
  {
    what: 'a line above the manifest',
    text: `The cluster of arc\n${manifestWith()}`,
    message: 'mapping values are not allowed in this context',
  },
  {
    what: 'a name of digits',
    text: manifestWith().replace('name: typed', 'name: 2026'),
    message: 'cannot unmarshal number into Go struct field',
  },
  {
    what: 'an annotation of digits',
    text: manifestWith().replace(
      'name: typed',
      'name: typed\n  annotations: { raftcluster.dev/requestedAt: 1795374000 }',
    ),
    message: 'cannot unmarshal number into Go struct field',
  },
  {
    what: 'another apiVersion',
    text: manifestWith().replace('v1alpha1', 'v1'),
    message: 'no matches for kind "RaftCluster"',
  },
];

/** Variants that are accepted and give the same spec. */
export const alike: readonly { readonly what: string; readonly text: string }[] = [
  { what: 'Windows line ends', text: manifestWith().replaceAll('\n', '\r\n') },
  { what: 'a byte-order mark', text: `\uFEFF${manifestWith()}` },
  { what: 'a title as a comment', text: `# The cluster of arc\n${manifestWith()}` },
  { what: 'suspend: no', text: manifestWith('suspend: no') },
  { what: 'a guard in quotes', text: manifestWith("scaleDownGuard: 'Off'") },
  { what: 'a template in quotes', text: manifestWith("memberId: '{pod}'", 'members') },
];
