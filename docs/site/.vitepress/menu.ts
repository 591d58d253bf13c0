import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { repository } from '../paths.js';
import { TYPES_PAGE } from './types.js';

const CONTENTS = '/docs/README.md';
const OPEN_SECTIONS = 3;
const LOOK_UP = 'Look up';
const OUTSIDE_MAIN_MENU = ['Internals', 'Measurements'];

const sections = readFileSync(repository + CONTENTS, 'utf8').split(/^## /m).slice(1).map((section) => ({
  text: section.split('\n')[0]!.trim(),
  items: [...section.matchAll(/^- \[(.+?)\]\((.+?\.md)\)/gm)].map(([, title, path]) => ({
    text: title!.replaceAll('`', ''),
    link: posix.join('/docs', path!),
  })),
}));

const listed = [CONTENTS, ...sections.flatMap((section) => section.items.map((item) => item.link))];
const unlisted = readdirSync(`${repository}/docs`, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.md') && !file.startsWith('site/') && !listed.includes(`/docs/${file}`));
if (unlisted.length > 0) {
  throw new Error(`Add these pages to docs/README.md, each as "- [Title](path.md)": ${unlisted.join(', ')}`);
}

const lookUp = sections.find((section) => section.text === LOOK_UP);
if (!lookUp) {
  throw new Error(`docs/README.md needs the section ${LOOK_UP}.`);
}
lookUp.items.unshift({ text: 'Public types', link: `/${TYPES_PAGE}` });

const internals = sections.filter((section) => OUTSIDE_MAIN_MENU.includes(section.text));
const internalPages = internals.flatMap((section) => section.items.map((item) => item.link));
if (internals.length !== OUTSIDE_MAIN_MENU.length) {
  throw new Error(`docs/README.md needs the sections ${OUTSIDE_MAIN_MENU.join(' and ')}.`);
}

export const sidebar: DefaultTheme.Sidebar = {
  ...Object.fromEntries(internalPages.map((page) => [page, internals])),
  '/': sections.filter((section) => !internals.includes(section))
    .map((section, index) => ({ ...section, collapsed: index >= OPEN_SECTIONS })),
};

export const nav: DefaultTheme.NavItem[] = [
  { text: 'Getting started', link: '/docs/getting-started.md' },
  { text: 'Manual', link: CONTENTS },
  // A target keeps the router of VitePress from looking for a page of its own.
  { text: 'Javadoc', link: '/api/index.html', target: '_self' },
  { text: 'Internals', link: internalPages[0]! },
];
