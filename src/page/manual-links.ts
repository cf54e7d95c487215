import { ownFilesUrl } from '../api/links.ts';
import { html } from './html.ts';
import type { Content } from './html.ts';

/** The text with a link for each URL of this build's manual. Other URLs stay text, because a store may have sent them. */
export function linked(text: string, filesUrl = ownFilesUrl): Content {
  if (filesUrl === undefined) return text;
  const [before, ...parts] = text.split(filesUrl);
  return [
    before,
    parts.map((part) => {
      const [path] = /^docs\/[\w/-]+\.md(#[\w-]+)?/.exec(part) ?? [];
      if (path === undefined) return filesUrl + part;
      return [html`<a href="${filesUrl}${path}">${path}</a>`, part.slice(path.length)];
    }),
  ];
}
