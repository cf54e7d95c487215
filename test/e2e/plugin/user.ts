import { expect } from '@jest/globals';

import type { ReportData } from '../../../src/cli/report/data.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import { kubeconfig } from '../../testbed/kubeconfig.ts';
import type { KubectlResult } from '../../testbed/kubectl.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { leaksIn } from '../harness/invariants/leaks.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { ownerOf } from '../harness/users/owner.ts';
import { shell } from './shell.ts';
import type { Variables } from './shell.ts';
import type { Site } from './site.ts';

/** The rules of docs/guides/kubectl-plugin.md. None of them can change a workload. */
export const rules = {
  statefulSets: { apiGroups: ['apps'], resources: ['statefulsets'], verbs: ['get', 'list'] },
  pods: { apiGroups: [''], resources: ['pods'], verbs: ['list'] },
  logs: { apiGroups: [''], resources: ['pods/log'], verbs: ['get'] },
  portForward: { apiGroups: [''], resources: ['pods/portforward'], verbs: ['get', 'create'] },
  secrets: { apiGroups: [''], resources: ['secrets', 'configmaps'], verbs: ['get'] },
  services: { apiGroups: [''], resources: ['services'], verbs: ['get'] },
  networkPolicies: { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs: ['list'] },
  events: { apiGroups: ['events.k8s.io'], resources: ['events'], verbs: ['list'] },
  raftClusters: { apiGroups: ['raftcluster.dev'], resources: ['raftclusters'], verbs: ['get'] },
} as const;

/** Requests that change membership or leadership, in any store. */
const changes =
  /^(DELETE|PUT) |^POST \S*(remove|join|member\/add|promote|transfer|step-down)|^H?PUB \S*(REMOVE|EVACUATE|STEPDOWN)/m;

/** A user of one namespace. Every output is checked for credentials and control characters. */
export class User {
  readonly site: Site;
  readonly namespace: string;
  /** With the permissions in `rules`. */
  readonly env: Variables;
  /** With the built-in role `admin` in the namespace. */
  readonly asOwner: Variables;
  /** With all rights in the cluster. */
  readonly asAdmin: Variables;
  readonly #secrets: string[] = [];
  #makesChanges = false;

  private constructor(site: Site, namespace: string, config: string, owner: string) {
    const { run, controlPlane } = site.bed;
    this.site = site;
    this.namespace = namespace;
    this.env = { ...site.env, KUBECONFIG: config };
    this.asOwner = { KUBECONFIG: owner };
    this.asAdmin = { KUBECONFIG: run.file(`${namespace}-admin`, kubeconfig(controlPlane.access, namespace)) };
  }

  static async in(site: Site, namespace: string): Promise<User> {
    const { bed } = site;
    if (!(await bed.kube.find({ apiVersion: 'v1', kind: 'Namespace', name: namespace })))
      await bed.namespace(namespace);
    bed.agent.ungraceful(namespace);
    const reader = await account(site, namespace, 'user', Object.values(rules));
    return new User(site, namespace, reader, await ownerOf(site, namespace));
  }

  /** The environment of another user, who lacks one rule. */
  async without(rule: keyof typeof rules): Promise<Variables> {
    const rest = Object.values(rules).filter((each) => each !== rules[rule]);
    return { KUBECONFIG: await account(this.site, this.namespace, `no-${rule.toLowerCase()}`, rest) };
  }

  async apply(manifests: readonly Manifest[]): Promise<void> {
    for (const { stringData = {} } of manifests as readonly { stringData?: Variables }[])
      this.keepSecret(...Object.values(stringData).filter((value) => value.length > 12));
    const { namespace } = this;
    await this.site.bed.kube.apply(manifests.map((each) => ({ ...each, metadata: { ...each.metadata, namespace } })));
  }

  keepSecret(...secrets: readonly string[]): void {
    this.#secrets.push(...secrets);
  }

  /** From now on commands may transfer leadership, and take as long as a restart does. */
  allowChanges(): void {
    this.#makesChanges = true;
  }

  async run(line: string, env: Variables = {}): Promise<KubectlResult> {
    const result = await shell(line, { ...this.env, ...env }, this.#makesChanges ? 600_000 : undefined);
    const output = result.stdout + result.stderr;
    if (process.env['SHOW'] && !line.includes('json'))
      process.stderr.write(`\n${this.namespace}$ ${line}\n${result.stderr}${result.stdout}[${result.code}]\n`);
    expectSafe(leaksIn(output, this.#secrets)).toEqual([]);
    expect(output.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    if (!this.#makesChanges) expectSafe(this.sentTo('')).not.toMatch(changes);
    return result;
  }

  /** Repeats a command until it prints `expected`. */
  async until(line: string, expected: string | RegExp, env: Variables = {}): Promise<KubectlResult> {
    let last: KubectlResult | undefined;
    const matches = ({ stdout }: KubectlResult) =>
      typeof expected === 'string' ? stdout.includes(expected) : expected.test(stdout);
    let fault: unknown;
    await waitUntil(`${String(expected)} from \`${line}\``, { timeout: 60_000, interval: 1500 }, async () => {
      last = await this.run(line, env).catch((error: unknown) => void (fault = error));
      return fault !== undefined || (last !== undefined && matches(last));
    }).catch((cause: unknown) => {
      throw new Error(`last output:\n${last?.stdout}${last?.stderr}`, { cause });
    });
    if (!last) throw fault;
    return last;
  }

  async report(args: string, summary: string): Promise<ReportData> {
    return JSON.parse(
      (await this.until(`kubectl raft status ${args} -o json`, `"summary": "${summary}`)).stdout,
    ) as ReportData;
  }

  /** Waits until the StatefulSet has exactly this many pods, all of them Ready. */
  async ready(name: string, replicas: number): Promise<void> {
    const ref = { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: this.namespace, name };
    await waitUntil(`${replicas} pods of ${name}`, { timeout: 120_000, interval: 250 }, async () => {
      const { status } = await this.site.bed.kube.get<Manifest & { status: Readonly<Record<string, number>> }>(ref);
      return status['replicas'] === replicas && (status['readyReplicas'] ?? 0) === replicas;
    });
  }

  async scale(name: string, replicas: number): Promise<void> {
    await this.site.bed.kube.scale(this.namespace, name, replicas);
    await this.ready(name, replicas);
  }

  /** Runs `init | kubectl apply -f -` and waits for Ready. Returns the spec that `init` printed. */
  async initAndApply(args: string, name: string): Promise<unknown> {
    await this.site.operator();
    const applied = await this.run(`kubectl raft init ${args} | kubectl apply -f -`, this.asOwner);
    expect(applied).toMatchObject({ code: 0, stdout: `raftcluster.raftcluster.dev/${name} created\n` });
    const wait = `kubectl wait raft/${name} --for=condition=Ready --timeout=10s || kubectl get raft -o wide`;
    await this.until(wait, 'condition met', this.asAdmin);
    const stored = await this.run(`kubectl apply view-last-applied raft/${name} -o json`, this.asAdmin);
    return (JSON.parse(stored.stdout) as { readonly spec: unknown }).spec;
  }

  addressOf(pod: string): string {
    return this.site.bed.agent.pods.findLast(({ key }) => key === `${this.namespace}/${pod}`)?.address ?? '';
  }

  /** Everything that went through tunnels to the pods whose names start with `prefix`. */
  sentTo(prefix: string): string {
    return this.site.bed.agent.portForward.tunnels
      .filter(({ pod }) => pod.startsWith(`${this.namespace}/${prefix}`))
      .flatMap(({ sent }) => sent.map((chunk) => chunk.toString('latin1')))
      .join('\n');
  }

  /** Deletes the user's pods, to free CPU for the other tests. */
  async leave(): Promise<void> {
    await this.run('kubectl delete raft --all; kubectl delete statefulset,pod --all --wait=false', this.asAdmin);
  }
}

export async function account(
  { bed }: Pick<Site['suite'], 'bed'>,
  namespace: string,
  name: string,
  granted: readonly object[],
): Promise<string> {
  const metadata = { name, namespace };
  const apiVersion = 'rbac.authorization.k8s.io/v1';
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name };
  await bed.kube.apply([
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion, kind: 'Role', metadata, rules: granted },
    { apiVersion, kind: 'RoleBinding', metadata, roleRef, subjects: [{ kind: 'ServiceAccount', ...metadata }] },
  ]);
  return bed.operatorKubeconfig(namespace, name);
}
