import GithubSlugger from 'github-slugger';
import type { MarkdownEnv, MarkdownRenderer } from 'vitepress';
import { TYPES_PAGE } from './types.js';

// An entry is the row of one property or type in a table. Each is a result of its own in the search.
const PROPERTY = /^`clusterboot\..*/;
const TYPE = /(?<=^\[`)\w+/;
const ENTRY = /<tr id="(.+?)">(.*?<\/td>)(.*?)<\/tr>/gs;

/** Gives each entry an anchor. */
export function entryAnchors(md: MarkdownRenderer): void {
  md.core.ruler.push('entry_anchors', ({ tokens, env }) => {
    const slugger = new GithubSlugger();
    const page = (env as MarkdownEnv).relativePath;
    tokens.forEach((token, index) => {
      const text = tokens[index + 2]?.content ?? '';
      const title = token.type === 'tr_open' && (page === TYPES_PAGE ? TYPE : PROPERTY).exec(text);
      if (title) token.attrSet('id', slugger.slug(`entry ${title[0]}`));
    });
  });
}

/** Moves each entry to a section of its own at the end, because VitePress indexes sections. */
export function entriesAsSections(html: string): string {
  const sections = [...html.matchAll(ENTRY)].map(([, id, title, text]) =>
    `<h2>${title!.replace(/<.*?>|\n/g, '')}<a href="#${id}"></a></h2>${text}`);
  return html.replace(ENTRY, '') + sections.join('\n');
}
