/**
 * Messages name a page of the manual by its path. A build that knows its repository turns each path into a URL
 * (scripts/bundle/links.ts). Where space is limited the path is used again, so that a URL is never cut and never
 * displaces advice.
 */

/** Replaced by the bundler. */
declare const BUILD_FILES_URL: string | undefined;

/** What precedes each path in this build. Undefined if it prints only paths. */
export const ownFilesUrl = typeof BUILD_FILES_URL === 'string' ? BUILD_FILES_URL : undefined;

/** Of any build, because the plugin prints the operator's messages. */
const filesUrl = /\bhttps?:\/\/\S+?\/blob\/[\w.+-]+\/(?=docs\/)/g;

/** The text with a path in place of each URL of the manual. */
export function withPaths(text: string): string {
  return text.replaceAll(filesUrl, '');
}
