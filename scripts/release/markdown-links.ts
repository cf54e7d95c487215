import { posix } from 'node:path';

import { withLinks } from '../bundle/links.ts';

/** A page of the repository's `folder`, with links that also work outside the repository. */
export function withAbsoluteLinks(page: string, folder: string, filesUrl: string | undefined): string {
  if (filesUrl === undefined) return page;
  const linked = page.replaceAll(/(!\[[^\]]*)?\]\((?!\w+:|#)([^)]+)\)/g, (_, image = '', target: string) => {
    // An image needs the file itself, not the page that shows it.
    const base = image === '' ? filesUrl : filesUrl.replace(/\/blob\/(?=[^/]+\/$)/, '/raw/');
    return `${String(image)}](${base}${posix.join(folder, target)})`;
  });
  // Code and the labels of links stay as they are.
  return linked.replaceAll(/```.*?```|`[^`]*`|\[[^\]]*\]|[^`[]+/gs, (part) =>
    /^[`[]/.test(part) ? part : withLinks(part, filesUrl),
  );
}
