import { expect, test } from '@jest/globals';

import { startupIn } from '../../../src/controller/cache/pod-template.ts';
import { etcdCommand, FOUNDERS_BOOTSTRAP } from '../../testbed/etcd-startup.ts';

const sample = String(etcdCommand({ startup: 'plainSample' }, '')[2]);
const earlierSample = sample
  .replace('[ -e /var/lib/etcd/bootstrap ]', '[ "$POD_INDEX" -lt "$INITIAL_SIZE" ]')
  .replaceAll(/.*etcd\/bootstrap.*\n/g, '');
const shell = (script: string, ...flags: readonly string[]) => ['/bin/sh', '-ec', script, 'start', ...flags];

function startupOf(command: readonly string[], variables: Readonly<Record<string, string>> = {}) {
  const all = { ETCD_INITIAL_CLUSTER: 'a=a,b=b', ...variables };
  return startupIn({ containers: [{ command, env: Object.entries(all).map(([name, value]) => ({ name, value })) }] });
}

test.each([
  ['as it is', shell(sample, '--initial-cluster-token=t')],
  ['from before the bootstrap file', shell(earlierSample)],
  ['with CRLF and trailing spaces', shell(sample.replaceAll('\n', ' \r\n'))],
  ['with tabs and no last newline', shell(sample.replaceAll(/^ +/gm, '\t').trimEnd())],
  ['with other comments', shell(`#!/bin/sh\n${sample.replaceAll(/^ *#.*/gm, '')}`)],
  ['under bash', ['bash', '-e', '-c', sample, 'start']],
])("the sample's script is recognised %s", (_, command) => {
  expect(startupOf(command)).toEqual({ kind: 'addsItself', source: 'sample' });
});

test.each([
  ['adds only later pods', shell(FOUNDERS_BOOTSTRAP)],
  ['also names the state new', shell(FOUNDERS_BOOTSTRAP, '--initial-cluster-state=new')],
  ['deletes something', shell(`rm -rf /tmp/x${FOUNDERS_BOOTSTRAP}`)],
  ['is the sample with one more line', shell(`[ "$POD_INDEX" != 0 ] || exec etcd "$@"\n${sample}`)],
  ['is the sample with a configuration file', shell(sample, '--config-file=/etcd.yaml')],
  ['is the sample with a forced cluster', shell(sample, '--force-new-cluster')],
  ['only gets the sample as an argument', ['/start', sample]],
])('a script that %s is unknown', (_, command) => {
  expect(startupOf(command)).toBeUndefined();
});

test.each([
  ['joins', { kind: 'addsItself', source: 'declared' }],
  ['repairs', { kind: 'repairsItself', source: 'declared' }],
  ['true', undefined],
])('the declaration %s gives %j', (value, expected) => {
  expect(startupOf(['/start.sh'], { RAFTCLUSTER_START_SCRIPT: value })).toEqual(expected);
});

test("a declaration overrules neither etcd's own settings nor those of Bitnami's script", () => {
  const variables = { RAFTCLUSTER_START_SCRIPT: 'joins', ETCD_INITIAL_CLUSTER_STATE: 'new' };
  expect(startupOf(['etcd'], variables)?.kind).toBe('bootstraps');
  expect(startupOf([], { ...variables, ETCD_ON_K8S: 'yes' })?.kind).toBe('bootstraps');
});
