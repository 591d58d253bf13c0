import { readFileSync, statSync } from 'node:fs';
import { Parser } from 'htmlparser2';
import { base, dist } from '../paths.js';
import { runbooks } from './runbooks.js';

const ORIGIN = 'http://site.invalid';

type Html = { ids: Set<string>; links: Set<string> };

const parsed = new Map<string, Html>();

function parse(file: string): Html {
  const html = parsed.get(file) ?? { ids: new Set(), links: new Set() };
  if (!parsed.has(file)) {
    parsed.set(file, html);
    new Parser({
      onopentag(_, { id, href, src }) {
        if (id) html.ids.add(id);
        if (href ?? src) html.links.add((href ?? src)!);
      },
    }).end(readFileSync(file, 'utf8'));
  }
  return html;
}

function isDead(href: string, page: string): boolean {
  const { origin, pathname, hash } = new URL(href, ORIGIN + base + page);
  if (origin !== ORIGIN) {
    return false;
  }
  const file = `${dist}/${decodeURI(pathname.slice(base.length)).replace(/(^|\/)$/, '$1index.html')}`;
  return !pathname.startsWith(base)
    || !statSync(file, { throwIfNoEntry: false })?.isFile()
    || (hash !== '' && !parse(file).ids.has(decodeURIComponent(hash.slice(1))));
}

/** Follows each link of the built pages and of the alerts, except for those to other hosts. */
export function failOnDeadLinks(pages: string[]): void {
  const dead = runbooks
    .filter(({ href }) => isDead(href.replace(/\.md(?=#|$)/, '.html'), ''))
    .map(({ source, href }) => `${source}: ${href}`);
  for (const source of pages) {
    const page = source.replace(/\.md$/, '.html');
    const links = [...parse(`${dist}/${page}`).links].filter((href) => isDead(href, page));
    dead.push(...links.map((href) => `${source === 'index.md' ? 'README.md' : source}: ${href}`));
  }
  if (dead.length > 0) {
    throw new Error(`These links lead to a directory, or to a missing file or anchor:\n  ${dead.join('\n  ')}\n`);
  }
}
