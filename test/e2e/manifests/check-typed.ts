import type { Kubectl } from './kubectl.ts';
import { alike, manifestWith, misread, typed } from './typed.ts';

type Apply = (input: string, ...args: readonly string[]) => ReturnType<Kubectl>;

/** Common typos are rejected with the expected message, and equivalent forms give the same spec. */
export async function checkTyped(kubectl: Kubectl, namespace: string): Promise<string[]> {
  const apply: Apply = (input, ...args) =>
    kubectl(['apply', '--dry-run=server', '-n', namespace, '-f', '-', ...args], { input });
  return [...(await refusals(apply)), ...(await equivalentForms(apply)), ...(await types(kubectl))];
}

async function refusals(apply: Apply): Promise<string[]> {
  const problems: string[] = [];
  const lines = typed.map(({ typed: what, under, message }) => ({ what, text: manifestWith(what, under), message }));
  for (const { what, text, message } of [...lines, ...misread]) {
    const { stderr } = await apply(text);
    if (!stderr.includes(message)) problems.push(`${what}: expected "${message}", got ${stderr}`);
  }
  const byServer = 'expected string, got';
  const { stderr } = await apply(manifestWith('pollInterval: 60', 'admin'), '--server-side');
  if (!stderr.includes(byServer)) problems.push(`server-side apply: ${stderr}`);
  return problems;
}

async function equivalentForms(apply: Apply): Promise<string[]> {
  const problems: string[] = [];
  const { stdout: expected } = await apply(manifestWith(), '-o', 'jsonpath={.spec}');
  for (const { what, text } of alike) {
    const { stdout, stderr } = await apply(text, '-o', 'jsonpath={.spec}');
    if (stdout !== expected) problems.push(`${what}: expected ${expected}, got ${stdout || stderr}`);
  }
  return problems;
}

/** `kubectl explain` shows the intended type, although the schema accepts both numbers and strings. */
async function types(kubectl: Kubectl): Promise<string[]> {
  const problems: string[] = [];
  for (const [field, type] of Object.entries({ port: 'integer', pollInterval: 'string', username: 'string' })) {
    const { stdout } = await kubectl(['explain', `raft.spec.admin.${field}`], { input: '' });
    if (!stdout.includes(`FIELD: ${field} <${type}>`)) problems.push(`${field} is not of type <${type}>: ${stdout}`);
  }
  return problems;
}
