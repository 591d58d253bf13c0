/**
 * Looks up one cache, lock or entity, and asks why a node is not a member.
 */
import { HIDDEN, read } from "./endpoint.js";
import { code, element, row, setText } from "./panels.js";

const byId = (id) => document.getElementById(id);
/** Web servers reject an encoded slash, and browsers resolve dots. */
const segment = ({ value }) => [...new TextEncoder().encode(value)].map((byte) => `~${byte.toString(16).padStart(2, "0")}`).join("");

let latest;

export async function explain(event) {
	event.preventDefault();
	const address = byId("address").value.trim();
	const invalid = `'${address}' is not an address. Enter a host and its cluster port, such as 10.0.0.5:7946`;
	// Other texts could be the paths of other requests.
	setText("answer", !/^[\w.:%[\]-]+:\d+$/.test(address) ? invalid
		: await read(address, "why").then(({ answer }) => answer, (error) => (error.status === 400) ? invalid : error.message));
}

export async function lookUp(event) {
	event.preventDefault();
	latest = event;
	draw({ ok: true, answer: "Asking the members" });
	const result = await read(event.target.name, ...[...event.target.querySelectorAll("input")].map(segment))
		.catch((error) => ({ answer: error.message }));
	if (latest === event) {
		draw(result);
	}
}

function draw({ ok, answer, members = [] }) {
	byId("found").replaceChildren(element("strong", ok ? "" : "bad", (answer === HIDDEN) ? byId("hidden-values").textContent : answer));
	byId("findings").replaceChildren(...members.map(({ member, state, detail }) =>
		row(code(member), element("td", "", state), element("td", "detail", detail))));
}
