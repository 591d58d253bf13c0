/**
 * Shows the details of a member, the history, the votes, the entities, the topics and the table of members.
 */

import { COMMANDS_ALLOWED, moveSingleton } from "./commands.js";

const COLOUR_OF_ENTRY = {
	"joined": "JOINING", "weakly-up": "WEAKLY_UP", "up": "UP", "leaving": "LEAVING", "exiting": "EXITING", "downed": "DOWN",
	"removed": "REMOVED", "unreachable": "DOWN", "reachable": "UP", "foreign-cluster": "DOWN", "rejected": "DOWN",
	"ended": "LEAVING", "primary-gained": "UP", "primary-lost": "DOWN",
};
const ABSENCE = { "refuses": "refuses connections", "silent": "does not answer", "votes-elsewhere": "answers, but is not a member of this group" };
/** The words of EvidenceText. */
const EVIDENCE = { CRASHED: "its port refuses connections", UNREACHABLE: "it does not answer", LINK: "only some members can reach it" };
/** A subscriber in a healthy cluster is up to about one second behind. */
const FAR_BEHIND_MILLIS = 5_000;
/** Each member with a range of entity ids holds a lock whose name has the type, the size and the member. */
const RANGE_LOCK = /^clusterboot\.range\/(.+)\/(\d+)\/[^/]+$/;
export const TIME_FORMAT = new Intl.DateTimeFormat([], { month: "short", day: "numeric", hour: "2-digit", minute: "2-digit",
	second: "2-digit", hourCycle: "h23" });

/** Shows one child for each item. Unchanged children stay, and keep the focus and the selection. */
export function drawItems(parent, items, create, keyOf = JSON.stringify) {
	const wanted = new Map(items.map((item) => [keyOf(item), item]));
	[...parent.children].filter((child) => !wanted.has(child.key)).forEach((child) => child.remove());
	const kept = new Map([...parent.children].map((child) => [child.key, child]));
	let next = parent.firstElementChild;
	for (const [key, item] of wanted) {
		if (next?.key === key) {
			next = next.nextElementSibling;
		}
		else {
			parent.insertBefore(kept.get(key) ?? labelCells(Object.assign(create(item), { key }), parent), next);
		}
	}
}

/** A narrow screen shows the name of its column before each cell, in place of the head of the table. */
function labelCells(child, parent) {
	const columns = parent.parentElement.tHead?.rows[0].cells ?? [];
	[...child.cells ?? []].forEach((cell, index) => {
		if (columns[index] && cell.colSpan === 1 && !columns[index].hasAttribute("data-obvious")) {
			cell.dataset.label = columns[index].textContent;
		}
	});
	return child;
}

/** Leaves an unchanged text alone, so that screen readers do not repeat it. */
export function setText(id, text) {
	const target = document.getElementById(id);
	if (target.textContent !== text) {
		target.textContent = text;
	}
}

/** Creates the button of a command, which keeps the focus when it is drawn again. */
export function button(label, subject, onclick) {
	const created = Object.assign(element("button", "", label), { ariaLabel: `${label} ${subject}`, onclick });
	created.dataset.focus = created.ariaLabel;
	return created;
}

/** Describes each seed node that is not in this group. The members no longer include it once it is removed. */
export function absentVoters({ voters, expiredVoters = [] }) {
	const describe = ({ address, state }) => `The seed node ${address} ${ABSENCE[state] ?? state}`;
	return [...voters.filter(({ state }) => state !== "votes-here").map(describe),
		...expiredVoters.map((voter) => `${describe(voter)}, and its vote has expired`)];
}

/** Shows the votes that make a group primary, and the members whose settings differ. */
export function drawVotes(list, { clusterId, voters, expiredVoters = [], witness, settings }) {
	const describe = ({ quorumMode, observers, seedNodes }) =>
		`quorum mode ${quorumMode}, ${observers} observers, seed nodes: ${seedNodes.join(", ") || "none"}`;
	const rows = [
		["Cluster id", clusterId],
		...voters.map(({ address, state, expiresAt }) =>
			[address, (ABSENCE[state] ?? state.replace("-", " ")) + (expiresAt ? `, expires ${TIME_FORMAT.format(new Date(expiresAt))}` : "")]),
		...expiredVoters.map(({ address, state }) => [address, `${ABSENCE[state] ?? state}, expired`]),
		["Witness", witness?.replace("-", " ")],
		["In force", settings.inForce && describe(settings.inForce)],
		...Object.entries(settings.wanted).map(([address, wanted]) => [address, `differs: ${describe(wanted)}`])];
	drawItems(list, rows.filter(([, text]) => text), (row) => element("div", "", ...entry(...row)));
}

export function drawDetails(title, list, member, selfAddress) {
	const key = JSON.stringify(member ?? selfAddress);
	if (list.key === key) {
		return;
	}
	list.key = key;
	title.textContent = !member ? "This node" : member.self ? "This member" : "Member";
	if (!member) {
		list.replaceChildren(...entry("Address", code(selfAddress)), ...entry("Status", "not a member of a cluster"));
		return;
	}
	list.replaceChildren(
		...entry("Address", code(member.address)),
		...entry("Application", member.application),
		...entry("Version", member.appVersion || "–"),
		...entry("Status", status(member)),
		...entry("Reachable", reachability(member)),
		...entry("Position", position(member)),
		...entry("Roles", ...roles(member)),
		...entry("Incarnation", code(member.incarnation)),
		...Object.entries(member.metadata).filter(([key]) => !key.startsWith("clusterboot."))
			.flatMap(([key, value]) => entry(key, (key === "http-port" && /^\d+$/.test(value)) ? pageLink(member, value) : value)));
}

export function drawMembers(body, members, selected) {
	drawItems(body, members, (member) => {
		const select = Object.assign(element("button", "code plain", member.address), { value: member.id });
		select.dataset.focus = member.id;
		const cells = [[member.application], [member.appVersion || "–"], [status(member)], [reachability(member)], [position(member)], roles(member)];
		return row(select, ...cells.map((content) => element("td", "", ...content)));
	});
	members.forEach((member, index) => body.children[index].toggleAttribute("data-selected", member.id === selected));
}

/** Shows which member runs each singleton and holds each lock. */
export function drawOwners(body, hint, { singletons, locks, keysWait }) {
	const rows = [...(singletons ?? []).map((owned) => [owned, "singleton"]), ...(locks ?? []).map(describeLock)];
	drawItems(body, rows, ([owned, kind]) => {
		const move = button("Move", owned.name, () => moveSingleton(owned.name));
		return row(owned.name, element("td", "", kind), element("td", "", code(owned.owner)),
			element("td", "", TIME_FORMAT.format(new Date(owned.since))), element("td", "number", code(String(owned.token))),
			COMMANDS_ALLOWED ? element("td", "", (kind === "singleton") ? move : "") : "");
	}, ([owned]) => owned.token);
	hint.textContent = keysWait ? "Singletons and locks wait for the missing seed nodes."
		: singletons ? "No member runs a singleton or holds a lock." : "Unknown while there is no leader.";
	hint.hidden = rows.length > 0;
}

function describeLock(lock) {
	const [, type, size] = RANGE_LOCK.exec(lock.name) ?? [];
	return type ? [{ ...lock, name: `${type}, ${size} ids` }, "range"] : [lock, "lock"];
}

export const isFarBehind = ({ behindMillis }) => behindMillis >= FAR_BEHIND_MILLIS;

/** Shows the totals of each topic, and nothing if this member has opened none. */
export function drawTopics(card, body, topics) {
	card.hidden = topics.length === 0;
	drawItems(body, topics.map((topic) => ({ ...topic, behindMillis: topic.behindMillis - topic.behindMillis % 1_000 })),
		(topic) => row(topic.name, number(topic.published), number(topic.received), number(topic.gaps), number(topic.skipped),
			number(topic.failed), number(topic.retainedBytes), number(topic.laggingMembers, topic.laggingMembers > 0),
			number(topic.behindMillis / 1_000, isFarBehind(topic), " s")));
}

/** Shows each type of entities at each of its hosts, and nothing if the cluster has none. */
export function drawEntities(card, body, hosts) {
	const figures = ["shards", "instances", "queued", "rejections", "activations", "discards", "shardsLost"];
	const cells = (host) => host.noAnswer
		? [Object.assign(element("td", "bad", `does not answer: ${host.noAnswer}`), { colSpan: figures.length })]
		: figures.map((figure) => number(host[figure]));
	card.hidden = hosts.length === 0;
	drawItems(body, hosts, (host) => row(host.type, element("td", "", code(host.member)), ...cells(host)));
}

/** Shows the listed ids of each host, and some of those that keep failing. */
export function drawAlwaysOn(region, hosts) {
	const listing = hosts.filter((host) => host.failingIds);
	const describe = ({ id, failures, cause }) => element("div", "", code(id), ` has failed ${failures} times in a row: ${cause}`);
	region.hidden = listing.length === 0;
	drawItems(region.querySelector("tbody"), listing, (host) => row(host.type, element("td", "", code(host.member)),
		number(host.listed), number(host.failing, host.failing > 0), element("td", "detail", ...host.failingIds.map(describe))),
	({ type, member, listed, failing, failingIds }) => JSON.stringify([type, member, listed, failing, failingIds]));
}

function number(value, isBad, unit = "") {
	return element("td", isBad ? "number bad" : "number", value.toLocaleString("en") + unit);
}

export function row(header, ...cells) {
	return element("tr", "", Object.assign(element("th", "", header), { scope: "row" }), ...cells);
}

/** Lists the newest entry of the history first. Screen readers announce only that one. */
export class EventList {

	#list;
	#hint;
	#filter;
	#announcement;
	#entries = [];

	constructor(list, hint, filter, announcement) {
		this.#list = list;
		this.#hint = hint;
		this.#filter = filter;
		this.#announcement = announcement;
		filter.addEventListener("input", () => this.draw(this.#entries));
	}

	draw(entries) {
		const isNew = this.#entries.length > 0 && entries.at(-1)?.time !== this.#entries.at(-1).time;
		if (isNew) {
			this.#announcement.textContent = entries.at(-1)?.message ?? "";
		}
		this.#entries = entries;
		const wanted = this.#filter.value.trim().toLowerCase();
		const shown = entries.filter(({ type, message }) => `${type} ${message}`.toLowerCase().includes(wanted)).reverse();
		drawItems(this.#list, shown, (entry) => eventLine(entry, isNew));
		this.#hint.hidden = shown.length > 0;
	}

}

function eventLine(entry, isNew) {
	const time = element("time", "", TIME_FORMAT.format(new Date(entry.time)));
	time.dateTime = entry.time;
	const line = element("li", "", time, element("span", "dot"), element("span", "text", entry.message));
	line.dataset.status = COLOUR_OF_ENTRY[entry.type] ?? "";
	line.toggleAttribute("data-new", isNew);
	return line;
}

function reachability(member) {
	if (member.reachable) {
		return member.suspectedBy.length ? `yes, but not from ${member.suspectedBy.join(", ")}` : "yes";
	}
	const observers = member.observedBy.length && `reported by ${member.observedBy.join(", ")}`;
	return element("span", "bad", ["no", EVIDENCE[member.evidence] ?? member.evidence, observers].filter(Boolean).join(", "));
}

function position(member) {
	return [member.self && "this member", member.leader && "leader", member.oldest && "oldest"].filter(Boolean).join(", ") || "–";
}

function roles(member) {
	return member.roles.length
		? member.roles.map((role) => element("span", "role", member.leaderOf.includes(role) ? `${role} (leader)` : role))
		: ["–"];
}

export const isStandby = (member) => member?.metadata?.["clusterboot.standby"] === "true";

function status(member) {
	const created = element("span", "pill",
		member.reachable ? member.status.replace("_", " ") + (isStandby(member) ? ", standby" : "") : `unreachable (${member.status.replace("_", " ")})`);
	created.dataset.status = member.reachable ? member.status : "DOWN";
	return created;
}

function pageLink(member, port) {
	const link = element("a", "", port);
	link.href = `http://${member.address.replace(/:\d+$/, "")}:${port}/`;
	return link;
}

function entry(name, ...content) {
	return [element("dt", "", name), element("dd", "", ...content)];
}

export function code(text) {
	return element("span", "code", text);
}

export function element(name, className, ...content) {
	const created = document.createElement(name);
	created.className = className;
	created.append(...content);
	return created;
}
