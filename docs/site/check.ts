// Tries the built site in Chromium, as a reader with a laptop or a phone does.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { after, afterEach, test } from 'node:test';
import { slug } from 'github-slugger';
import { chromium, type Locator } from 'playwright-core';
import { address, server } from './serve.js';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 375, height: 667 };
/** VitePress searches this long after the last key. */
const DEBOUNCE_MS = 200;
const PRIMARY_GROUP = /troubleshooting\.html#there-is-no-leader|guides\/why-no-leader/;

/** What a reader types or pastes, and what one of the first three results must be. */
const SEARCHES: [string, RegExp][] = [
  ['role leader', /membership\.html#.*role-leader/],
  ['Akka', /guides\/coming-from-akka/],
  ['ShedLock', /guides\/.*shedlock/],
  ['fencing token', /concepts\/|#fencing-token/],
  ['@OnOneMember', /(guides|reference)\/[^#]*(job|singleton)/],
  ['LeaderChangedEvent', /types\.html#entry-leaderchangedevent/],
  ['ClusterSettingsCustomizer', /types\.html#entry-clustersettingscustomizer/],
  ['@ClusterWide', /types\.html#entry-clusterwide$/m],
  ['Cluster', /types\.html#entry-cluster$/m],
  ['LockNotAcq', /types\.html#entry-locknotacquiredexception/],
  ['lock', /(guides|reference)\/[^#]*lock/],
  ['clusterboot.cache.max-staleness', /properties\.html#.*max-staleness/],
  ['No longer in the primary group', PRIMARY_GROUP],
  ['2026-03-14T03:12:45.118Z  WARN 4711 --- [shop] [clusterboot-events] io.clusterboot.Cluster : No longer in the primary '
    + 'group: 1 of 3 seed nodes is in this group. This member continues to serve, without a leader. 10.0.0.6:7946 refuses '
    + 'connections, 10.0.0.7:7946 does not answer.', PRIMARY_GROUP],
];

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? execSync('command -v chromium', { encoding: 'utf8' }).trim(),
  args: ['--disable-gpu', '--disable-quic'],
  timeout: 600_000,
});
const page = await browser.newPage({ baseURL: address, viewport: LAPTOP, reducedMotion: 'reduce' });
page.setDefaultTimeout(300_000);
await page.clock.install();

const problems: string[] = [];
page.on('pageerror', (error) => problems.push(`${page.url()}: ${error.message}`));
page.on('console', (message) => message.type() === 'error' && problems.push(`${message.location().url}: ${message.text()}`));
await page.route((url) => !url.href.startsWith(address), (route) => route.abort());

afterEach(() => assert.deepEqual(problems.splice(0), [], 'There is an error, or a failed or foreign request'));
after(async () => {
  await browser.close();
  server.close();
});

async function open(path: string): Promise<void> {
  await page.goto(path);
  await page.waitForFunction(() => '__vue_app__' in document.getElementById('app')!);
}

/** Waits until all of an element is on the screen, and nothing covers its middle. */
async function awaitInSight(element: Locator): Promise<void> {
  await page.waitForFunction((shown) => {
    const { top, bottom, left, right } = shown!.getClientRects()[0] ?? new DOMRect();
    return bottom <= innerHeight && shown!.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
  }, await element.elementHandle());
}

/** Returns the links of the first three results of the open search. */
async function firstResults(query: string): Promise<string[]> {
  await page.getByRole('searchbox').fill('');
  await page.clock.fastForward(DEBOUNCE_MS);
  await page.locator('a.result').first().waitFor({ state: 'detached' });
  await page.keyboard.insertText(query);
  await page.clock.fastForward(DEBOUNCE_MS);
  await page.waitForSelector('a.result, .no-results');
  return page.locator('a.result').evaluateAll((links) => links.slice(0, 3).map((link) => link.getAttribute('href')!));
}

async function assertFindsEach(searches: [query: string, link: string][]): Promise<void> {
  assert.notDeepEqual(searches, []);
  const missed: string[] = [];
  for (const [query, link] of searches) {
    const results = await firstResults(query);
    if (!results.some((result) => result.endsWith(link))) missed.push(`${query}: ${results.join(' ')}`);
  }
  assert.deepEqual(missed, []);
}

function reference(name: string): string {
  return readFileSync(`target/pages/docs/reference/${name}.md`, 'utf8');
}

test('the first screen says what the product is and how to start', async () => {
  for (const screen of [PHONE, LAPTOP]) {
    await page.setViewportSize(screen);
    await open('');
    await awaitInSight(page.locator('.vp-doc p', { hasText: 'peer-to-peer cluster' }));
    await awaitInSight(page.locator('.vp-doc').getByRole('link', { name: 'Getting started' }).first());
  }
  await awaitInSight(page.locator('.vp-doc code', { hasText: 'mvn' }).first());
});

test('the menu shows the current page', async () => {
  const entry = (name: string) => page.locator('.VPSidebar .is-active').getByRole('link', { name, exact: true });
  await open('docs/reference/clusterctl.html');
  await awaitInSight(entry('clusterctl'));
  await page.locator('.VPNavBar').getByRole('link', { name: 'Getting started' }).click();
  await awaitInSight(entry('Getting started'));

  await page.setViewportSize(PHONE);
  await open('docs/reference/witness.html');
  await page.getByRole('button', { name: 'Menu' }).click();
  await awaitInSight(entry('The witness'));
  await page.setViewportSize(LAPTOP);
});

test('the page of the types leads to the Javadoc', async () => {
  await open('types.html#entry-leaderchangedevent');
  await page.getByRole('link', { name: 'LeaderChangedEvent', exact: true }).click();
  await page.waitForURL('api/io/clusterboot/LeaderChangedEvent.html');
});

test('the home page opens the search', async () => {
  await open('');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('searchbox').waitFor();
});

for (const [query, expected] of SEARCHES) {
  test(`the search finds ${query}`, async () => assert.match((await firstResults(query)).join('\n'), expected));
}

test('the search finds each property', async () => {
  const rows = [...reference('properties').matchAll(/^\| (`(clusterboot\..+?)`.*?) \|/gm)];
  await assertFindsEach(rows.map(([, cell, name]) => [name!, `/properties.html#${slug(`entry ${cell}`)}`]));
});

test('the search finds the symptom for each id of a log line', async () => {
  await assertFindsEach(reference('troubleshooting').split(/^## /m).flatMap((section) =>
    [...section.matchAll(/`(\[[a-z]+\.[a-z-]+])`/g)]
      .map(([, id]): [string, string] => [id!, `/troubleshooting.html#${slug(section.split('\n')[0]!)}`])));
});

test('the link of an alert leads to its section', async () => {
  await page.goto('docs/reference/troubleshooting.md#clustersplit', { waitUntil: 'commit' });
  await page.waitForSelector('#clustersplit:target');
});

test('the top bar leads to the Javadoc, whose search finds a type', async () => {
  await open('');
  await page.getByRole('link', { name: 'Javadoc' }).first().click();
  await page.waitForURL('api/index.html');
  await page.locator('#search-input').pressSequentially('OnOneMember');
  await page.locator('.ui-menu-item', { hasText: 'OnOneMember' }).first().click();
  await page.waitForURL('api/io/clusterboot/spring/OnOneMember.html');
});

test('no page is wider than a phone', async () => {
  await page.setViewportSize(PHONE);
  await open('docs/README.html');
  const wide: string[] = [];
  const sources = readdirSync('target/pages', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'));
  for (const source of ['index.md', ...sources.filter((file) => file !== 'index.md')]) {
    // The router of the site shows a page in a fraction of the time that loading it takes.
    const previous = await page.waitForSelector('.vp-doc > div');
    await page.evaluate((href) => {
      const link = document.body.appendChild(Object.assign(document.createElement('a'), { href }));
      link.click();
      link.remove();
    }, address + source.replace(/\.md$/, '.html'));
    await previous.waitForElementState('hidden');
    await page.waitForFunction(() => [...document.images].every((image) => image.complete));
    if (await page.evaluate(() => document.documentElement.scrollWidth) > PHONE.width) wide.push(source);
  }
  assert.deepEqual(wide, []);
});
