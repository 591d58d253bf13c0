/**
 * Shows the members, their events, the job and the workers, and connects the buttons of the cards.
 */

import { call, everyMember, failure, hasTour, isDemo, known, listed, read, serving, view } from "./members.js";
import "./quotes.js";

const JOB_POLL_MILLIS = 1000;

const element = (id) => document.getElementById(id);
const time = (instant) => new Date(instant).toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit", second: "2-digit", fractionalSecondDigits: 3 });
const seconds = (instant) => time(instant).slice(0, 8);
const unasked = (member) => ({ text: `${member.address} was not asked, because this page cannot call it`, failed: true });

function create(tag, text) {
	return Object.assign(document.createElement(tag), { textContent: text });
}

/** Replaces the children of an element only if they differ, so that a selection of text survives. */
function update(parent, children) {
	if (children.length !== parent.children.length || children.some((child, index) => !child.isEqualNode(parent.children[index]))) {
		parent.replaceChildren(...children);
	}
}

function show(id, lines) {
	update(element(id), lines.map(({ text, failed }) => Object.assign(create("li", text), { className: failed ? "bad" : "" })));
}

/** Calls a member, and returns a line with its answer or its failure. */
async function ask(member, method, path, describe) {
	if (!member.url) {
		return unasked(member);
	}
	try {
		const response = await call(member, path, method);
		const understood = response.ok || response.status === 429;
		return { text: understood ? `${member.address} ${describe(await response.text())}` : await failure(member, response), failed: !response.ok };
	}
	catch {
		return { text: await failure(member), failed: true };
	}
}

/** Sends a request to some members at once, and shows each answer as it arrives. */
function askAll(result, members, method, path, describe = (text) => text) {
	const lines = members.map((member) => ({ text: `Waiting for ${member.address}…` }));
	// Only the answers to the last click of a card are shown.
	element(result).lines = lines;
	show(result, lines);
	members.forEach(async (member, index) => {
		lines[index] = await ask(member, method, path, describe);
		show(result, element(result).lines);
	});
}

function connectCards() {
	let turn = 0;
	const next = () => [serving()[turn++ % serving().length]];
	element("lock").onclick = () => askAll("lock-result", everyMember(), "POST", "/tour/lock");
	element("read").onclick = () => askAll("cache-result", everyMember(), "GET", "/tour/cache", (json) => `loaded the value at ${time(JSON.parse(json))}`);
	element("evict").onclick = () => askAll("cache-result", next(), "DELETE", "/tour/cache");
	element("limit").onclick = () => askAll("limit-result", everyMember(), "POST", "/tour/limit");
	element("gather").onclick = () => askAll("gather-result", next(), "GET", "/traffic", describeTraffic);
	element("counter-form").onsubmit = (event) => {
		event.preventDefault();
		const name = element("counter").value;
		askAll("counter-result", next(), "POST", `/tour/counter?${new URLSearchParams({ name })}`, (text) => `asked “${name}”: ${text}`);
	};
}

function describeTraffic(json) {
	const lines = JSON.parse(json).map(({ from, to, messages }) => `${from} → ${to}: ${messages.toLocaleString("en")}`).sort();
	return lines.length > 0 ? ["gathered these counts:", ...lines].join("\n") : "gathered no counts";
}

/** Returns the status in words. A member that answers this page knows its own status best. */
function statusOf(member) {
	const entry = listed(member);
	const words = (status) => status?.toLowerCase().replace("_", " ");
	if (member.change) {
		return member.change;
	}
	if (entry?.reachable === false) {
		return "unreachable";
	}
	if (member.cluster) {
		return words(member.cluster.self.status) ?? "not a member";
	}
	if (!entry && view()?.self.status) {
		return "removed";
	}
	return member.cluster === null ? "does not answer" : words(entry?.status) ?? "does not answer";
}

async function stopOrStart(member) {
	const [via, operation] = [serving()[0], member.cluster ? "stop" : "start"];
	member.change = member.cluster ? "stopping" : "starting";
	showMembers();
	const accepted = await call(via, `/demo/${new URL(member.url).port}/${operation}`, "POST").then((response) => response.ok, () => false);
	element("members-result").textContent = accepted ? "" : `The demo did not accept the request to ${operation} ${member.address}.`;
	member.change = accepted ? member.change : null;
}

/** Returns the tile of a member. A tile is reused, so that its button keeps the focus. */
function tileOf(member) {
	const tile = [...element("replicas").children].find(({ dataset }) => dataset.address === member.address)
		?? element("tile").content.firstElementChild.cloneNode(true);
	tile.dataset.address = member.address;

	const status = statusOf(member);
	const label = tile.querySelector(".fact");
	label.textContent = `${member.address}: ${status}${status === "up" && view()?.leader === member.address ? ", leader" : ""}`;
	label.dataset.state = { "up": "agreed", "unreachable": "lost", "removed": "lost", "does not answer": "lost", "not a member": "lost" }[status] ?? "open";

	const button = tile.querySelector("button");
	const running = known().filter(({ cluster, change }) => cluster && !change).length;
	button.hidden = !isDemo;
	button.textContent = member.cluster ? "Stop" : "Start";
	button.ariaLabel = `${button.textContent} ${member.address}`;
	button.disabled = Boolean(member.change) || running < (member.cluster ? 2 : 1);
	button.onclick = () => stopOrStart(member);

	tile.querySelector(".links").hidden = !member.cluster;
	tile.querySelector("a").textContent = member.url ? `Page at ${new URL(member.url).host}` : "";
	tile.querySelectorAll("a").forEach((link) => link.href = (member.url ?? "") + link.dataset.path);
	tile.querySelector(".why").textContent = status === "not a member" ? member.cluster.blockedBy.join(" ") : "";
	update(tile.querySelector("tbody"), (member.heard ?? []).map(({ time, event, subject }) => {
		const row = document.createElement("tr");
		row.append(create("td", seconds(time)), create("td", event), create("td", subject));
		return row;
	}));
	return tile;
}

function showMembers() {
	const [list, tiles] = [element("replicas"), known().map(tileOf)];
	if (tiles.length !== list.children.length || tiles.some((tile, index) => tile !== list.children[index])) {
		list.replaceChildren(...tiles);
	}
	element("dashboard").href = `${serving()[0].url}/actuator/cluster/dashboard`;
	element("no-leader").hidden = !view() || Boolean(view().leader);
	element("no-answer").hidden = Boolean(view());
	show("workers", everyMember().map((member) => {
		const workers = Object.entries(member.workers ?? {}).map(([id, rounds]) => `#${id} (${rounds})`).join(", ");
		return member.url ? { text: `${member.address}: ${member.workers ? workers || "no worker" : "no answer"}` } : unasked(member);
	}));
}

async function watchJob() {
	const job = await read(serving()[0], "/actuator/cluster/jobs/member-report");
	if (job) {
		const runs = (job.runs ?? []).slice(0, 4).map((run) => ({ text: `${seconds(run.due)} on ${run.member}: ${run.outcome}` }));
		show("runs", runs.length > 0 ? runs : [{ text: "No run yet" }]);
	}
	setTimeout(watchJob, JOB_POLL_MILLIS);
}

document.querySelectorAll("[data-tour]").forEach((card) => card.hidden = !hasTour);
element("tour-help").hidden = hasTour;
element("demo-help").hidden = !isDemo;
element("process-help").hidden = isDemo || !hasTour;
addEventListener("members", showMembers);
showMembers();
connectCards();
// The cards appear last, because a form without its handler reloads the page.
document.querySelector("main").hidden = false;
watchJob();
