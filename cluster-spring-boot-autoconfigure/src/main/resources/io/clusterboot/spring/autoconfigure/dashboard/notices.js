/**
 * Shows the header, and below it the problems of the cluster with their remedies.
 */
import { COMMANDS_ALLOWED, changeMember, takeOver } from "./commands.js";
import { HIDDEN } from "./endpoint.js";
import { absentVoters, button, code, drawItems, element, setText } from "./panels.js";
import { countUp, nameOfProblem } from "./verdict.js";

const byId = (id) => document.getElementById(id);

byId("take-over").hidden = !COMMANDS_ALLOWED;
byId("take-over").addEventListener("click", takeOver);
byId("take-over-command").hidden = COMMANDS_ALLOWED;

export function drawHeader(cluster) {
	const { members } = cluster;
	const up = countUp(cluster);
	const agreement = members.length === 0 ? "not in a cluster" : cluster.agreed ? "agreed" : "not agreed";
	const absent = absentVoters(cluster).length;
	const seeds = (absent === 0) ? "" : `${absent} seed ${(absent === 1) ? "node" : "nodes"} missing`;
	setText("name", cluster.name);
	setText("identity", `as seen by ${cluster.self.address}`);
	setText("agreement", agreement);
	byId("agreement").dataset.state = cluster.agreed ? "agreed" : "open";
	setText("group", members.length === 0 ? "" : cluster.keysWait ? "jobs and locks wait" : cluster.primary ? "primary group" : "not the primary group");
	byId("group").dataset.state = (cluster.keysWait || !cluster.primary) ? "failed" : "agreed";
	setText("seeds", seeds);
	setText("count", `${up} of ${members.length} up`);
	setText("leader", cluster.leader ? `♛ ${cluster.leader}` : "no leader");
	byId("leader").setAttribute("aria-label", cluster.leader ? `leader ${cluster.leader}` : "no leader");
	setText("centre-number", String(up));
	setText("centre-caption", members.length === up ? (up === 1 ? "member up" : "members up") : `of ${members.length} members up`);
	setText("centre-agreement", cluster.agreed ? (seeds || "✓ agreed") : agreement);
	document.querySelector(".stage").dataset.agreed = String(cluster.agreed);
	document.querySelector(".stage").toggleAttribute("data-incomplete", absent > 0 || cluster.keysWait || cluster.problems.length > 0);
}

export function drawNotices(cluster) {
	const problems = [...cluster.problems, ...(cluster.nameConflicts ?? []).map((message) => ({ message }))];
	byId("problems").hidden = problems.length === 0;
	drawItems(byId("problems"), problems, ({ type, member, message }) =>
		element("li", "", member ? code(member) : "", ` ${(message === HIDDEN) ? `${nameOfProblem(type)}: ` : ""}${message}`,
			(type === "only-standby" && COMMANDS_ALLOWED) ? button("Activate", member, () => changeMember("activate", member)) : ""));
	drawNotice("keys", cluster.keysWait ? [cluster.keysWaitReason] : []);
	drawNotice("absent", absentVoters(cluster));
	drawNotice("blocked", cluster.agreed ? [] : cluster.blockedBy);
	drawNotice("foreign", cluster.foreignClusters.map(({ contact, clusterId, size }) =>
		`There is another cluster of this name at ${contact}: id ${clusterId}, size ${size}`));
	byId("remedy").hidden = !cluster.clusterId || (cluster.primary && !cluster.keysWait);
}

function drawNotice(id, texts) {
	byId(id).hidden = texts.length === 0;
	setText(id, texts.join(" · "));
}
