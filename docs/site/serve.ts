import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import sirv from 'sirv';
import { base, dist } from './paths.js';

const files = sirv(dist);

/** Serves the built site below its base path, on a free port of the loopback address. */
export const server = createServer((request, response) => {
  if (request.url?.startsWith(base)) {
    request.url = request.url.slice(base.length - 1);
    files(request, response);
  } else {
    response.writeHead(404).end();
  }
}).listen(0, '127.0.0.1');
await once(server, 'listening');

export const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`;
console.log(`The site is at ${address}`);
