import GithubSlugger from 'github-slugger';
import type { DefaultTheme, MarkdownRenderer } from 'vitepress';

const ROW = /<tr id="(.+?)">\s*<td.*?>(.*?)<\/td>(.*?)<\/tr>/gs;

/** Gives an anchor to each row of a table that describes a log line or a property. */
export function rowAnchors(md: MarkdownRenderer): void {
  md.core.ruler.push('row_anchors', ({ tokens }) => {
    const slugger = new GithubSlugger();
    tokens.forEach((token, index) => {
      const cell = token.type === 'td_open' && tokens[index - 1]?.type === 'tr_open' ? tokens[index + 1]!.content : '';
      if (/^(INFO|WARN|ERROR)\b.*`|^`clusterboot\./.test(cell)) {
        tokens[index - 1]!.attrSet('id', slugger.slug(`row ${cell}`));
      }
    });
  });
}

// The functions of miniSearch are sent to the browser as text, so they can use nothing else of this file.
export const search: DefaultTheme.Config['search'] = {
  provider: 'local',
  options: {
    // VitePress indexes what follows a heading. A row with an anchor becomes a result of its own in this way.
    _render(source, env, md) {
      const html = md.render(source, env);
      const rows = [...html.matchAll(ROW)].map(([, id, title, text]) =>
        `<h2>${title!.replace(/<.*?>/g, '')}<a href="#${id}"></a></h2>${text}`);
      return html.replace(ROW, '') + rows.join('\n');
    },
    miniSearch: {
      options: {
        // Pairs of words rank a phrase above its scattered words. Numbers in a pasted log line mean nothing.
        tokenize(text) {
          const words = text.match(/\p{L}[\p{L}\p{N}]*/gu) ?? [];
          return words.flatMap((word, index) => (index === 0 ? [word] : [`${words[index - 1]} ${word}`, word]));
        },
      },
      searchOptions: {
        prefix: (term, index, terms) => index === terms.length - 1 && term.length > 1,
        fuzzy: (term) => (term.length > 5 && !term.includes(' ') ? 1 : false),
        // Guides come first. A row counts in full only for a phrase, or its short text would win for each of its words.
        boostDocument(id: string, term) {
          if (id.includes('#row-')) return term.includes(' ') ? 1 : 0.2;
          if (/\/(internals|measurements)\/|CHANGELOG|upgrading/.test(id)) return 0.4;
          return /\/(guides|concepts)\//.test(id) ? 1.5 : 1;
        },
      },
    },
  },
};
