import { cpSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import type { MarkdownEnv, MarkdownRenderer } from 'vitepress';
import { base, dist, repository } from '../paths.js';
import { javadocOf } from './javadoc.js';

const PAGE = /^(docs\/.+|CHANGELOG|CONTRIBUTING)\.md$/;
const NOT_RELATIVE = /^([a-z]+:|#|\/)/i;

const copies = new Map<string, string>();

/** Browsers download most types of files instead of showing them, and hosts hide names that start with a dot. */
function copyOf(file: string): string {
  const copy = `/files/${file.replace(/(^|\/)\./g, '$1dot-')}${/\.(txt|png|svg)$/.test(file) ? '' : '.txt'}`;
  copies.set(file, copy);
  return copy;
}

/** Leads a link to a file that is not a page to its Javadoc, or else to a copy. */
export function repositoryLinks(md: MarkdownRenderer): void {
  const renderLink = md.renderer.rules.link_open!;
  md.renderer.rules.link_open = (tokens, index, options, env: MarkdownEnv, renderer) => {
    const link = tokens[index]!;
    const href = link.attrGet('href') ?? '';
    const [path, anchor = ''] = href.split(/(?=#)/);
    const file = posix.join(posix.dirname(env.relativePath), decodeURI(path!));
    if (!NOT_RELATIVE.test(href) && !PAGE.test(file)) {
      if (file === 'README.md') {
        link.attrSet('href', `/${anchor}`);
      } else {
        const exists = !file.startsWith('../') && statSync(`${repository}/${file}`, { throwIfNoEntry: false })?.isFile();
        // A link to a directory or to a missing file stays as it is, so that it is reported as dead.
        link.attrSet('href', exists ? posix.join(base, javadocOf(file) ?? copyOf(file)) + anchor : href);
        link.attrSet('target', '_self');
      }
    }
    return renderLink(tokens, index, options, env, renderer);
  };
}

export function copyLinkedFiles(): void {
  copies.forEach((copy, file) => cpSync(`${repository}/${file}`, dist + copy, { dereference: true }));
}
