import { slug } from 'github-slugger';
import type { MarkdownOptions, MarkdownRenderer } from 'vitepress';

const COMMENT = /<!--.*?-->/gs;
const HTML_OF_GITHUB = /^\s*<\/?(a|br|details|summary)[\s/>]/;

/** Reads a page as GitHub does, and not as a template of Vue. */
export const gitHubMarkdown = {
  anchor: { slugify: (heading) => slug(heading) },
  attrs: { disable: true },
  config(md: MarkdownRenderer): void {
    md.disable('emoji');
    // Vue drops a line break between two links or names.
    md.renderer.rules.softbreak = () => ' ';
    md.renderer.rules.html_block = md.renderer.rules.html_inline = (tokens, index) => {
      const html = tokens[index]!.content.replace(COMMENT, '');
      return HTML_OF_GITHUB.test(html) ? html : md.utils.escapeHtml(html);
    };
    const render = md.render.bind(md);
    md.render = (source, env) => `<div v-pre>${render(source, env)}</div>`;
  },
} satisfies MarkdownOptions;
