import { EventList, absentVoters, drawAlwaysOn, drawDetails, drawEntities, drawMembers, drawOwners, drawTopics, drawVotes, isStandby } from "./panels.js";
import { COMMANDS_ALLOWED, changeMember } from "./commands.js";
import { read } from "./endpoint.js";
import { JobList } from "./jobs.js";
import { lookUp } from "./lookup.js";
import { drawReport } from "./report.js";
import { Ring } from "./ring.js";
import { drawHandlers, drawServices } from "./services.js";
import { drawTraffic, withRates } from "./traffic.js";
import { drawVerdict } from "./verdict.js";

const CLUSTER_INTERVAL_MILLIS = 1_000;
const TRAFFIC_INTERVAL_MILLIS = 1_000;
const HISTORY_INTERVAL_MILLIS = 2_000;
const TOPICS_INTERVAL_MILLIS = 2_000;
const REPORT_INTERVAL_MILLIS = 5_000;
const SERVICES_INTERVAL_MILLIS = 3_000;
const JOBS_INTERVAL_MILLIS = 1_000;
/** The answer grows with the number of jobs, so the page asks less often. */
const INTERVAL_PER_JOB_MILLIS = 2;
const ENTITIES_INTERVAL_MILLIS = 1_000;
/** The node asks each host of entities, so this limits it to 20 asks per second. */
const INTERVAL_PER_HOST_MILLIS = 50;

const byId = (id) => document.getElementById(id);

const ring = new Ring(byId("nodes"), byId("links"), byId("rates"), select);
const eventList = new EventList(byId("events"), byId("no-events"), byId("filter"), byId("announcement"));
const jobList = new JobList(() => void refreshJobs());

let cluster = null;
let traffic = [];
let failingIds = 0;
let selected = null;
let pinned = false;
let jobsTimer;

async function refreshCluster() {
	const answer = await read().catch(() => null);
	drawConnection(answer ? "live" : "lost");
	drawVerdict(answer, jobList, failingIds);
	if (answer) {
		cluster = withMemberDetails(answer);
		draw();
	}
	setTimeout(refreshCluster, CLUSTER_INTERVAL_MILLIS);
}

async function refreshHistory() {
	const history = await read("history").catch(() => null);
	if (history) {
		eventList.draw(history.entries);
	}
	setTimeout(refreshHistory, HISTORY_INTERVAL_MILLIS);
}

async function refreshJobs() {
	const answer = await read("jobs").catch(() => null);
	jobList.draw(answer?.jobs);
	if (byId("connection").dataset.state === "live") {
		drawVerdict(cluster, jobList, failingIds);
	}
	clearTimeout(jobsTimer);
	jobsTimer = setTimeout(refreshJobs, JOBS_INTERVAL_MILLIS + jobList.size * INTERVAL_PER_JOB_MILLIS);
}

async function refreshServices() {
	const answer = await read("services").catch(() => null);
	byId("service-card").toggleAttribute("data-stale", !answer);
	if (answer) {
		drawServices(answer);
	}
	setTimeout(refreshServices, SERVICES_INTERVAL_MILLIS);
}

async function refreshTopics() {
	const answer = await read("topics").catch(() => null);
	if (answer) {
		drawTopics(byId("topic-card"), byId("topics").tBodies[0], answer.topics);
	}
	setTimeout(refreshTopics, TOPICS_INTERVAL_MILLIS);
}

async function refreshReport() {
	const answer = await read("replica-report").catch(() => null);
	if (answer) {
		drawReport(answer);
	}
	setTimeout(refreshReport, REPORT_INTERVAL_MILLIS);
}

async function refreshEntities() {
	const hosts = cluster?.members.filter((member) => "clusterboot.entities" in member.metadata).length ?? 0;
	const answer = (hosts > 0) ? await read("entities").catch(() => null) : { hosts: [] };
	byId("entity-card").toggleAttribute("data-stale", !answer);
	if (answer) {
		drawEntities(byId("entity-card"), byId("entities").tBodies[0], answer.hosts);
		drawAlwaysOn(byId("always-on"), answer.hosts);
		failingIds = answer.hosts.reduce((sum, host) => sum + (host.failing ?? 0), 0);
	}
	setTimeout(refreshEntities, ENTITIES_INTERVAL_MILLIS + hosts * INTERVAL_PER_HOST_MILLIS);
}

async function refreshTraffic() {
	const totals = await read("traffic").catch(() => null);
	if (totals && cluster) {
		const self = cluster.self.address;
		traffic = withRates(totals.peers.flatMap((peer) => [
			{ from: self, to: peer.address, messages: peer.sent, bytes: peer.sentBytes },
			{ from: peer.address, to: self, messages: peer.received, bytes: peer.receivedBytes }]));
		drawTraffic(byId("traffic").tBodies[0], byId("no-traffic"), traffic);
		ring.drawTraffic(traffic);
	}
	setTimeout(refreshTraffic, TRAFFIC_INTERVAL_MILLIS);
}

/** Adds to each member what /actuator/cluster returns about it in other places. */
function withMemberDetails(answer) {
	const unreachable = new Map(answer.unreachable.map((entry) => [entry.member, entry]));
	const suspected = new Map(answer.suspected.map((entry) => [entry.member, entry]));
	const members = answer.members.map(({ load, ...member }) => ({
		...member,
		id: `${member.address}#${member.incarnation}`,
		application: member.metadata["clusterboot.application"] ?? (member.roles.includes("lighthouse") ? "lighthouse" : answer.name),
		self: member.address === answer.self.address && member.incarnation === answer.self.incarnation,
		leader: member.address === answer.leader,
		oldest: member.address === answer.oldest,
		leaderOf: member.roles.filter((role) => answer.roleLeaders[role] === member.address),
		evidence: unreachable.get(member.address)?.evidence,
		observedBy: unreachable.get(member.address)?.observedBy ?? [],
		suspectedBy: suspected.get(member.address)?.observedBy ?? [],
	}));
	return { ...answer, members };
}

function draw() {
	const { members } = cluster;
	if (!members.some((member) => member.id === selected)) {
		selected = null;
		pinned = false;
	}
	const shown = members.find((member) => member.id === selected) ?? members.find((member) => member.self);
	drawHeader(members);
	ring.draw(members, shown?.id);
	ring.drawTraffic(traffic);
	drawDetails(byId("details-title"), byId("details"), shown, cluster.self.address);
	drawVotes(byId("votes"), cluster);
	byId("actions").hidden = !COMMANDS_ALLOWED || !selected;
	byId("actions").querySelector("[value=activate]").hidden = !isStandby(shown);
	byId("actions").querySelector("[value=standby]").hidden = isStandby(shown);
	byId("actions").onclick = ({ target }) => target.value && changeMember(target.value, shown.address);
	drawOwners(byId("owners").tBodies[0], byId("no-owners"), cluster);
	drawMembers(byId("members").tBodies[0], members, shown?.id);
}

function drawHeader(members) {
	const up = members.filter((member) => member.status === "UP" && member.reachable).length;
	const agreement = members.length === 0 ? "not in a cluster" : cluster.agreed ? "agreed" : "not agreed";
	const absent = absentVoters(cluster);
	const seeds = (absent.length === 0) ? "" : `${absent.length} seed ${(absent.length === 1) ? "node" : "nodes"} missing`;
	const attention = [cluster.problems?.length > 0 && "degraded", seeds, cluster.keysWait ? "jobs and locks wait" : (jobList.troubled > 0) && "jobs need attention"].filter(Boolean);
	document.title = `${cluster.name}: ${up} of ${members.length} up${attention.map((text) => `, ${text}`).join("")}`;
	setText("name", cluster.name);
	setText("identity", `${cluster.self.address} · cluster ${cluster.clusterId ?? "not yet formed"}`);
	setText("agreement", agreement);
	byId("agreement").dataset.state = cluster.agreed ? "agreed" : "open";
	setText("group", members.length === 0 ? "" : cluster.keysWait ? "jobs and locks wait" : cluster.primary ? "primary group" : "not the primary group");
	byId("group").dataset.state = cluster.keysWait ? "failed" : cluster.primary ? "agreed" : "open";
	setText("seeds", seeds);
	byId("seeds").dataset.state = "open";
	setText("count", `${up} of ${members.length} up`);
	setText("leader", cluster.leader ? `♛ ${cluster.leader}` : "no leader");
	byId("leader").setAttribute("aria-label", cluster.leader ? `leader ${cluster.leader}` : "no leader");
	setText("centre-number", String(up));
	setText("centre-caption", members.length === up ? (up === 1 ? "member up" : "members up") : `of ${members.length} members up`);
	setText("centre-agreement", cluster.agreed ? (seeds || "✓ agreed") : agreement);
	document.querySelector(".stage").dataset.agreed = String(cluster.agreed);
	document.querySelector(".stage").toggleAttribute("data-incomplete", absent.length > 0 || cluster.keysWait || cluster.problems?.length > 0);
	byId("keys").hidden = !cluster.keysWait;
	setText("keys", cluster.keysWaitReason ?? "");
	byId("absent").hidden = absent.length === 0;
	setText("absent", absent.join(" · "));
	byId("blocked").hidden = cluster.agreed || cluster.blockedBy.length === 0;
	setText("blocked", cluster.blockedBy.join(" · "));
	byId("foreign").hidden = cluster.foreignClusters.length === 0;
	setText("foreign", cluster.foreignClusters.map(({ contact, clusterId, size }) =>
		`There is another cluster of this name at ${contact}: id ${clusterId}, size ${size}`).join(" · "));
}

function drawConnection(state) {
	setText("connection", state === "live" ? "live" : "connection lost, retrying");
	byId("connection").dataset.state = state;
	document.body.toggleAttribute("data-stale", state === "lost");
}

/** Leaves an unchanged text alone, so that screen readers do not repeat it. */
function setText(id, text) {
	const element = byId(id);
	if (element.textContent !== text) {
		element.textContent = text;
	}
}

/** Shows the details of a member. A click pins it until the next click on it. */
function select(id, clicked) {
	if (clicked) {
		pinned = !(pinned && selected === id);
	}
	else if (pinned) {
		return;
	}
	selected = id;
	draw();
}

function initTheme() {
	const root = document.documentElement;
	const stored = localStorage.getItem("theme");
	if (stored) {
		root.dataset.theme = stored;
	}
	byId("theme").addEventListener("click", () => {
		const dark = root.dataset.theme ? root.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
		root.dataset.theme = dark ? "light" : "dark";
		localStorage.setItem("theme", root.dataset.theme);
	});
}

initTheme();
byId("owner-actions").hidden = !COMMANDS_ALLOWED;
byId("members").addEventListener("click", ({ target }) => {
	if (target.value) {
		pinned = false;
		select(target.value, true);
		byId("details-title").focus();
	}
});
byId("handler-filter").addEventListener("input", drawHandlers);
byId("lookup").addEventListener("submit", lookUp);
byId("why").addEventListener("submit", async (event) => {
	event.preventDefault();
	setText("answer", await read(byId("address").value.trim(), "why").then(({ answer }) => answer, (error) => error.message));
});
refreshHistory();
refreshCluster().then(refreshEntities);
refreshJobs();
refreshServices();
refreshTopics();
refreshReport();
refreshTraffic();
