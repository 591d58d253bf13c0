/**
 * Shows each application with its versions and members, and each handler with the members that offer it.
 */
import { code, drawItems, element, row } from "./panels.js";

const MAX_HANDLERS = 100;
/** More members than this are folded away. */
const MAX_UNFOLDED = 4;

const byId = (id) => document.getElementById(id);

let handlers = [];

export function drawServices({ applications, services }) {
	const members = new Map(applications.flatMap(({ name, members }) =>
		members.map((member) => [member.address, { ...member, application: name }])));
	const someUnknown = [...members.values()].some((member) => !member.handlersKnown);
	handlers = services.flatMap((service) => toRows(service, members))
		.sort((one, other) => Math.sign(one.available) - Math.sign(other.available) || one.name.localeCompare(other.name));
	byId("service-card").hidden = applications.length === 0;
	byId("unknown-handlers").hidden = !someUnknown;
	drawItems(byId("applications").tBodies[0], applications.flatMap(byVersion), applicationRow);
	drawHandlers();
}

export function drawHandlers() {
	const wanted = byId("handler-filter").value.trim().toLowerCase();
	const matching = handlers.filter(({ name, kind, application }) => `${name} ${kind} ${application}`.toLowerCase().includes(wanted));
	byId("handler-list").hidden = handlers.length === 0;
	byId("more-handlers").textContent = (matching.length === 0) ? "No handler matches the filter."
		: (matching.length > MAX_HANDLERS) ? `${MAX_HANDLERS} of ${matching.length.toLocaleString("en")} handlers are shown. Use the filter to find the others.` : "";
	drawItems(byId("handlers").tBodies[0], matching.slice(0, MAX_HANDLERS), handlerRow);
}

function toRows({ handlers, available, waiting, unavailable }, members) {
	const offering = [...available.map((address) => [address]), ...waiting.map((address) => [address, "waiting"]),
		...unavailable.map((address) => [address, members.get(address).state])];
	const application = [...new Set(offering.map(([address]) => members.get(address).application))].sort().join(", ");
	return handlers.map((handler) => ({ ...handler, application, available: available.length, offering }));
}

function byVersion({ name, members }) {
	return [...new Set(members.map(({ version }) => version))].sort()
		.map((version) => ({ name, version, members: members.filter((member) => member.version === version) }));
}

function applicationRow({ name, version, members }) {
	return row(name, element("td", "", version ?? "–"), element("td", "", `${members.filter(({ state }) => state === "up" || state === "standby").length} of ${members.length}`),
		memberCell(members.map(({ address, state, handlersKnown }) =>
			[address, [state !== "up" && state, !handlersKnown && "handlers unknown"].filter(Boolean).join(", ")])));
}

function handlerRow({ name, kind, application, available, offering }) {
	return row(name, element("td", "", kind), element("td", "", application), element("td", (available === 0) ? "bad" : "", `${available} of ${offering.length}`),
		(offering.length > 0) ? memberCell(offering) : element("td", "", "No member has the role that this handler needs."));
}

/** @param members pairs of an address and an optional remark */
function memberCell(members) {
	const labels = members.map(([address, remark]) => element("span", "role", code(address), remark ? ` ${remark}` : ""));
	return element("td", "", ...(labels.length <= MAX_UNFOLDED) ? labels
		: [element("details", "", element("summary", "", `${labels.length} members`), ...labels)]);
}
