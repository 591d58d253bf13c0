/**
 * Says in the first line and in the title of the tab whether anything is wrong.
 *
 * Both come from one list of findings, which has an entry for all that the page shows as a fault or a risk. Only
 * current answers count, and nothing is wrong only if all answers are current and the list is empty.
 */
import { jobDoubts } from "./jobs.js";
import { absentVoters, isFarBehind, setText } from "./panels.js";
import { openItems } from "./report.js";

/** The names of the other types of problems explain themselves. */
const PROBLEM_TEXTS = { "no-routee": "messages fail for lack of a member", "only-standby": "only members on standby could run some work" };
const SUBJECTS = { services: "handlers", report: "replica report" };

const count = (number, one, many) => (number > 0) && `${number} ${(number === 1) ? one : many}`;
const sum = (items, numberOf) => items.reduce((total, item) => total + numberOf(item), 0);

export const nameOfProblem = (type) => PROBLEM_TEXTS[type] ?? type.replaceAll("-", " ");

export const countUp = ({ members }) => members.filter((member) => member.status === "UP" && member.reachable).length;

export function drawVerdict(sources) {
	const [state, line, title] = judge(sources);
	setText("verdict", line);
	document.getElementById("verdict").dataset.state = state;
	document.title = `${sources.last("cluster")?.name ?? "Cluster"}: ${title}`;
}

/** Returns the state, the first line and the title. */
function judge(sources) {
	const cluster = sources.current("cluster");
	if (!cluster) {
		const { error } = sources.inState("failed").find(({ name }) => name === "cluster");
		return ["lost", `Unknown: this page cannot read the state of the cluster. ${error.message}`, "state unknown"];
	}
	const findings = Object.entries(FINDINGS).filter(([name]) => sources.current(name)).map(([name, find]) => find(sources.current(name), cluster));
	const faults = findings.flatMap(({ faults = [] }) => faults).filter(Boolean);
	const risks = [...findings.flatMap(({ risks = [] }) => risks),
		faults.length === 0 && !cluster.agreed && "the members do not agree yet",
		...sources.inState("failed").map(({ name }) => `the page cannot read the ${SUBJECTS[name] ?? name}`)].filter(Boolean);
	const all = [...faults, ...risks].join(", ");
	if (faults.length > 0) {
		return ["failed", `Something is wrong: ${all}`, all];
	}
	if (risks.length > 0) {
		return ["open", `The cluster works, but ${risks.join(", and ")}`, all];
	}
	return (sources.inState("pending").length > 0) ? ["pending", "Checking the cluster", "checking"]
		: ["agreed", "Nothing is wrong", `${countUp(cluster)} of ${cluster.members.length} up`];
}

/** For each source, what its answer says is wrong. */
const FINDINGS = {
	cluster: (cluster) => ({
		faults: [...new Set(cluster.problems.map(({ type }) => nameOfProblem(type))),
			!cluster.clusterId ? "this node is in no cluster" : !cluster.leader ? "no leader" : !cluster.primary && "no majority of the votes",
			cluster.keysWait && "jobs and locks wait",
			cluster.keysDelay && `jobs, locks and entities wait (${cluster.keysDelay})`,
			count(cluster.unreachable.length, "unreachable member", "unreachable members"),
			count(cluster.uncallable.length, "uncallable member", "uncallable members"),
			count(cluster.foreignClusters.length, "other cluster of this name", "other clusters of this name")],
		risks: [count(absentVoters(cluster).length, "seed node is missing", "seed nodes are missing"),
			cluster.witness === "silent" && "the witness does not answer",
			count(cluster.members.filter(({ reachable, suspectedBy }) => reachable && suspectedBy.length > 0).length,
				"member is not reachable from all others", "members are not reachable from all others"),
			count(cluster.members.filter(({ reachable, status }) => reachable && status === "DOWN").length, "member is DOWN", "members are DOWN"),
			count(cluster.nameConflicts?.length, "name stands for different code", "names stand for different code")],
	}),
	jobs: ({ jobs }) => ({
		faults: [count(jobs.filter((job) => job.problems.length > 0).length, "job needs attention", "jobs need attention")],
		risks: jobDoubts(jobs).map(([label, number]) => count(number, `job is ${label}`, `jobs are ${label}`)),
	}),
	services: ({ services }) => ({
		faults: [count(sum(services, ({ available, handlers }) => (available.length === 0) ? handlers.length : 0),
			"handler has no available member", "handlers have no available member")],
	}),
	entities: ({ hosts }) => ({
		risks: [count(sum(hosts, (host) => host.failing ?? 0), "entity keeps failing", "entities keep failing"),
			count(new Set(hosts.filter((host) => host.noAnswer).map((host) => host.member)).size,
				"member does not report its entities", "members do not report their entities")],
	}),
	topics: ({ topics }) => ({
		risks: [count(topics.filter((topic) => topic.laggingMembers > 0 || isFarBehind(topic)).length, "topic has a backlog", "topics have a backlog")],
	}),
	report: (report, cluster) => ({
		risks: [cluster.members.length > 1 && count(openItems(report), "item is local to each member", "items are local to each member")],
	}),
};
