/**
 * The nodes that this page calls. In the demo, it balances between them like a load balancer. Elsewhere it has only its own address.
 */

const TIMEOUT_MILLIS = 15_000;

const origins = await fetch("demo").then((response) => response.ok ? response.json() : []);

// The nodes of the demo accept a page only under the name localhost.
if (location.hostname === "127.0.0.1" && origins.includes(`http://localhost:${location.port}`)) {
	location.hostname = "localhost";
}

export const isDemo = origins.includes(location.origin);

/** Each node has its last answer of /actuator/cluster while it runs, and is "stopping" or "starting" after a click. */
export const nodes = (isDemo ? origins : [new URL(".", location).href.slice(0, -1)]).map((url) => ({ url, cluster: null, change: null }));

/** Returns the nodes that serve requests, or all if none is known to. */
export function serving() {
	const up = nodes.filter((node) => node.cluster?.self.status === "UP" && !node.change);
	return up.length > 0 ? up : nodes;
}

/** Returns a function that returns the serving nodes in turn. */
export function rotation() {
	let turn = 0;
	return () => serving()[turn++ % serving().length];
}

export function call(node, path, options = {}) {
	return fetch(node.url + path, { signal: AbortSignal.timeout(TIMEOUT_MILLIS), ...options });
}
