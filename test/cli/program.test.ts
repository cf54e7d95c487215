import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, expect, test } from '@jest/globals';

import { glossary } from '../../src/api/advice/glossary.ts';
import { checkVersion, supportedMinors } from '../../src/cli/check/prerequisites.ts';
import { createTunnelClient, Tunnels } from '../../src/cli/inspect/tunnels.ts';
import { Tunnel } from '../../src/cli/kube/port-forward.ts';
import { run } from '../../src/cli/program.ts';
import { createClock } from '../../src/ports/clock.ts';
import { supportedVersions } from '../testbed/control-plane/versions.ts';
import { screen } from './report/screen.ts';

const folder = mkdtempSync(join(tmpdir(), 'kubectl-raft-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs the plugin without a cluster. */
async function plugin(...words: readonly string[]) {
  const { terminal, written } = screen();
  const code = await run(words, { terminal, clock: createClock(), env: { KUBECONFIG: join(folder, 'missing') } });
  return { code, ...written };
}

test('explain knows every name offline', async () => {
  for (const { name, meaning } of glossary)
    expect(await plugin('explain', name)).toEqual({ code: 0, err: '', out: expect.stringContaining(meaning) });
  expect((await plugin('explain')).out.trim().split('\n')).toHaveLength(glossary.length + 1);
});

test.each([
  ['OutOfMemory', { kind: 'cause', action: expect.stringContaining('memory limit') }],
  ['CrashLooping', { kind: 'cause' }],
  ['QuorumHealthy', { kind: 'condition' }],
  ['Removed', { kind: 'reason', action: 'Nothing.', others: [{ kind: 'selfReport' }] }],
])('explain %s says what kind of name that is', async (name, entry) => {
  expect(JSON.parse((await plugin('explain', name, '-o=json')).out)).toMatchObject({ reason: name, ...entry });
});

test.each(['quorumlost', 'quorum-lost', 'Quorum Lost', '"QuorumLost",'])('explain reads %s', async (typed) => {
  expect(JSON.parse((await plugin('explain', typed, '-o=JSON')).out)).toMatchObject({ reason: 'QuorumLost' });
});

test.each([
  ['explain QuorumLoss', 'Did you mean QuorumLost?'],
  ['explain sealing', 'To list them'],
  ['explain memory', 'Did you mean OutOfMemory?'],
  ['stauts', 'Did you mean status?'],
  ['init', 'missing required argument'],
  ['status etcd -A', 'either a name or --all-namespaces'],
  ['status -w', 'need a name'],
  ['restart sts/a --dry-run=maybe', '--dry-run takes one of client, server, none'],
  ['completion tcsh', 'one of bash, zsh'],
  ['status sts/a --replicas=-1', '--replicas takes a whole number'],
  ['status sts/a --store=consul', '--store takes one of Arc, '],
  ['scan -o name', '--output takes one of json, yaml'],
  ['scan --token-secret=a', "unknown option '--token-secret"],
  ['scan', 'no file was found'],
  ['status sts/a --request-timeout=1d', '--request-timeout takes a duration'],
  ['', 'Usage: kubectl raft'],
])('"%s" exits with 2 and names the cause', async (line, cause) => {
  expect(await plugin(...line.split(' ').filter(Boolean))).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining(cause),
  });
});

test.each([
  'status',
  'status -A',
  'restart sts/a --dry-run=client',
  'guard lift a --dry-run=server',
  'scan --all-namespaces=true',
])('"%s" is accepted, as in kubectl', async (line) =>
  expect((await plugin(...line.split(' '))).err).toContain('Cannot load the kubeconfig'),
);

test('the script of `completion bash` installs the executable that kubectl completes a plugin with', async () => {
  const [script, executable] = [await plugin('completion', 'bash'), await plugin('completion')];
  const env = { HOME: join(folder, 'a home'), PATH: process.env['PATH'] };
  const input = `${script.out}cat "$(command -v kubectl_complete-raft)"`;
  expect(execFileSync('sh', ['-e'], { env, input, encoding: 'utf8' })).toBe(executable.out);
});

test.each([
  ['--context', 'p', 'prod\n'],
  ['--user', '', 'me\n'],
  ['--cluster', '', ''],
])('%s is completed from the kubeconfig', async (flag, typed, names) => {
  const file = join(folder, 'contexts');
  const contexts = ['prod', 'test'].map((name) => ({ name, context: {} }));
  writeFileSync(file, JSON.stringify({ contexts, users: [{ name: 'me', user: {} }] }));
  expect((await plugin('__complete', 'status', '--kubeconfig', file, flag, typed)).out).toBe(`${names}:4\n`);
});

test('help fits 80 columns', async () => {
  for (const command of ['', 'scan', 'status', 'init', 'check', 'restart', 'completion', 'suspend', 'guard lift']) {
    const { out } = await plugin(...command.split(' ').filter(Boolean), '--help');
    expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  }
});

test.each(['--help', '--version', 'help init'])('%s exits with 0', async (line) => {
  expect(await plugin(...line.split(' '))).toEqual({ code: 0, err: '', out: expect.stringMatching(/\S/) });
});

test('an error does not quote an invalid kubeconfig', async () => {
  const file = join(folder, 'broken');
  writeFileSync(file, 'users:\n- user:\n    token: canary\n   name: [\n');
  const { code, err } = await plugin('scan', '--kubeconfig', file);
  expect([code, err]).toEqual([2, expect.stringMatching(/^error: Cannot load the kubeconfig(?![^]*canary)/)]);
});

test.each([
  [['--context=gone'], 'it has no context "gone". Run:', 'config get-contexts\n  to list the names'],
  [[], 'it has no current-context. Run:', 'config use-context'],
])('an incomplete kubeconfig with %j has a step', async (flags, cause, command) => {
  const file = join(folder, 'empty');
  writeFileSync(file, 'contexts: []\n');
  const { err } = await plugin('scan', '--kubeconfig', file, ...flags);
  expect(err).toContain(`${cause}\n    kubectl --kubeconfig=${file} ${command}\n`);
});

test('check accepts the Kubernetes versions that are tested', () => {
  const { oldest, newest } = supportedMinors;
  expect([`1.${oldest}`, `1.${newest}`]).toEqual([supportedVersions[0], supportedVersions.at(-1)]);
  expect([`v1.${oldest - 1}.9-eks-1`, `v1.${oldest}.0+k3s1`].map((each) => checkVersion(each).verdict)).toEqual([
    'findings',
    'healthy',
  ]);
});

test('the tunnel client never sends a membership change, even over an open connection', async () => {
  const sent: string[] = [];
  class Store extends Tunnel {
    override _write(chunk: Buffer, _: BufferEncoding, done: () => void): void {
      sent.push(chunk.toString().split(' ')[0] ?? '');
      setImmediate(() => this.push('HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n'));
      done();
    }
  }
  const tunnels = new Tunnels(async () => new Store());
  await tunnels.prepare([{ uid: 'uid', name: 'db-0', namespace: 'demo' }], 1);
  const client = createTunnelClient(tunnels, undefined);
  const request = { origin: 'http://127.0.0.1:1', peer: 'uid', path: '/', timeout: 60_000, maxBytes: 1 };
  expect(await client.send({ ...request, method: 'GET' })).toMatchObject({ status: 200 });
  expect(await client.sendNow({ ...request, method: 'DELETE' }, () => true)).toEqual({ notSent: 'noOpenConnection' });
  expect(sent).toEqual(['GET']);
  await client.close();
});
