import { resolve } from 'node:path';

// All commands run in the directory docs/site.
export const repository = resolve('../..');
export const dist = resolve('target/dist');

/** The path of the site on its host. The default is not the root, so that each check covers a base path. */
export const base = `/${process.env.SITE_BASE ?? 'cluster-boot'}/`.replace(/\/+/g, '/');
