/**
 * Finds the members of the cluster, and calls them. The page learns their web ports from their metadata, and keeps
 * calling the other members when the member that served it has stopped.
 */

/** Longer than the timeout of a call to an entity, so that the page gets the reason. */
const CALL_TIMEOUT_MILLIS = 20_000;
const READ_TIMEOUT_MILLIS = 4000;
const POLL_MILLIS = 500;
const LOOPBACK = /^(localhost|127\.[\d.]+|\[::1\]):\d+$/;

/** The member that served this page. Each member has its last answer of /actuator/cluster in `cluster`. */
const home = { url: new URL(".", location).href.slice(0, -1), address: "The member of this page" };
const callable = [home];

export function call(member, path, method = "GET", timeout = CALL_TIMEOUT_MILLIS) {
	return fetch(member.url + path, { method, signal: AbortSignal.timeout(timeout) });
}

/** Returns the JSON at a path, or null if the member does not answer with it. */
export function read(member, path) {
	return call(member, path, "GET", READ_TIMEOUT_MILLIS).then((response) => response.ok ? response.json() : null).catch(() => null);
}

/** Returns the JSON at a path that only some set-ups have. Unlike `read`, this waits for a member that is slow to start. */
const probe = (path) => fetch(path).then((response) => response.ok ? response.json() : null);

/** Returns the state of the cluster, as a member that answers sees it. */
export function view() {
	return serving()[0].cluster;
}

/** Returns the members that this page can send requests to. The list is never empty, and begins with the best choice. */
export function serving() {
	const answering = callable.filter((member) => member.cluster && !member.change);
	const up = answering.filter((member) => member.cluster.self.status === "UP");
	return [up, answering, [home]].find((list) => list.length > 0);
}

/** Returns the members of the cluster, and the nodes that this page has known as members. Those that it cannot call have no `url`. */
export function known() {
	// If a member has restarted with another web port, the entry that answers replaces the old one.
	const all = [...(view()?.members ?? []).map(({ address }) => ({ address })), ...callable, ...callable.filter((member) => member.cluster)];
	return [...new Map(all.map((member) => [member.address, member])).values()]
		.sort((one, other) => one.address.localeCompare(other.address, "en", { numeric: true }));
}

/** Returns the entry of a member in the state of the cluster, unless it was removed. */
export function listed(member) {
	return view()?.members.find(({ address }) => address === member.address);
}

/** Returns all members of the cluster, or all known nodes if none of them is a member. */
export function everyMember() {
	const members = known().filter(listed);
	return members.length > 0 ? members : known();
}

/** Says why a call has failed, from the problem details in its response if it has one. */
export async function failure(member, response) {
	const problem = await response?.json().catch(() => ({}));
	const reason = problem ? problem.detail ?? `Its answer has the status ${response.status}` : "It did not answer";
	return `${member.address} failed at ${new Date().toLocaleTimeString("en-GB")}: ${reason}`;
}

function add(address, httpPort) {
	const url = `http://localhost:${httpPort}`;
	if (!callable.some((member) => member.url === url)) {
		callable.push({ address, url });
		watch(callable.at(-1));
	}
}

/** Members accept calls only from the pages of members on loopback, which rules out a page behind a proxy. */
function learnPorts({ members }) {
	const local = members.filter(({ address, metadata }) => LOOPBACK.test(address) && metadata?.["http-port"]);
	home.direct ||= hasTour && local.some(({ address, metadata }) => address === home.address && metadata["http-port"] === location.port);
	if (home.direct && location.hostname === "127.0.0.1") {
		location.hostname = "localhost";
	}
	else if (home.direct && location.hostname === "localhost") {
		local.forEach(({ address, metadata }) => add(address, metadata["http-port"]));
	}
}

async function watch(member) {
	// The first read that fails ends the round, so a frozen member is noticed after one timeout.
	const heard = await read(member, "/heard");
	const workers = heard && (hasTour ? await read(member, "/tour/workers") : {});
	const cluster = workers && await read(member, "/actuator/cluster");
	// After a click on Stop or Start, `change` lasts until the answers of the member confirm it.
	if (member.change === (cluster ? "starting" : "stopping")) {
		member.change = null;
	}
	Object.assign(member, { heard, workers, cluster });
	if (cluster) {
		member.address = cluster.self.address;
		learnPorts(cluster);
	}
	dispatchEvent(new Event("members"));
	setTimeout(watch, POLL_MILLIS, member);
}

export const hasTour = await probe("tour/workers") !== null;

/** The demo lists its members by web port, including those that it has stopped. */
const demo = await probe("demo");
export const isDemo = demo !== null && location.hostname === "localhost" && location.port in demo;

await watch(home);
if (isDemo) {
	Object.entries(demo).forEach(([httpPort, address]) => add(address, httpPort));
}
