/**
 * Shows the nodes, the job and the workers, and connects the buttons of the cards.
 */

import { call, isDemo, nodes, rotation, serving } from "./nodes.js";

const POLL_MILLIS = 500;
const JOB = "member-report";

const element = (id) => document.getElementById(id);
const time = (instant) => new Date(instant).toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit", second: "2-digit", fractionalSecondDigits: 3 });

/** Names a member by its web port, if this page knows it. */
function nameOf(address) {
	const node = nodes.find((one) => one.address === address);
	return isDemo && node ? `Node ${new URL(node.url).port}` : address;
}

function show(id, lines) {
	element(id).replaceChildren(...lines.map(({ text, failed }) => {
		const line = document.createElement("li");
		line.classList.toggle("bad", Boolean(failed));
		line.textContent = text;
		return line;
	}));
}

/** Calls a node, and returns a line with its answer or its failure. */
async function ask(node, method, path, describe = (text) => text) {
	const name = isDemo ? `Node ${new URL(node.url).port}` : "The node";
	try {
		const response = await call(node, path, { method });
		const understood = response.ok || response.status === 429;
		return { text: `${name} ${understood ? describe(await response.text()) : `failed with status ${response.status}. Try again`}`, failed: !response.ok };
	}
	catch {
		return { text: `${name} does not answer`, failed: true };
	}
}

function onPress(button, result, requests) {
	button.addEventListener("click", async (event) => {
		event.preventDefault();
		if (button.form && !button.form.reportValidity()) {
			return;
		}
		// Only the answers to the last click of a card are shown.
		const answers = element(result).answers = Promise.all(requests());
		show(result, [{ text: "Waiting for the answer…" }]);
		const lines = await answers;
		if (element(result).answers === answers) {
			show(result, lines);
		}
	});
}

function connectCards() {
	const all = () => isDemo ? serving() : [nodes[0], nodes[0], nodes[0]];
	const next = rotation();
	onPress(element("lock"), "lock-result", () => all().map((node) => ask(node, "POST", "/tour/lock")));
	onPress(element("read"), "cache-result", () => all().map((node) => ask(node, "GET", "/tour/cache", (json) => `loaded it at ${time(JSON.parse(json))}`)));
	onPress(element("evict"), "cache-result", () => [ask(next(), "DELETE", "/tour/cache")]);
	onPress(element("limit"), "limit-result", () => all().map((node) => ask(node, "POST", "/tour/limit")));
	onPress(element("counter-form").querySelector("button"), "counter-result", () => {
		const name = element("counter").value;
		return [ask(next(), "POST", `/tour/counter?${new URLSearchParams({ name })}`, (text) => `asked “${name}”: ${text.replace(/\S+$/, nameOf)}`)];
	});
	element("run").addEventListener("click", async () => {
		const body = JSON.stringify({ operation: "run", singleton: JOB });
		const accepted = await call(serving()[0], "/actuator/cluster", { method: "POST", headers: { "Content-Type": "application/json" }, body })
			.then((response) => response.ok, () => false);
		element("run-result").textContent = accepted ? "" : "The job has no owner at the moment. Try again.";
	});
}

function addNode(node) {
	node.row = document.createElement("li");
	node.row.className = "fact";
	node.row.append(document.createElement("span"), document.createElement("button"));
	node.row.lastChild.hidden = !isDemo;
	node.row.lastChild.addEventListener("click", async () => {
		const [via, operation] = [serving()[0], node.cluster ? "stop" : "start"];
		node.change = node.cluster ? "stopping" : "starting";
		showNodes();
		const accepted = await call(via, `/demo/${new URL(node.url).port}/${operation}`, { method: "POST" }).then((response) => response.ok, () => false);
		element("nodes-result").textContent = accepted ? "" : `The demo did not accept the ${operation}.`;
		node.change = accepted ? node.change : null;
	});
	element("replicas").append(node.row);
}

function showNodes() {
	const steady = nodes.filter((node) => node.cluster && !node.change);
	for (const node of nodes) {
		const [label, button] = node.row.children;
		const name = isDemo ? `Node ${new URL(node.url).port}` : node.address ?? "This node";
		const status = node.cluster ? node.cluster.self.status?.toLowerCase() ?? "joining" : "stopped";
		const leads = node.cluster && node.cluster.leader === node.address;
		label.textContent = `${name}: ${node.change ?? status}${leads ? ", leader" : ""}`;
		node.row.dataset.state = node.change ? "open" : { up: "agreed", stopped: "lost" }[status] ?? "open";
		button.textContent = node.cluster ? "Stop" : "Start";
		button.ariaLabel = `${button.textContent} ${name}`;
		button.disabled = Boolean(node.change) || (node.cluster ? steady.length < 2 : steady.length === 0);
	}
	if (!isDemo) {
		showOtherMembers(nodes[0]);
	}
	for (const link of document.querySelectorAll("a[data-path]")) {
		link.href = serving()[0].url + link.dataset.path;
	}
}

/** Lists the members that this page cannot call, as its own node sees them. */
function showOtherMembers({ row, cluster }) {
	const others = (cluster?.members ?? []).filter(({ address }) => address !== cluster.self.address);
	element("replicas").replaceChildren(row, ...others.map(({ address, status, reachable }) => {
		const other = row.cloneNode(true);
		other.firstChild.textContent = `${address}: ${reachable ? status.toLowerCase() : "unreachable"}${cluster.leader === address ? ", leader" : ""}`;
		other.dataset.state = !reachable ? "lost" : status === "UP" ? "agreed" : "open";
		return other;
	}));
}

const read = (node, path) => call(node, path).then((response) => response.ok ? response.json() : null).catch(() => null);

async function watchNode(node) {
	node.cluster = await read(node, "/actuator/cluster");
	node.address = node.cluster?.self.address ?? node.address;
	if (node.change === (node.cluster ? "starting" : "stopping")) {
		node.change = null;
	}
	showNodes();
	setTimeout(watchNode, POLL_MILLIS, node);
}

async function watchJob() {
	const job = await read(serving()[0], `/actuator/cluster/jobs/${JOB}`);
	if (job) {
		const runs = (job.runs ?? []).slice(0, 4)
			.map((run) => ({ text: `${time(run.due).slice(0, 8)} ${nameOf(run.member)}: ${run.outcome}${run.manual ? ", on request" : ""}` }));
		show("runs", runs.length > 0 ? runs : [{ text: "No run yet" }]);
	}
	setTimeout(watchJob, POLL_MILLIS);
}

async function watchWorkers() {
	const lines = await Promise.all(nodes.filter((node) => node.cluster).map(async (node) => {
		const workers = Object.entries(await read(node, "/tour/workers") ?? {}).map(([id, rounds]) => `#${id} (${rounds})`);
		return { text: `${nameOf(node.address)}: ${workers.join(", ") || "no worker"}` };
	}));
	if (!isDemo && nodes[0].cluster?.members.length > 1) {
		lines.push({ text: "The page of each other node shows its workers." });
	}
	show("workers", lines);
	setTimeout(watchWorkers, POLL_MILLIS);
}

const hasTour = isDemo || (await fetch("tour/cache")).ok;
document.querySelectorAll("[data-tour]").forEach((card) => card.hidden = !hasTour);
element("tour-help").hidden = hasTour;
element("demo-help").hidden = element("run").hidden = !isDemo;
nodes.forEach(addNode);
showNodes();
connectCards();
await Promise.all(nodes.map(watchNode));
watchJob();
if (hasTour) {
	watchWorkers();
}
