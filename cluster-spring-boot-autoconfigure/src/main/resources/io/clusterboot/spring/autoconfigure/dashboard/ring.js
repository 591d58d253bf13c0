/**
 * Draws the members as discs on a ring, and lines between them. The disc of a member is kept as long as the member
 * exists, so that changes are animated.
 */

import { formatRate } from "./traffic.js";

const SVG = "http://www.w3.org/2000/svg";
const RADIUS = 250;
const LINE_HEIGHT = 24;
const FADE_MILLIS = 2_500;

// In a larger cluster there is no room for these parts.
const MAX_MEMBERS_WITH_LABELS = 28;
const MAX_MEMBERS_WITH_LINKS = 12;
const MAX_MEMBERS_WITH_RATES = 6;

const SHORT_STATUS = { JOINING: "JOIN", WEAKLY_UP: "WEAK", UP: "UP", LEAVING: "LEAVE", EXITING: "EXIT", DOWN: "DOWN" };
const ARROW_KEYS = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export class Ring {

	#nodes = new Map();
	#group;
	#links;
	#rates;
	#onSelect;

	constructor(group, links, rates, onSelect) {
		this.#group = group;
		this.#links = links;
		this.#rates = rates;
		this.#onSelect = onSelect;
	}

	draw(members, selected) {
		const places = placesOnRing(members.length);
		const ids = new Set(members.map((member) => member.id));
		this.#group.toggleAttribute("data-crowded", members.length > MAX_MEMBERS_WITH_LABELS);
		for (const [id, node] of this.#nodes) {
			if (!ids.has(id)) {
				this.#nodes.delete(id);
				this.#group.append(node.group);
				fadeOut(node.group);
			}
		}
		members.forEach((member, index) => {
			const node = this.#nodes.get(member.id) ?? this.#create(member.id);
			const key = JSON.stringify([member, index, members.length, member.id === selected]);
			if (node.key !== key) {
				node.key = key;
				update(node, member, places[index], members.length, selected);
			}
			// The order of the elements is the tab order. An element that moves loses the focus, so move only those
			// that are out of order.
			if (this.#group.children[index] !== node.group) {
				this.#group.insertBefore(node.group, this.#group.children[index] ?? null);
			}
		});
		this.#drawLinks(members, places);
	}

	#create(id) {
		const group = element("g", { class: "node", role: "listitem", "data-id": id });
		const node = { group, title: group.appendChild(element("title")) };
		for (const [part, name] of [["halo", "circle"], ["disc", "circle"], ["status", "text"], ["crown", "path"],
				["address", "text"], ["roles", "text"], ["warning", "text"]]) {
			node[part] = group.appendChild(element(name, { class: part }));
		}
		group.addEventListener("click", () => this.#onSelect(id, true));
		group.addEventListener("focus", () => this.#onSelect(id, false));
		group.addEventListener("pointerenter", () => this.#onSelect(id, false));
		group.addEventListener("keydown", (event) => this.#onKey(event, group));
		this.#nodes.set(id, node);
		return node;
	}

	#onKey(event, group) {
		const step = ARROW_KEYS[event.key];
		if (step) {
			const groups = [...this.#group.querySelectorAll(".node:not([data-gone])")];
			groups[(groups.indexOf(group) + step + groups.length) % groups.length].focus();
			event.preventDefault();
		}
		else if (event.key === "Enter" || event.key === " ") {
			this.#onSelect(group.dataset.id, true);
			event.preventDefault();
		}
	}

	#drawLinks(members, places) {
		const key = members.map((member) => member.id + member.reachable + member.suspectedBy).join();
		if (this.#links.dataset.key === key) {
			return;
		}
		this.#links.dataset.key = key;
		this.#links.replaceChildren();
		this.#rates.replaceChildren();
		if (members.length > MAX_MEMBERS_WITH_LINKS) {
			return;
		}
		members.forEach((from, i) => members.forEach((to, j) => {
			if (i < j) {
				const line = element("line", { class: "link", x1: places[i].x, y1: places[i].y, x2: places[j].x, y2: places[j].y,
					"data-from": from.address, "data-to": to.address });
				const suspected = from.suspectedBy.includes(to.address) || to.suspectedBy.includes(from.address);
				line.toggleAttribute("data-broken", suspected || !from.reachable || !to.reachable);
				this.#links.prepend(line);
			}
			if (i !== j && members.length <= MAX_MEMBERS_WITH_RATES) {
				this.#rates.append(rateLabel(from, to, places[i], places[j]));
			}
		}));
	}

	/** Draws a line the broader the more messages two members send each other, and the rate of each at its end. */
	drawTraffic(traffic) {
		const rates = new Map(traffic.map(({ from, to, messagesPerSecond }) => [`${from} ${to}`, messagesPerSecond]));
		const rate = (from, to) => rates.get(`${from} ${to}`) ?? 0;
		for (const line of this.#links.querySelectorAll(".link")) {
			const { from, to } = line.dataset;
			const total = rate(from, to) + rate(to, from);
			line.toggleAttribute("data-busy", total > 0);
			line.style.strokeWidth = (total > 0) ? `${Math.min(14, 2 + 1.6 * Math.log2(1 + total))}px` : "";
		}
		for (const label of this.#rates.children) {
			const sent = rate(label.dataset.from, label.dataset.to);
			label.textContent = (sent > 0) ? `${formatRate(sent)}/s` : "";
		}
	}

}

function placesOnRing(count) {
	return Array.from({ length: count }, (_, index) => {
		const angle = -Math.PI / 2 + 2 * Math.PI * index / count;
		const cos = Math.cos(angle);
		const sin = Math.sin(angle);
		return { cos, sin, x: Math.round(RADIUS * cos), y: Math.round(RADIUS * sin) };
	});
}

function update(node, member, place, count, selected) {
	const radius = Math.max((member.reachable && member.status === "UP") ? 1.5 : 7, Math.min(42, RADIUS * Math.sin(Math.PI / Math.max(count, 2)) * 0.7));
	const { group } = node;
	const description = describe(member);
	group.style.transform = `translate(${place.x}px, ${place.y}px)`;
	group.dataset.status = member.status;
	group.toggleAttribute("data-self", member.self);
	group.toggleAttribute("data-leader", member.leader);
	group.toggleAttribute("data-unreachable", !member.reachable);
	group.toggleAttribute("data-selected", member.id === selected);
	group.setAttribute("tabindex", (member.id === selected) ? "0" : "-1");
	group.setAttribute("aria-label", description);
	node.title.textContent = description;
	set(node.disc, { r: radius });
	set(node.halo, { r: radius + 8 });
	set(node.status, { "font-size": Math.min(17, radius * 0.44) });
	node.status.textContent = (radius >= 20) ? SHORT_STATUS[member.status] : "";
	set(node.crown, { d: "M-24 -14 L-13 -4 L0 -22 L13 -4 L24 -14 L19 10 L-19 10 Z",
		transform: `translate(0 ${-radius - 16}) scale(${Math.max(0.5, Math.min(1, radius / 30))})` });
	drawLabels(node, member, place, radius, count <= MAX_MEMBERS_WITH_LABELS);
}

/** Writes the labels of a member outside the ring: at the side of its disc, or above or below it. */
function drawLabels(node, member, place, radius, visible) {
	node.address.textContent = visible ? shorten(member.address) : "";
	node.roles.textContent = visible ? member.roles.join(" · ") : "";
	node.warning.textContent = (visible && !member.reachable) ? unreachable(member) : "";
	const labels = [node.address, node.roles, node.warning].filter((label) => label.textContent);
	const height = (labels.length - 1) * LINE_HEIGHT;
	let x = 0;
	let y = 6 - height / 2;
	let anchor = "middle";
	if (Math.abs(place.cos) > 0.35) {
		x = Math.sign(place.cos) * (radius + 22);
		anchor = (x > 0) ? "start" : "end";
	}
	else if (place.sin < 0) {
		y = -radius - (member.leader ? 52 : 22) - height;
	}
	else {
		y = radius + 34;
	}
	labels.forEach((label, index) => set(label, { x, y: y + index * LINE_HEIGHT, "text-anchor": anchor }));
}

/** Places the rate near the sender, on the right side of the line to the receiver. */
function rateLabel(from, to, start, end) {
	const length = Math.hypot(end.x - start.x, end.y - start.y);
	const along = { x: (end.x - start.x) / length, y: (end.y - start.y) / length };
	const distance = Math.min(110, length * 0.3);
	return element("text", { class: "rate", "data-from": from.address, "data-to": to.address,
		x: Math.round(start.x + along.x * distance - along.y * 18),
		y: Math.round(start.y + along.y * distance + along.x * 18),
		"text-anchor": Math.abs(along.y) < 0.3 ? "middle" : along.y < 0 ? "start" : "end" });
}

/** Describes a member for screen readers and the tooltip. */
function describe(member) {
	return [member.address, member.status.replace("_", " ").toLowerCase(), member.self && "this node", member.leader && "leader",
		member.oldest && "oldest", !member.reachable && unreachable(member),
		member.roles.length ? `roles ${member.roles.join(" and ")}` : "no roles"].filter(Boolean).join(", ");
}

function unreachable(member) {
	return member.evidence ? `unreachable: ${member.evidence}` : "unreachable";
}

function shorten(address) {
	return (address.length <= 21) ? address : `${address.slice(0, 9)}…${address.slice(-11)}`;
}

function fadeOut(group) {
	group.dataset.gone = "";
	group.removeAttribute("tabindex");
	group.setAttribute("aria-hidden", "true");
	setTimeout(() => group.remove(), FADE_MILLIS);
}

function element(name, attributes = {}) {
	const created = document.createElementNS(SVG, name);
	set(created, attributes);
	return created;
}

function set(target, attributes) {
	Object.entries(attributes).forEach(([name, value]) => target.setAttribute(name, value));
}
