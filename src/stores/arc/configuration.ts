import type { Member, Suffrage } from '../../membership/model/evidence.ts';
import { checkMembers } from '../check-members.ts';
import { InvalidResponse } from '../invalid-answer.ts';

const maxMembers = 64;
const configurationField = 'raft.stats.latest_configuration';

/**
 * One server as Go's `%+v` prints it. Nothing in that text is quoted, so a name with a space or a brace in it could
 * read as another server: it is refused, and so are invisible characters and U+FFFD, by which Go's JSON replaces bytes
 * that are no text. Without them the text can be read in one way only, and in linear time.
 */
const serverPattern = /\{Suffrage:(\w{1,16}) ID:([^\s{}\p{C}\uFFFD]{1,256}) Address:([^\s{}\p{C}\uFFFD]{1,512})\}/uy;

/**
 * The members in `raft.stats.latest_configuration`, the one place where generation A of Arc shows them, e.g.
 * `[{Suffrage:Voter ID:arc-writer-0 Address:10.0.0.7:9200} {…}]`. `[]`: the node has no configuration. All of the text
 * must be understood, else `InvalidResponse`: half of a configuration would be another quorum.
 */
export function parseConfiguration(text: string): readonly Member[] {
  const cached = configurationCache.get(text);
  if (cached !== undefined) return cached;
  const members = readConfiguration(text);
  if (configurationCache.size === maxCachedConfigurations) configurationCache.clear();
  configurationCache.set(text, members);
  return members;
}

/** All nodes of a cluster show the same text, most often for months. */
const configurationCache = new Map<string, readonly Member[]>();
const maxCachedConfigurations = 200;

function readConfiguration(text: string): readonly Member[] {
  if (text === '[]') return [];
  const members: Member[] = [];
  let at = 0;
  do {
    if (members.length === maxMembers) throw invalidConfiguration(`has more than ${maxMembers} members`);
    serverPattern.lastIndex = at + 1;
    const match = text[at] === (at === 0 ? '[' : ' ') ? serverPattern.exec(text) : null;
    if (match === null) throw invalidConfiguration(`cannot be parsed at member ${members.length + 1}`);
    members.push(toMember(match));
    at = serverPattern.lastIndex;
  } while (text[at] !== ']' || at < text.length - 1);
  checkMembers(members, configurationField);
  return members;
}

const suffrages: readonly Suffrage[] = ['Voter', 'Nonvoter', 'Staging'];

function toMember([, printed, id, address]: RegExpExecArray): Member {
  const suffrage = suffrages.find((each) => each === printed);
  if (suffrage === undefined || id === undefined || address === undefined)
    throw invalidConfiguration('has an unknown suffrage');
  return { id, name: id, suffrage, address };
}

function invalidConfiguration(problem: string): InvalidResponse {
  return new InvalidResponse(`${configurationField} ${problem}`);
}
