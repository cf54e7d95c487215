/** The rules that keep advice data: only the builders make commands, and no code reads our own sentences. */
import { matchesGlob } from 'node:path';

import { parseSync, Visitor } from 'oxc-parser';
import type { Node, Program, Span } from 'oxc-parser';

export const builders = 'src/api/advice/commands/**';

export interface Violation {
  readonly rule: keyof typeof rules;
  readonly line: number;
  readonly code: string;
}

interface Rule {
  readonly files: string;
  readonly except: readonly string[];
  readonly find: (program: Program) => readonly Span[];
}

const rules = {
  'quotes for a shell': {
    files: 'src/**',
    except: [builders],
    find: (program) => importsIn(program, /\/shell\.ts$/),
  },
  'spells a command': {
    files: 'src/**',
    // The same for every user, and about no particular object: what each reason means, and `--help`.
    except: [builders, 'src/api/*reasons.ts', 'src/cli/program.ts'],
    find: commandsIn,
  },
  'advises below diagnose': {
    files: 'src/{stores/**,membership/{model,views,state,data,checks,assess,plan}/**}',
    except: [],
    find: (program) => importsIn(program, /\/advice\/(?!text\.ts$)/),
  },
  'advises in a driver': { files: 'src/{stores,http,messaging}/**', except: [], find: remediesIn },
  'reads a message': { files: 'src/**', except: [], find: readersIn },
} as const satisfies Record<string, Rule>;

export function violationsIn(path: string, source: string): readonly Violation[] {
  const { program, errors } = parseSync(path, source);
  if (errors.length > 0) throw new Error(`Cannot parse ${path}: ${errors[0]?.message}`);
  return Object.entries<Rule>(rules)
    .filter(([, { files, except }]) => matchesGlob(path, files) && !except.some((each) => matchesGlob(path, each)))
    .flatMap(([rule, { find }]) =>
      find(program).map(({ start, end }) => ({
        rule: rule as Violation['rule'],
        line: source.slice(0, start).split('\n').length,
        code: source.slice(start, end).replaceAll(/\s+/g, ' ').slice(0, 120),
      })),
    );
}

function importsIn({ body }: Program, module: RegExp): readonly Span[] {
  return body.filter((statement) => 'source' in statement && module.test(statement.source?.value ?? ''));
}

const verbs = {
  kubectl:
    'annotate apply auth config cordon cp create debug delete describe drain edit events exec get label logs patch ' +
    'port-forward replace rollout run scale set taint top uncordon wait',
  'kubectl raft': 'check explain guard init reconcile restart resume scan status suspend',
  etcdctl: 'alarm compact compaction defrag endpoint member snapshot',
  helm: 'get install repo rollback template uninstall upgrade',
  nats: 'account consumer request server stream',
  '(?:vault|bao)': 'login operator policy status token write',
};

/** A command is set off from the sentence, or has a flag or a value. "So kubectl scale can delete it" only mentions one. */
const command = new RegExp(
  Object.entries(verbs)
    .flatMap(([program, words]) => {
      const verb = String.raw`(?:${words.replaceAll(' ', '|')})\b`;
      return [
        String.raw`(?:^|[\x60(>]|[:&|] |\b[Rr]un )${program} ${verb}`,
        String.raw`(?<![\w./-])${program} (?:${verb}(?: [\w/]+){0,2}(?: -|[ /]\0)|-|\0)`,
      ];
    })
    .join('|'),
);

/** The description of a field in the CRD may name a command. */
function commandsIn(program: Program): readonly Span[] {
  const found: Span[] = [];
  const descriptions: Span[] = [];
  new Visitor({
    CallExpression(node) {
      const { callee } = node;
      if (callee.type === 'MemberExpression' && 'name' in callee.property && callee.property.name === 'meta')
        descriptions.push(...node.arguments);
    },
    Literal(node) {
      if (typeof node.value === 'string' && command.test(node.value)) found.push(node);
    },
    TemplateLiteral(node) {
      if (command.test(node.quasis.map(({ value }) => value.raw).join('\0'))) found.push(node);
    },
  }).visit(program);
  return found.filter(({ start }) => !descriptions.some((each) => each.start <= start && start < each.end));
}

const imperatives = (
  'add allow change check complete configure correct create delete disable enable fix free give grant increase ' +
  'lower make move pass put raise reduce remove renew replace restart restore retry run scale see set start stop ' +
  'try turn unseal unset update upgrade use wait'
).replaceAll(' ', '|');

/** An imperative at the start of a phrase, or a field of the RaftCluster, which only advice has a reason to name. */
const remedy = new RegExp(
  String.raw`(?:^|[.:;,] (?:(?:or|and|then) )?)(?:${imperatives}) \S|\bspec\.(?:admin|store|members|removal)\b`,
  'i',
);

function remediesIn(program: Program): readonly Span[] {
  const found: Span[] = [];
  new Visitor({
    Literal(node) {
      if (typeof node.value === 'string' && remedy.test(node.value)) found.push(node);
    },
    TemplateLiteral(node) {
      if (remedy.test(node.quasis.map(({ value }) => value.raw).join('\0'))) found.push(node);
    },
  }).visit(program);
  return found;
}

const searches = /^(includes|startsWith|endsWith|indexOf|lastIndexOf|search|split|match|matchAll|replace|replaceAll)$/;
const searchesOfArgument = /^(test|exec|includes|startsWith|endsWith)$/;
/** The names under which our sentences travel. A rule on syntax cannot follow them further, but `wording.test.ts` does. */
const ourWords = /^(message|summary|lead|tail|noStep|advice|remedy)$|Message$/;

function readersIn(program: Program): readonly Span[] {
  const found: Span[] = [];
  new Visitor({
    CallExpression(node) {
      const {
        callee,
        arguments: [argument],
      } = node;
      if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return;
      const method = callee.property.name;
      if ((searches.test(method) && isOurs(callee.object)) || (searchesOfArgument.test(method) && isOurs(argument)))
        found.push(node);
    },
    BinaryExpression(node) {
      const isSentence = (side: Node) =>
        side.type === 'Literal' && typeof side.value === 'string' && side.value.includes(' ');
      if (/^[!=]==$/.test(node.operator) && isOurs(node.left) && isSentence(node.right)) found.push(node);
    },
  }).visit(program);
  return found;
}

function isOurs(node: Node | undefined): boolean {
  switch (node?.type) {
    case 'Identifier':
      return ourWords.test(node.name);
    case 'MemberExpression':
      // An error quotes Kubernetes or Node.js, which give some causes only in words.
      return isOurs(node.property) && !(node.object.type === 'Identifier' && node.object.name === 'error');
    case 'ChainExpression':
    case 'ParenthesizedExpression':
      return isOurs(node.expression);
    case 'LogicalExpression':
      return isOurs(node.left);
    case 'CallExpression':
      if (node.callee.type === 'MemberExpression') return isOurs(node.callee.object);
      return node.callee.type === 'Identifier' && /^(render|leadOf|commandLine)$/.test(node.callee.name);
    default:
      return false;
  }
}
