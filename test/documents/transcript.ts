/** A `console` block shows commands, each after `$ `, and what they print. */
import { blocksOf } from './pages.ts';

export interface Example {
  readonly page: string;
  readonly command: string;
  /** Standard output and standard error, as the page shows them. */
  readonly shown: string;
}

/** The AGE column of kubectl. */
const age = /(?<= {2})(\d+[smhd])+$/gm;

export function examplesOf(page: string): readonly Example[] {
  return blocksOf(page)
    .filter(({ language }) => language === 'console')
    .flatMap(({ text }) => text.split(/^\$ /m).slice(1))
    .map((text) => {
      const [command = '', ...lines] = text.split('\n');
      return { page, command, shown: lines.join('\n') };
    });
}

/**
 * Whether the page shows what was printed. A page may wrap lines, and `...` stands for any text. Ages are not compared,
 * and nor is what matches `varying`.
 */
export function isShown(shown: string, printed: string, varying?: RegExp): boolean {
  const comparable = (text: string) => {
    const ageless = text.replaceAll(age, '');
    return (varying ? ageless.replaceAll(varying, '') : ageless).replaceAll(/\s+/g, ' ').trim();
  };
  const parts = comparable(shown).split(/ ?(?<!\S)\.{3}(?!\S) ?/);
  return new RegExp(`^${parts.map(escaped).join('.*')}$`).test(comparable(printed));
}

function escaped(text: string): string {
  return text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);
}
