import { expect, test } from '@jest/globals';

import { html } from '../../src/page/html.ts';
import { linked } from '../../src/page/manual-links.ts';

const filesUrl = 'https://git.example/team/operator/blob/v1.2.3/';
const path = 'docs/runbooks/quorum-lost.md#if-no-pod-is-created';
const shown = (text: string, url?: string) => html`${linked(text, url)}`.text;

test('a URL of the manual becomes a link, without the punctuation after it', () => {
  const link = `<a href="${filesUrl}${path}">${path}</a>`;
  expect(shown(`<b> (${filesUrl}${path}). See ${filesUrl}${path}.`, filesUrl)).toBe(
    `&lt;b&gt; (${link}). See ${link}.`,
  );
});

test.each([`https://other.example/team/operator/blob/v1.2.3/${path}`, `${filesUrl}docs/../../other.md`, path])(
  '%s stays text',
  (text) => {
    expect(shown(text, filesUrl)).toBe(text);
    expect(shown(text)).toBe(text);
  },
);
