/** Patterns of words that Kubernetes users would have to translate, each with the term to write instead. */
type Replacements = Readonly<Record<string, string>>;

/** Avoided in everything that users read. */
const userWords: Replacements = {
  'gone for good': 'dead, or permanently gone',
  'settling delay': 'removal delay',
  'is wanted': 'is desired',
  'is no member': 'is not a member',
  'calls itself': 'reports the ID',
  proven: 'verified',
  afresh: 'uncached',
  anew: 'again',
  'clauses?': 'safety check',
  nobody: 'the actual subject',
  somebody: 'another client, or you',
  'a person': 'you',
};

/** Avoided in source and test titles. */
export const sourceWords: Replacements = {
  ...userWords,
  'answer(s|ed|ing)?': 'response, or respond',
  'ask(s|ed|ing|er)?': 'query, or request',
  'anybody|everybody|whoever': 'the actual subject',
  wanted: 'desired',
  'sightings?': 'absence timer',
  'story|stories': 'scenario',
  'floors?': 'minSafeReplicas',
  told: 'reported',
  played: 'run, or emulated',
};

export function avoidedIn(text: string, replacements = userWords): readonly string[] {
  return Object.entries(replacements).flatMap(([words, better]) => {
    const [found] = new RegExp(`\\b(${words.replaceAll(' ', '[\\s#*/]+')})\\b`, 'i').exec(text) ?? [];
    return found === undefined ? [] : `"${found.replaceAll(/[\s#*/]+/g, ' ')}": write ${better}`;
  });
}
