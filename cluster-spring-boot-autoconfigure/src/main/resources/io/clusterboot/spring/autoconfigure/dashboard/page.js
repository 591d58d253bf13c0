import { EventList, drawAlwaysOn, drawDetails, drawEntities, drawMembers, drawOwners, drawTopics, drawVotes, isStandby, setText } from "./panels.js";
import { COMMANDS_ALLOWED, changeMember, drawWarnings } from "./commands.js";
import { read } from "./endpoint.js";
import { restoreFocus } from "./focus.js";
import { warningsFor } from "./impact.js";
import { JobList } from "./jobs.js";
import { explain, lookUp } from "./lookup.js";
import { drawHeader, drawNotices } from "./notices.js";
import { drawReport, readReport } from "./report.js";
import { Ring } from "./ring.js";
import { drawHandlers, drawServices } from "./services.js";
import { Sources } from "./sources.js";
import { drawTraffic, withRates } from "./traffic.js";
import { drawVerdict } from "./verdict.js";

/** The answer grows with the number of jobs, so the page asks less often. */
const INTERVAL_PER_JOB_MILLIS = 2;
/** This member asks each member that has entities, so this limits it to 20 asks per second. */
const INTERVAL_PER_HOST_MILLIS = 50;

const byId = (id) => document.getElementById(id);

const ring = new Ring(byId("ring"), select);
const eventList = new EventList(byId("events"), byId("no-events"), byId("filter"), byId("announcement"));
const jobList = new JobList(() => void sources.refresh("jobs"));
const sources = new Sources({
	cluster: { load: () => read().then(withMemberDetails), draw: drawCluster, interval: () => 1_000 },
	history: { load: () => read("history"), draw: ({ entries }) => eventList.draw(entries), interval: () => 2_000 },
	jobs: { load: () => read("jobs"), draw: ({ jobs }) => jobList.draw(jobs), interval: () => 1_000 + jobList.size * INTERVAL_PER_JOB_MILLIS },
	services: { load: () => read("services"), draw: drawServices, interval: () => 3_000 },
	topics: { load: () => read("topics"), draw: ({ topics }) => drawTopics(byId("topic-card"), byId("topics").tBodies[0], topics), interval: () => 2_000 },
	report: { load: readReport, draw: (report) => drawReport(report, sources.last("cluster")), interval: () => 5_000 },
	entities: { load: async () => (countHosts() > 0) ? read("entities") : { hosts: [] }, draw: drawHosts, interval: () => 1_000 + countHosts() * INTERVAL_PER_HOST_MILLIS },
	traffic: { load: () => read("traffic"), draw: drawPeers, interval: () => 1_000 },
}, onChange);

let traffic = [];
let selected = null;
let pinned = false;

function onChange() {
	const live = Boolean(sources.current("cluster"));
	setText("connection", live ? "live" : "connection lost, retrying");
	byId("connection").dataset.state = live ? "live" : "lost";
	drawVerdict(sources);
	drawWarnings();
	restoreFocus();
}

function countHosts() {
	return sources.last("cluster").members.filter((member) => "clusterboot.entities" in member.metadata).length;
}

function drawHosts({ hosts }) {
	drawEntities(byId("entity-card"), byId("entities").tBodies[0], hosts);
	drawAlwaysOn(byId("always-on"), hosts);
}

function drawPeers({ peers }) {
	const self = sources.last("cluster").self.address;
	traffic = withRates(peers.flatMap((peer) => [
		{ from: self, to: peer.address, messages: peer.sent, bytes: peer.sentBytes },
		{ from: peer.address, to: self, messages: peer.received, bytes: peer.receivedBytes }]));
	drawTraffic(byId("traffic").tBodies[0], byId("no-traffic"), traffic);
	ring.drawTraffic(traffic);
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

function drawCluster(cluster) {
	const { members } = cluster;
	if (!members.some((member) => member.id === selected)) {
		selected = null;
		pinned = false;
	}
	const shown = members.find((member) => member.id === selected) ?? members.find((member) => member.self);
	drawHeader(cluster);
	drawNotices(cluster);
	ring.draw(members, shown?.id);
	drawDetails(byId("details-title"), byId("details"), shown, cluster.self.address);
	drawVotes(byId("votes"), cluster);
	byId("actions").hidden = !COMMANDS_ALLOWED || !selected;
	byId("standby").value = isStandby(shown) ? "activate" : "standby";
	setText("standby", isStandby(shown) ? "Activate" : "Standby");
	byId("actions").onclick = ({ target: { value } }) => value && changeMember(value, shown.address, () => warningsFor(value, shown.address, sources));
	drawOwners(byId("owners").tBodies[0], byId("no-owners"), cluster);
	drawMembers(byId("members").tBodies[0], members, shown?.id);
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
	drawCluster(sources.last("cluster"));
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
byId("why").addEventListener("submit", explain);
sources.refresh("cluster");
