/**
 * Runs the plugin's executable without Node.js on the PATH: `node test/release/plugin-smoke.check.ts FOLDER`. It must
 * find the kubeconfig, run an exec plugin and query an API server over TLS. This also runs on macOS and Windows, where
 * there is no test bed.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';

import manifest from '../../package.json' with { type: 'json' };
import { currentFilesUrl } from '../../scripts/bundle/links.ts';
import { executableName, hostPlatform } from '../../scripts/release/platforms.ts';
import { selfSigned } from '../ports/self-signed.ts';

const executable = resolve(process.argv[2] ?? 'dist/bin', executableName(hostPlatform));
const isWindows = hostPlatform.os === 'windows';
/** Each must reach the exec plugin unchanged. */
const args = ['get-token', '--scope=a,b', 'two words', 'https://example.com/?a=1&b=2', 'a "quote"', 'C:\\a b\\', ''];

const { key, cert } = selfSigned();
const tokens: string[] = [];
const server = createServer({ key, cert }, (request, response) => {
  tokens.push(request.headers.authorization?.replace('Bearer ', '') ?? '');
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify({ kind: 'List', metadata: { resourceVersion: '1' }, items: [] }));
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const home = mkdtempSync(join(tmpdir(), 'plugin smoke '));
try {
  writeKubeconfig();
  writeExecPlugin();
  // On Windows, a HOME without a kubeconfig must not hide the user's profile.
  const homes = isWindows ? { HOME: join(home, 'other'), HOMEDRIVE: '', USERPROFILE: home } : { HOME: home };
  const options = { env: { PATH: home, ...homes }, timeout: 120_000 };
  const { stdout } = await promisify(execFile)(executable, ['version'], options);
  assert.ok(stdout.startsWith(`plugin: ${manifest.version}`), stdout);
  assert.match(stdout, /^operator: not installed$/m);
  assert.deepEqual(JSON.parse(Buffer.from(tokens[0] ?? '', 'base64').toString()), args);
  const explained = await promisify(execFile)(executable, ['explain', 'CertificateExpired'], options);
  assert.ok(
    explained.stdout.includes(` ${currentFilesUrl() ?? ''}docs/runbooks/certificate-expired.md`),
    explained.stdout,
  );
  console.log(`${executable} works on ${hostPlatform.os}/${hostPlatform.arch}`);
} finally {
  server.close();
  rmSync(home, { recursive: true, maxRetries: 5 });
}

function writeKubeconfig(): void {
  const cluster = {
    server: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    'certificate-authority-data': Buffer.from(cert).toString('base64'),
  };
  const exec = { apiVersion: 'client.authentication.k8s.io/v1beta1', command: 'cloud-login', args };
  const config = {
    clusters: [{ name: 'smoke', cluster }],
    users: [{ name: 'smoke', user: { exec } }],
    contexts: [{ name: 'smoke', context: { cluster: 'smoke', user: 'smoke' } }],
    'current-context': 'smoke',
  };
  mkdirSync(join(home, '.kube'));
  writeFileSync(join(home, '.kube', 'config'), JSON.stringify(config));
}

/** A wrapper script like those of the cloud CLIs. Its token is the arguments that it received. */
function writeExecPlugin(): void {
  const program = join(home, 'login.cjs');
  const token = "Buffer.from(JSON.stringify(process.argv.slice(2))).toString('base64')";
  writeFileSync(program, `console.log(JSON.stringify({ kind: 'ExecCredential', status: { token: ${token} } }));`);
  const command = `"${process.execPath}" "${program}"`;
  if (isWindows) writeFileSync(join(home, 'cloud-login.cmd'), `@${command} %*\r\n`);
  else writeFileSync(join(home, 'cloud-login'), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
}
