import { readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { repository } from '../paths.js';
import { publicSources } from './javadoc.js';

/** The page that brings the types of the Javadoc into the search of the manual. */
export const TYPES_PAGE = 'types.md';

/** Returns the first sentence of the Javadoc of a top-level type, as Markdown. */
function summaryOf(file: string): string {
  const comment = /^\/\*\*(.*?)\*\//ms.exec(readFileSync(`${repository}/${file}`, 'utf8'))?.[1];
  if (!comment) {
    throw new Error(`The public type in ${file} has no Javadoc.`);
  }
  return comment.replace(/\s*\n \* ?/g, ' ')
    .replace(/\{@link(?:plain)? [^\s(}]+(?:\(.*?\))? (.+?)}/g, '$1')
    .replace(/\{@(?:link|code|literal) #?(.+?)}/g, '`$1`')
    .replace(/<\/?(em|i|b|strong)>/g, '')
    .replace(/(?<=\.) .*| <p>.*/, '')
    .replaceAll('|', '\\|')
    .trim();
}

/** Writes the page into the directory of the pages, with a table for each package. */
export function writeTypesPage(pages: string): void {
  const rows = new Map<string, string[]>();
  for (const file of publicSources()) {
    const name = posix.dirname(file).replace(/.*\/java\//, '').replaceAll('/', '.');
    rows.set(name, [...rows.get(name) ?? [], `| [\`${posix.basename(file, '.java')}\`](${file}) | ${summaryOf(file)} |`]);
  }
  const sections = [...rows.keys()].sort()
    .map((name) => `## ${name}\n\n| type | purpose |\n|---|---|\n${rows.get(name)!.join('\n')}\n`);
  writeFileSync(`${pages}/${TYPES_PAGE}`,
    ['# Public types\n\nYour code may use each of these types. Its name leads to its Javadoc.\n', ...sections].join('\n'));
}
