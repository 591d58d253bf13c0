/**
 * Shows the jobs, those with a problem first, and the runs of one of them.
 */
import { COMMANDS_ALLOWED, changeJob } from "./commands.js";
import { read } from "./endpoint.js";
import { TIME_FORMAT, button, code, drawItems, element, row } from "./panels.js";

/** There can be thousands of jobs. The filter finds the others. */
const MAX_ROWS = 100;

const COLOUR_OF = { succeeded: "UP", running: "JOINING", failed: "DOWN", interrupted: "DOWN", skipped: "REMOVED",
	"no-owner": "LEAVING", unreported: "LEAVING", removed: "REMOVED" };

const byId = (id) => document.getElementById(id);

/** Returns a label and a number for each state that is no fault, but in which jobs do not run as scheduled. */
export function jobDoubts(jobs) {
	return Object.entries({
		"paused": (job) => job.paused && job.state !== "removed",
		"without an owner": (job) => job.state === "no-owner",
		"unreported": (job) => job.state === "unreported",
	}).map(([label, applies]) => [label, jobs.filter(applies).length]).filter(([, number]) => number > 0);
}

export class JobList {

	#jobs = [];
	#opened = null;
	#onCommand;

	/** @param onCommand is called when the member has accepted a command */
	constructor(onCommand) {
		this.#onCommand = onCommand;
		byId("job-actions").hidden = !COMMANDS_ALLOWED;
		byId("job-filter").addEventListener("input", () => this.#drawTable());
	}

	get size() {
		return this.#jobs.length;
	}

	draw(jobs) {
		this.#jobs = jobs.toSorted((a, b) => rank(a) - rank(b));
		const [state, text] = this.#summary();
		byId("job-summary").dataset.state = state;
		drawItems(byId("job-summary"), text ? [text] : [], () => element("span", "", text));
		byId("job-card").hidden = this.size === 0;
		this.#drawTable();
		if (byId("job").open) {
			this.#refreshRuns();
		}
	}

	#summary() {
		const jobs = this.#jobs.filter((job) => job.state !== "removed");
		const all = (jobs.length === 1) ? "1 job" : `${jobs.length} jobs`;
		const troubled = jobs.filter((job) => job.problems.length > 0).length;
		if (troubled > 0) {
			return ["failed", `${troubled} of ${all} ${(troubled === 1) ? "needs" : "need"} attention`];
		}
		const doubts = jobDoubts(jobs).map(([label, number]) => `${number} ${label}`);
		return [(doubts.length > 0) ? "open" : "agreed", (jobs.length > 0) ? [all, ...doubts].join(", ") : ""];
	}

	#drawTable() {
		const wanted = byId("job-filter").value.trim().toLowerCase();
		const found = this.#jobs.filter((job) => [job.name, job.owner, ...labels(job).map(([text]) => text)].join(" ").toLowerCase().includes(wanted));
		const shown = found.slice(0, MAX_ROWS);
		const body = byId("jobs").tBodies[0];
		// A row outlasts the runs of its job, so that its buttons keep the focus.
		drawItems(body, shown, (job) => this.#createRow(job), (job) => job.name);
		shown.forEach((job, index) => fillRow(body.children[index], job));
		byId("more-jobs").hidden = shown.length > 0 && shown.length === found.length;
		byId("more-jobs").textContent = (found.length === 0) ? "No job matches the filter."
			: `These are the first ${shown.length} of ${found.length} jobs. The filter finds the others.`;
		byId("unreported").hidden = !shown.some((job) => job.state === "unreported");
	}

	#createRow({ id, name }) {
		const open = Object.assign(element("button", "plain", ...breakable(name)), { onclick: () => this.#open(id, name) });
		open.dataset.focus = `Open ${name}`;
		const actions = ["Run", "Pause"].map((label) => Object.assign(
			button(label, name, ({ target }) => changeJob(target.value, { id, name }, this.#onCommand)), { value: label.toLowerCase() }));
		return row(open, cell(), cell(), cell(), cell(), COMMANDS_ALLOWED ? element("td", "actions", ...actions) : "");
	}

	#open(id, name) {
		this.#opened = id;
		byId("job-name").replaceChildren(...breakable(name));
		byId("job-schedule").textContent = "";
		byId("no-runs").textContent = "Loading the runs.";
		byId("runs").tBodies[0].replaceChildren();
		byId("job").showModal();
		this.#refreshRuns();
	}

	async #refreshRuns() {
		const id = this.#opened;
		const job = await read("jobs", id).catch((error) => error);
		if (id !== this.#opened) {
			return;
		}
		if (job instanceof Error) {
			byId("no-runs").textContent = `The runs cannot be read. ${job.message}`;
			return;
		}
		byId("job-schedule").textContent = [job.schedule, job.role && `on a member with the role ${job.role}`].filter(Boolean).join(", ");
		byId("no-runs").textContent = (job.runs.length === 0) ? "No runs are known." : "";
		drawItems(byId("runs").tBodies[0], job.runs, runRow);
	}

}

function rank(job) {
	if (job.problems.length > 0) {
		return 0;
	}
	return (job.state === "removed") ? 3 : (job.paused || job.state === "no-owner") ? 1 : 2;
}

/** Returns the text and the colour of each label in the column State. */
function labels({ problems, state, paused }) {
	const obvious = problems.includes(state) || (state === "idle" && (paused || problems.length > 0));
	return [...problems.map((problem) => [problem, "DOWN"]), ...(obvious ? [] : [[state, COLOUR_OF[state]]]),
		...(paused ? [["paused", "LEAVING"]] : [])].map(([text, colour]) => [text.replace("-", " "), colour]);
}

function fillRow(tableRow, job) {
	const shown = JSON.stringify(job);
	if (tableRow.shown === shown) {
		return;
	}
	tableRow.shown = shown;
	const [, state, last, next, owner, actions] = tableRow.cells;
	const run = job.lastRun;
	state.replaceChildren(...labels(job).map((label) => pill(...label)),
		(job.state === "no-member" && job.role) ? element("div", "help", `needs the role ${job.role}`) : "");
	last.replaceChildren(...(run ? [time(run.due), " ", pill(run.outcome, COLOUR_OF[run.outcome]), element("div", "help detail", run.detail ?? "")] : ["–"]));
	next.replaceChildren(job.nextRun ? time(job.nextRun) : "–");
	owner.replaceChildren(job.owner ? code(job.owner) : "–");
	if (actions) {
		// One button pauses and resumes, so that it keeps the focus.
		const label = job.paused ? "Resume" : "Pause";
		Object.assign(actions.lastElementChild, { textContent: label, value: label.toLowerCase(), ariaLabel: `${label} ${job.name}` });
		[...actions.children].forEach((action) => action.hidden = job.state === "removed");
	}
}

function runRow(run) {
	return row(element("span", "", time(run.due), run.manual ? " (manual)" : ""),
		cell(pill(run.outcome, COLOUR_OF[run.outcome])), cell(duration(run.durationMillis)),
		cell(code(run.member)), element("td", "detail", run.detail ?? ""));
}

function duration(millis) {
	if (millis === undefined) {
		return "–";
	}
	const seconds = Math.round(millis / 1000);
	return (millis < 10_000) ? `${millis} ms` : (seconds < 60) ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

function cell(...content) {
	return element("td", "", ...content);
}

/** Lets a long name wrap between its class, its method and its bean. */
function breakable(name) {
	return name.split(/(?=[.[])/).flatMap((part) => [part, element("wbr", "")]);
}

function pill(text, colour) {
	const created = element("span", "pill", text);
	created.dataset.status = colour ?? "";
	return created;
}

function time(instant) {
	return Object.assign(element("time", "", TIME_FORMAT.format(new Date(instant))), { dateTime: instant, title: instant });
}
