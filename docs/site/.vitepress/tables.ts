import type { MarkdownRenderer } from 'vitepress';

const SENTENCE_LENGTH = 80;

/** Marks the cells that hold a sentence and names the column of each cell, for the style sheet. */
export function tables(md: MarkdownRenderer): void {
  md.core.ruler.push('tables', ({ tokens }) => {
    let headers: string[] = [];
    let column = 0;
    tokens.forEach((token, index) => {
      const text = tokens[index + 1]?.children?.map((child) => child.content).join('') ?? '';
      if (token.type === 'table_open') headers = [];
      if (token.type === 'tr_open') column = 0;
      if (token.type === 'th_open') headers.push(text);
      if (token.type === 'td_open') {
        if (text.length > SENTENCE_LENGTH) token.attrSet('class', 'sentence');
        token.attrSet('data-column', headers[column++] ?? '');
      }
    });
  });
}
