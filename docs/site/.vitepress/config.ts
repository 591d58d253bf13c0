import { defineConfig } from 'vitepress';
import { base, dist } from '../paths.js';
import { failOnDeadLinks } from './dead-links.js';
import { entryAnchors } from './entries.js';
import { copyLinkedFiles, repositoryLinks } from './links.js';
import { gitHubMarkdown } from './markdown.js';
import { nav, sidebar } from './menu.js';
import { redirectRunbooks } from './runbooks.js';
import { search } from './search.js';
import { tables } from './tables.js';
import { writeTypesPage } from './types.js';

const PAGES = 'target/pages';

writeTypesPage(PAGES);

export default defineConfig({
  title: 'Cluster Boot',
  description: 'A peer-to-peer cluster of Spring Boot applications, with members, leaders, routers, jobs and locks',
  base,
  srcDir: PAGES,
  outDir: dist,
  cacheDir: 'target/cache',
  // The largest chunk is the index of the search, which only a search loads.
  vite: { publicDir: '../public', build: { chunkSizeWarningLimit: 4000, reportCompressedSize: false } },
  metaChunk: true,
  // Without an icon, browsers ask for one outside the base path.
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  markdown: {
    ...gitHubMarkdown,
    config: (md) => md.use(gitHubMarkdown.config).use(repositoryLinks).use(entryAnchors).use(tables),
  },
  themeConfig: { nav, sidebar, search, outline: [2, 3] },
  // failOnDeadLinks replaces this check, which knows neither anchors nor the Javadoc.
  ignoreDeadLinks: true,
  buildEnd(site) {
    copyLinkedFiles();
    redirectRunbooks();
    failOnDeadLinks(site.pages);
  },
});
