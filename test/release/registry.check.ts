/**
 * Publishes a release to a registry on loopback with the scripts of the release workflow, verifies the signatures and
 * the SBOMs, and installs it with the README's commands: `node test/release/registry.check.ts`. It signs with a key
 * pair, because keyless signing needs Sigstore's services. `IMAGES=FOLDER` reuses images, as in `make release`.
 */
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, copyFileSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseEnv, promisify } from 'node:util';

import manifest from '../../package.json' with { type: 'json' };
import { cpuOf, hostArchitecture } from '../../scripts/image/architecture.ts';
import { admitOperatorPods } from '../documents/operator-pods.ts';
import { Installation } from '../e2e/installation/installation.ts';
import { OperatorExecutable } from '../e2e/installation/operator-image.ts';
import { startBed } from '../testbed/bed.ts';
import { fromCondaForge } from '../testbed/build/conda-forge.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { Processes } from '../testbed/processes.ts';
import { RunFolder } from '../testbed/run-folder.ts';
import { readmeCommand, serveRelease } from './published.ts';
import { startRegistry } from './registry.ts';
import { assertDescribes } from './sbom-contents.ts';

if (spawnSync('docker', ['version']).status !== 0) {
  const options = { stdio: 'inherit', env: { ...process.env, CONTAINER_ENGINE: 'required' } } as const;
  process.exit(
    spawnSync('sh', ['scripts/with-engine.sh', process.execPath, import.meta.filename], options).status ?? 1,
  );
}

const RELEASE = 'dist/release';
const { version } = manifest;
const architectures = Object.keys(cpuOf);
const prebuilt = await fromCondaForge(
  {
    title: 'cosign and buildx',
    packages: ['cosign=3.0.4', 'docker-buildx=0.34.1'],
    programs: ['cosign', 'docker-buildx'],
  },
  console.error,
);
if ('missing' in prebuilt) throw new Error(`cannot run here: ${prebuilt.missing}`);
const helm = await buildHelm(console.error);

const [run, processes] = [new RunFolder(), new Processes()];
const registry = await startRegistry(run, processes);
// Docker's tools and cosign use HTTP on loopback. Helm needs a flag.
const plainHelm = `#!/bin/sh\ncase "$*" in *oci://*) set -- "$@" --plain-http ;; esac\nexec '${helm}' "$@"\n`;
writeFileSync(join(run.folder('bin'), 'helm'), plainHelm, { mode: 0o755 });
const repository = `${registry.host}/owner/raftcluster-operator`;
const image = `${repository}:${version}`;
const chart = `${registry.host}/owner/charts/raftcluster-operator:${version}`;
const env = {
  ...process.env,
  ...registry.env,
  PATH: [run.folder('bin'), prebuilt.folder, process.env['PATH']].join(':'),
  HOME: run.folder('home'),
  DOCKER_CONFIG: run.folder('home', '.docker'),
  COSIGN_PASSWORD: '',
};
try {
  const images = process.env['IMAGES'] ?? buildImages();
  const flags = [`--repository=${repository}`, `--images=${images}`];
  execFileSync('node', ['scripts/release/main.ts', ...flags], { stdio: 'inherit' });
  // GitHub's runners have buildx, and Debian's client lacks it.
  symlinkSync(join(prebuilt.folder, 'docker-buildx'), join(run.folder('home/.docker/cli-plugins'), 'docker-buildx'));
  await push();
  for (const architecture of architectures) await checkImage(architecture);
  await checkNpmPackage();
  await checkSignatures();
  await install();
} finally {
  processes.killAll();
  run.remove();
}

/** On substitute bases, which need a Debian machine but no public registry. */
function buildImages(): string {
  for (const architecture of architectures) {
    const flags = [`--architecture=${architecture}`, '--base=debian'];
    execFileSync('node', ['scripts/image/main.ts', ...flags], { stdio: 'inherit' });
    const built = architecture === hostArchitecture() ? 'dist/image' : `dist/image-${architecture}`;
    for (const suffix of ['.tar', '.sbom.json'])
      copyFileSync(built + suffix, join(run.folder('images', architecture), `image${suffix}`));
  }
  return run.folder('images');
}

/** The digests that get signed and attested must be those of the images under the version's tag. */
async function push(): Promise<void> {
  console.log(await sh(`scripts/release/push.sh v${version} ${repository}`));
  const pushed = parseEnv(readFileSync('dist/pushed.env', 'utf8'));
  const index = await sh(`docker buildx imagetools inspect --raw ${image}`);
  assert.equal(await sh(`docker buildx imagetools inspect --raw ${repository}@${pushed['image_digest']}`), index);
  const { manifests } = JSON.parse(index) as { manifests: { digest: string; platform: { architecture: string } }[] };
  assert.deepEqual(
    Object.fromEntries(manifests.map(({ digest, platform }) => [platform.architecture, digest])),
    Object.fromEntries(architectures.map((name) => [name, pushed[`${name}_digest`]])),
  );
}

async function checkImage(architecture: string): Promise<void> {
  const platform = `--platform=linux/${architecture}`;
  await sh(`docker pull ${platform} ${image}`);
  if (architecture === hostArchitecture())
    assert.ok((await sh(`docker run --rm --network=none ${image} --version`)).includes(version));
  const root = run.folder('root', architecture);
  const container = (await sh(`docker create ${platform} ${image}`)).trim();
  await sh(`docker export ${container} | tar -x -C ${root} nodejs operator var/lib/dpkg/status.d`);
  await sh(`docker rm ${container} && docker image rm ${image}`);

  const read = (file: string) => readFileSync(join(root, file), 'latin1');
  const node = read('nodejs/bin/node');
  // The ELF header's e_machine.
  assert.equal(node.codePointAt(18), architecture === 'amd64' ? 62 : 183);
  const components = assertDescribes(`${RELEASE}/raftcluster-operator-${version}-image-${architecture}.sbom.json`, {
    code: read('operator/operator.mjs'),
    licenses: read('operator/operator.js.LEGAL.txt'),
    node,
  });
  assert.deepEqual(
    new Set(components.filter(({ purl }) => purl.startsWith('pkg:deb/')).map(({ name }) => name)),
    new Set((await sh(`sed -n 's/^Package: //p' ${root}/var/lib/dpkg/status.d/*`)).trim().split('\n')),
  );
}

async function checkNpmPackage(): Promise<void> {
  const folder = run.folder('npm');
  await sh(`tar -xzf ${RELEASE}/raftcluster-operator-npm-${version}.tgz -C ${folder}`);
  const read = (suffix: string) =>
    ['operator.js', 'kubectl-raft.cjs']
      .map((bundle) => readFileSync(join(folder, 'package/dist', bundle + suffix), 'utf8'))
      .join('\n');
  assertDescribes(`${RELEASE}/npm-package.sbom.json`, { code: read(''), licenses: read('.LEGAL.txt') });
}

async function checkSignatures(): Promise<void> {
  const key = run.file('cosign');
  await sh(`cosign generate-key-pair --output-key-prefix=${key}`);
  // With a key and these flags, cosign contacts nothing but the registry.
  const offline = `--key=${key}.pub --insecure-ignore-tlog`;
  await assert.rejects(sh(`cosign verify ${offline} ${image}`), /no signatures found/);
  await sh(`scripts/release/sign.sh --key=${key}.key --use-signing-config=false --tlog-upload=false`);
  for (const signed of [image, chart, ...architectures.map((name) => `${image}-${name}`)])
    await sh(`cosign verify ${offline} ${signed}`);

  const sums = run.file('SHA256SUMS', readFileSync(`${RELEASE}/SHA256SUMS`, 'utf8'));
  const verifySums = `cosign verify-blob ${offline} --bundle=${RELEASE}/SHA256SUMS.sigstore.json ${sums}`;
  await sh(verifySums);
  appendFileSync(sums, '\n');
  await assert.rejects(sh(verifySums), /signature/);
}

/** The test bed runs no containers. Its pods start the bundle from the pulled image, and only under the pushed name. */
async function install(): Promise<void> {
  const executable = new OperatorExecutable(run.file(`root/${hostArchitecture()}/operator/operator.mjs`));
  const bed = await startBed({ log: () => undefined, images: { [image]: executable.path } });
  try {
    admitOperatorPods(bed);
    const operator = new Installation(bed, 'raftcluster-system');
    const user = { PATH: `${dirname(bed.controlPlane.kubectl)}:${env.PATH}`, KUBECONFIG: bed.adminKubeconfig };
    const installWith = async (command: string) => {
      await Promise.all([sh(command, user), operator.identify()]);
      await operator.rolledOut();
      console.log(`installed with ${command}`);
    };
    await installWith(readmeCommand('helm', 'ghcr.io', registry.host));
    await sh(`helm uninstall raftcluster-operator --namespace ${operator.namespace} --wait`, user);
    await operator.kubectl('delete', 'crd/raftclusters.raftcluster.dev', `ns/${operator.namespace}`, '--timeout=55s');
    await installWith(readmeCommand('install.yaml', 'https://github.com', await serveRelease(RELEASE)));
  } finally {
    await bed.stop();
    executable.remove();
  }
}

/** Asynchronous, because the node agent and the release server run in this process. */
async function sh(line: string, variables: Readonly<Record<string, string>> = {}): Promise<string> {
  const options = { env: { ...env, ...variables }, timeout: 600_000 };
  return (await promisify(execFile)('sh', ['-c', line], options)).stdout;
}
