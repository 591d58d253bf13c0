/**
 * Draws the members as discs on a ring, and lines between them. The disc of a member is kept as long as the member
 * exists, so that changes are animated. One unit of the picture is one pixel, so its texts have the same size on each
 * screen.
 */

import { isStandby } from "./panels.js";
import { formatRate } from "./traffic.js";

const SVG = "http://www.w3.org/2000/svg";
/** The measures of a label in the style sheet. */
const LINE_HEIGHT = 18;
const CHARACTER_WIDTH = 8.5;
const FADE_MILLIS = 2_500;
const MIN_PIXELS = 260;
const MIN_WIDE_PIXELS = 640;

// In a larger cluster there is no room for these parts.
const MAX_MEMBERS_WITH_LABELS_BESIDE = 10;
const MAX_MEMBERS_WITH_LABELS_BELOW = 4;
const MAX_MEMBERS_WITH_LINKS = 12;
const MAX_MEMBERS_WITH_RATES = 6;

const SHORT_STATUS = { JOINING: "JOIN", WEAKLY_UP: "WEAK", UP: "UP", LEAVING: "LEAVE", EXITING: "EXIT", DOWN: "DOWN" };
const ARROW_KEYS = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export class Ring {

	#nodes = new Map();
	#picture;
	#group;
	#links;
	#rates;
	#onSelect;
	#members = [];
	#selected;
	#traffic = [];

	constructor(picture, onSelect) {
		this.#picture = picture;
		[this.#group, this.#links, this.#rates] = ["#nodes", "#links", "#rates"].map((id) => picture.querySelector(id));
		this.#onSelect = onSelect;
		addEventListener("resize", () => this.draw(this.#members, this.#selected));
	}

	draw(members, selected) {
		this.#members = members;
		this.#selected = selected;
		const layout = layOut(members, Math.max(MIN_PIXELS, this.#picture.clientWidth));
		const places = placesOnRing(members.length, layout.radius);
		const ids = new Set(members.map((member) => member.id));
		set(this.#picture, { viewBox: `${-layout.width / 2} ${-layout.above} ${layout.width} ${layout.above + layout.below}`,
			height: layout.above + layout.below });
		set(this.#picture.querySelector(".orbit-line"), { r: layout.radius });
		this.#picture.toggleAttribute("data-small", layout.radius < 140);
		this.#group.toggleAttribute("data-crowded", layout.labels === "none");
		for (const [id, node] of this.#nodes) {
			if (!ids.has(id)) {
				this.#nodes.delete(id);
				this.#group.append(node.group);
				fadeOut(node.group);
			}
		}
		members.forEach((member, index) => {
			const node = this.#nodes.get(member.id) ?? this.#create(member.id);
			const key = JSON.stringify([member, index, layout, member.id === selected]);
			if (node.key !== key) {
				node.key = key;
				update(node, member, places[index], layout, selected);
			}
			// The order of the elements is the tab order. An element that moves loses the focus, so move only those
			// that are out of order.
			if (this.#group.children[index] !== node.group) {
				this.#group.insertBefore(node.group, this.#group.children[index] ?? null);
			}
		});
		this.#drawLinks(members, places, layout);
		this.drawTraffic(this.#traffic);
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

	#drawLinks(members, places, layout) {
		const key = layout.radius + members.map((member) => member.id + member.reachable + member.suspectedBy).join();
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
			if (i !== j && layout.labels === "beside" && members.length <= MAX_MEMBERS_WITH_RATES) {
				this.#rates.append(rateLabel(from, to, places[i], places[j]));
			}
		}));
	}

	/** Draws a line the broader the more messages two members send each other, and the rate of each at its end. */
	drawTraffic(traffic) {
		this.#traffic = traffic;
		const rates = new Map(traffic.map(({ from, to, messagesPerSecond }) => [`${from} ${to}`, messagesPerSecond]));
		const rate = (from, to) => rates.get(`${from} ${to}`) ?? 0;
		for (const line of this.#links.querySelectorAll(".link")) {
			const { from, to } = line.dataset;
			const total = rate(from, to) + rate(to, from);
			line.toggleAttribute("data-busy", total > 0);
			line.style.strokeWidth = (total > 0) ? `${Math.min(10, 2 + 1.2 * Math.log2(1 + total))}px` : "";
		}
		for (const label of this.#rates.children) {
			const sent = rate(label.dataset.from, label.dataset.to);
			label.textContent = (sent > 0) ? `${formatRate(sent)}/s` : "";
		}
	}

}

/**
 * Chooses the sizes, and where the labels go. A few members have them "beside" their discs, or "below" and above them
 * on a narrow screen. More members have only an address, which points away from the ring ("radial"), or "none".
 */
function layOut(members, width) {
	const count = members.length;
	const wide = width >= MIN_WIDE_PIXELS;
	const discOn = (radius, largest) => Math.min(largest, radius * Math.sin(Math.PI / Math.max(count, 2)) * 0.7);
	if (count <= (wide ? MAX_MEMBERS_WITH_LABELS_BESIDE : MAX_MEMBERS_WITH_LABELS_BELOW)) {
		const radius = wide ? Math.min(170, width / 2 - 210) : Math.min(130, width / 2 - 50);
		const disc = discOn(radius, wide ? 30 : 24);
		// With one member or three, no disc is at the bottom.
		const below = radius + ((count === 3 || count < 2) ? (wide ? 12 : 36) : disc + 3 * LINE_HEIGHT + 12);
		return { width, radius, disc, above: radius + disc + 3 * LINE_HEIGHT + 24, below, labels: wide ? "beside" : "below", characters: wide ? 21 : 18 };
	}
	const longest = Math.max(...members.map(({ address }) => address.length));
	const common = (wide && longest <= 16) ? [0, 0] : commonEnds(members.map(({ address }) => address));
	const characters = Math.min(wide ? 16 : 7, longest - common[0] - common[1]);
	const margin = characters * CHARACTER_WIDTH + (wide ? 44 : 26);
	const radius = Math.min(220, width / 2 - margin);
	if (2 * Math.PI * radius / count >= LINE_HEIGHT) {
		return { width, radius, disc: discOn(radius, wide ? 26 : 14), above: radius + margin, below: radius + margin, labels: "radial", characters, common };
	}
	const bare = Math.min(260, width / 2 - 30);
	return { width, radius: bare, disc: discOn(bare, 26), above: bare + 30, below: bare + 30, labels: "none" };
}

/** Returns how many characters at the start and at the end are the same in all addresses, in whole parts. */
function commonEnds(addresses) {
	const parts = addresses.map((address) => address.split(/(?<=[.:-])|(?=[.:-])/));
	const shared = (lists) => lists[0].slice(0, Math.max(0, lists[0].findIndex((part, index) => lists.some((list) => list[index] !== part)))).join("").length;
	return [shared(parts), shared(parts.map((list) => list.toReversed()))];
}

function placesOnRing(count, radius) {
	return Array.from({ length: count }, (_, index) => {
		const angle = -Math.PI / 2 + 2 * Math.PI * index / count;
		const cos = Math.cos(angle);
		const sin = Math.sin(angle);
		return { cos, sin, degrees: angle * 180 / Math.PI, x: Math.round(radius * cos), y: Math.round(radius * sin) };
	});
}

function update(node, member, place, layout, selected) {
	const radius = Math.max((member.reachable && member.status === "UP" && !isStandby(member)) ? 1.5 : 6, layout.disc);
	const { group } = node;
	const description = describe(member);
	group.style.transform = `translate(${place.x}px, ${place.y}px)`;
	group.dataset.status = member.status;
	group.toggleAttribute("data-self", member.self);
	group.toggleAttribute("data-leader", member.leader);
	group.toggleAttribute("data-unreachable", !member.reachable);
	group.toggleAttribute("data-standby", isStandby(member));
	group.toggleAttribute("data-selected", member.id === selected);
	group.setAttribute("tabindex", (member.id === selected) ? "0" : "-1");
	group.setAttribute("aria-label", description);
	node.title.textContent = description;
	set(node.disc, { r: radius });
	set(node.halo, { r: radius + ((radius >= 20) ? 6 : 3) });
	// The status of an unreachable member is only the last one that it had.
	node.status.textContent = !member.reachable ? ((radius >= 8) ? "?" : "") : (radius < 22) ? ""
		: (isStandby(member) && member.status === "UP") ? "STBY" : SHORT_STATUS[member.status];
	// Radial labels take the room outside the ring.
	const [crownX, crownY] = (layout.labels === "radial") ? [-place.cos * (radius + 16), -place.sin * (radius + 16) + 3] : [0, -radius - 14];
	set(node.crown, { d: "M-24 -14 L-13 -4 L0 -22 L13 -4 L24 -14 L19 10 L-19 10 Z",
		transform: `translate(${crownX} ${crownY}) scale(${Math.max(0.4, Math.min(0.7, radius / 40))})` });
	drawLabels(node, member, place, radius, layout);
}

function drawLabels(node, member, place, radius, { labels: style, characters, common: [start, end] = [0, 0], width }) {
	const inFull = style === "beside" || style === "below";
	node.address.textContent = (style === "none") ? "" : shorten(member.address.slice(start, member.address.length - end), characters);
	node.roles.textContent = inFull ? shorten([isStandby(member) && "standby", ...member.roles].filter(Boolean).join(" · "), characters + 3) : "";
	node.warning.textContent = (inFull && !member.reachable) ? "unreachable" : "";
	const labels = [node.address, node.roles, node.warning].filter((label) => label.textContent);
	const height = (labels.length - 1) * LINE_HEIGHT;
	const side = (place.cos < -0.01) ? -1 : 1;
	let [x, y, anchor, transform] = [0, 0, (side > 0) ? "start" : "end", ""];
	if (style === "radial") {
		[x, y, transform] = [side * (radius + 9), 5, `rotate(${place.degrees + ((side > 0) ? 0 : 180)})`];
	}
	else if (style === "beside" && Math.abs(place.cos) > 0.1) {
		[x, y] = [side * (radius + 14), 5 - height / 2 + Math.max(0, place.sin - 0.6) * 60];
	}
	else {
		const room = width / 2 - Math.max(0, ...labels.map((label) => label.textContent.length)) * CHARACTER_WIDTH / 2;
		x = Math.max(-room, Math.min(room, place.x)) - place.x;
		y = (place.sin < -0.1) ? -radius - (member.leader ? 36 : 16) - height : radius + 24;
		anchor = "middle";
	}
	labels.forEach((label, index) => set(label, { x, y: y + index * LINE_HEIGHT, "text-anchor": anchor, transform }));
}

/** Places the rate near the sender, on the right side of the line to the receiver. */
function rateLabel(from, to, start, end) {
	const length = Math.hypot(end.x - start.x, end.y - start.y);
	const along = { x: (end.x - start.x) / length, y: (end.y - start.y) / length };
	const distance = Math.min(60, length * 0.3);
	return element("text", { class: "rate", "data-from": from.address, "data-to": to.address,
		x: Math.round(start.x + along.x * distance - along.y * 12),
		y: Math.round(start.y + along.y * distance + along.x * 12),
		"text-anchor": Math.abs(along.y) < 0.3 ? "middle" : along.y < 0 ? "start" : "end" });
}

/** Describes a member for screen readers and the tooltip. */
function describe(member) {
	return [member.address, member.status.replace("_", " ").toLowerCase(), isStandby(member) && "standby", member.self && "this member", member.leader && "leader",
		member.oldest && "oldest", !member.reachable && "unreachable",
		member.roles.length ? `roles ${member.roles.join(" and ")}` : "no roles"].filter(Boolean).join(", ");
}

function shorten(text, length) {
	const start = Math.floor((length - 1) / 2);
	return (text.length <= length) ? text : `${text.slice(0, start)}…${text.slice(start + 1 - length)}`;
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
