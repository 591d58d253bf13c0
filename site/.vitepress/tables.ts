import GithubSlugger from 'github-slugger';
import type { MarkdownRenderer } from 'vitepress';

const LOG_LINE_OR_PROPERTY = /^(INFO|WARN|ERROR)\b.*`|^`clusterboot\./;
const SENTENCE_LENGTH = 80;

/**
 * Gives an anchor to each row that describes a log line or a property, for the search. Marks the cells that hold a
 * sentence and names the column of each cell, for the style sheet.
 */
export function tables(md: MarkdownRenderer): void {
  md.core.ruler.push('tables', ({ tokens }) => {
    const slugger = new GithubSlugger();
    let headers: string[] = [];
    let column = 0;
    tokens.forEach((token, index) => {
      const text = tokens[index + 1]?.children?.map((child) => child.content).join('') ?? '';
      if (token.type === 'table_open') headers = [];
      if (token.type === 'tr_open') column = 0;
      if (token.type === 'th_open') headers.push(text);
      if (token.type === 'td_open') {
        if (column === 0 && LOG_LINE_OR_PROPERTY.test(tokens[index + 1]!.content)) {
          tokens[index - 1]!.attrSet('id', slugger.slug(`row ${text}`));
        }
        if (text.length > SENTENCE_LENGTH) token.attrSet('class', 'sentence');
        token.attrSet('data-column', headers[column++] ?? '');
      }
    });
  });
}
