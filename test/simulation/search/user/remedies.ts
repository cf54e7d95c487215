import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';

/** One thing that a message tells the user to do. */
export type Step =
  | { readonly kind: 'scale'; readonly resource: Resource; readonly name: string; readonly replicas: number }
  | { readonly kind: 'patch'; readonly resource: Resource; readonly name: string; readonly patch: unknown }
  | { readonly kind: 'delete pod' | 'delete pvc' | 'evict' | 'restart outdated'; readonly name: string }
  | { readonly kind: 'annotate'; readonly key: string; readonly value: string }
  | { readonly kind: 'bypass' | 'reconcile' | 'revert' | 'fix' | 'add voters' | 'lower spareVoters' };

type Resource = 'statefulsets' | 'raftclusters';

/** A sentence with commands or advice. */
export interface Remedy {
  readonly text: string;
  readonly steps: readonly Step[];
  /** A command must work as printed. Advice in words may not apply. */
  readonly isCommand: boolean;
  /** The message warns that data may be lost. */
  readonly isRisky: boolean;
}

const warnsOfLoss =
  /\b(?:los(?:e|es|ing)\b[^.]*\bdata|data\b[^.]*\blost|data loss|may not survive|eras|destroy|(?:last|only) copy)/i;

/** The remedies of a condition in the order of its message, including those of a condition that it refers to. */
export function remediesOf(status: RaftClusterStatus, type = 'DisruptionGuarded'): readonly Remedy[] {
  const { message = '' } = status.conditions?.find((each) => each.type === type) ?? {};
  const sentences = message.split(/(?<=\.)\s+(?=[A-Z])|\n(?=[A-Z])/);
  return sentences.flatMap((text, index) => {
    if (type !== 'QuorumHealthy' && text.includes('QuorumHealthy')) return remediesOf(status, 'QuorumHealthy');
    const commands = text
      .split(/\bkubectl /)
      .slice(1)
      .flatMap(stepsOfCommand);
    const steps = commands.length > 0 ? commands : stepsOfAdvice(text);
    // A bypass has to carry its own warning.
    const isBypass = steps.some(({ kind }) => kind === 'bypass');
    const context = isBypass ? text : sentences.slice(Math.max(index - 1, 0), index + 2).join(' ');
    return steps.length > 0 ? { text, steps, isCommand: commands.length > 0, isRisky: warnsOfLoss.test(context) } : [];
  });
}

/** `guard bypass` on the user's own initiative. Its confirmation shows the risks in the status. */
export function unadvisedBypass({ disruptionGuard }: RaftClusterStatus): Remedy {
  const risks = (disruptionGuard?.rollouts ?? []).map(({ bypassRisk }) => bypassRisk).join(' ');
  return {
    text: `guard bypass: ${risks}`,
    steps: [{ kind: 'bypass' }],
    isCommand: true,
    isRisky: warnsOfLoss.test(risks),
  };
}

/** None for a command that only reads. */
function stepsOfCommand(command: string): readonly Step[] {
  const words = command.replace(/(?:^| )-n [\w-]+/, '').trim();
  if (words.startsWith('raft guard bypass ')) return [{ kind: 'bypass' }];
  const [, restarted] = /^raft restart sts\/([\w-]+) --outdated/.exec(words) ?? [];
  if (restarted !== undefined) return [{ kind: 'restart outdated', name: restarted }];
  if (words.startsWith('raft reconcile ')) return [{ kind: 'reconcile' }];
  if (words.startsWith('rollout undo ')) return [{ kind: 'revert' }];
  const [, verb, type = '', name = ''] = /^(scale|patch) (\w+)[ /]([\w-]+)/.exec(words) ?? [];
  const resource = type.startsWith('raft') ? 'raftclusters' : 'statefulsets';
  if (verb === 'scale') return [{ kind: verb, resource, name, replicas: Number(/--replicas=(\d+)/.exec(words)?.[1]) }];
  if (verb === 'patch') return [{ kind: verb, resource, name, patch: JSON.parse(/'(.*?)'/.exec(words)?.[1] ?? '') }];
  const [, deleted, names = ''] = /^delete (pod|pvc)((?: [\w-]+-\d+)+)/.exec(words) ?? [];
  const kind = deleted === 'pod' ? 'delete pod' : 'delete pvc';
  if (deleted !== undefined) return Array.from(names.trim().split(' '), (each) => ({ kind, name: each }));
  const [, evicted] = /\/pods\/([\w-]+)\/eviction/.exec(words) ?? [];
  if (evicted !== undefined) return [{ kind: 'evict', name: evicted }];
  const [, key, value = ''] = /^annotate .* ([\w./-]+)=(\S+)/.exec(words) ?? [];
  return key === undefined ? [] : [{ kind: 'annotate', key, value }];
}

const advice = [
  [/\bfix\b/i, 'fix'],
  [/\brevert the template/i, 'revert'],
  [/needs three voters/, 'add voters'],
  [/spareVoters is \d+: lower it/, 'lower spareVoters'],
] as const;

function stepsOfAdvice(text: string): readonly Step[] {
  return advice.flatMap(([pattern, kind]) => (pattern.test(text) ? { kind } : []));
}
