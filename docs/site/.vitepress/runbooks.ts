import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { base, dist, repository } from '../paths.js';

const ALERTS = 'deploy/monitoring/alerts.yaml';
const RELEASE = readFileSync(`${repository}/.ci/released`, 'utf8').match(/^readonly COMMIT=(\w+)$/m)![1];
const RELEASED_ALERTS = `${RELEASE}:${ALERTS}`;

function runbooksOf(source: string, alerts: string): { source: string; href: string }[] {
  const links = [...alerts.matchAll(/^\s*runbook: *["']?([^\s"']+)/gm)].map(([, href]) => ({ source, href: href! }));
  if (links.length === 0) {
    throw new Error(`${source} has no runbook links.`);
  }
  return links;
}

/** The links that alerts print. The alerts of the release are still in use. */
export const runbooks = [
  ...runbooksOf(ALERTS, readFileSync(`${repository}/${ALERTS}`, 'utf8')),
  ...runbooksOf(RELEASED_ALERTS, execFileSync('git', ['show', RELEASED_ALERTS], { encoding: 'utf8' })),
];

/** Makes the address of the site, followed by what an alert prints, lead to the page. */
export function redirectRunbooks(): void {
  for (const file of new Set(runbooks.map(({ href }) => href.replace(/#.*/, '')))) {
    const page = base + file.replace(/\.md$/, '.html');
    mkdirSync(`${dist}/${file}`, { recursive: true });
    writeFileSync(`${dist}/${file}/index.html`, `<!DOCTYPE html><link rel="icon" href="data:,">
<script>location.replace('${page}' + location.hash)</script><a href="${page}">${file}</a>`);
  }
}
