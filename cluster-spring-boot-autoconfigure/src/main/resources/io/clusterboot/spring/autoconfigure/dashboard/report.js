/**
 * Shows the replica report of this member.
 */
import { read } from "./endpoint.js";
import { code, drawItems, element } from "./panels.js";

const MAX_IDS = 50;

const byId = (id) => document.getElementById(id);
const list = (ids) => ids.slice(0, MAX_IDS).join(", ") + ((ids.length > MAX_IDS) ? ` and ${ids.length - MAX_IDS} more` : "");
/** What is to be copied stands between backticks. */
const withCode = (text) => text.split("`").map((part, index) => (index % 2 === 1) ? code(part) : part);

/** Returns the number of items that are not accepted. */
export const openItems = ({ open }) => open.reduce((sum, { ids }) => sum + ids.length, 0);

export function readReport() {
	return read("replica-report").catch((error) => {
		if (error.status === 404) {
			return { disabled: true, open: [], accepted: [], unmatched: [] };
		}
		throw error;
	});
}

export function drawReport(report, { members }) {
	const { open, accepted, unmatched, hints = [], unseen } = report;
	const count = openItems(report);
	byId("report-summary").textContent = (count === 0) ? "" : `${count} local ${(count === 1) ? "item" : "items"}`;
	// An item is a risk only with a second member.
	byId("report-summary").dataset.state = (members.length > 1) ? "open" : "";
	byId("report-card").hidden = Boolean(report.disabled);
	const groups = [...open, ...hints.map((group) => ({ ...group, suffix: " (hint)" }))];
	drawItems(byId("report"), groups, ({ ids, consequence, remedy, suffix = "" }) => element("li", "",
		element("strong", "", list(ids) + suffix), element("p", "", consequence), element("p", "", ...withCode(remedy))));
	drawItems(byId("report-notes"), [
		count === 0 && "No item is open.",
		groups.length > 0 && "If an item is intended, add its id to clusterboot.replica-report.accepted.",
		accepted.length > 0 && `Accepted: ${list(accepted)}`,
		unmatched.length > 0 && `Accepted, but not found: ${list(unmatched)}`,
		unseen].filter(Boolean), (note) => element("p", "help", note));
}
