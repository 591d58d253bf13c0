/**
 * Sends commands after a confirmation.
 */
import { read, write } from "./endpoint.js";

export const COMMANDS_ALLOWED = document.body.dataset.commands === "true";

const byId = (id) => document.getElementById(id);

/** The command that the dialog shows, or has shown last. */
let shown = null;

/** @param warnings returns the texts about work that the command will stop, for the present state of the cluster */
export function changeMember(operation, address, warnings = () => []) {
	const [question, effect] = {
		activate: [`Activate ${address}?`, "The member takes jobs, entities and routed messages. After a restart, its configuration decides again."],
		standby: [`Put ${address} on standby?`, "The member hands over its jobs, entities and routed messages. It stays ready."],
		drain: [`Drain ${address}?`, "The member reports that it is not ready, finishes its jobs and leaves. It returns only after a restart."],
		leave: [`Make ${address} leave?`, "The member leaves without waiting for its jobs. It returns only after a restart."],
		down: [`Declare ${address} DOWN?`, "The member is removed. By default, it joins again if it still runs."],
	}[operation];
	confirm({ question, effect, warnings, send: () => write([address], { operation }) });
}

export function takeOver() {
	confirm({
		question: "Take over from the missing nodes?",
		effect: "You state that the missing nodes have ended. Jobs, locks and entities then continue without them.",
		warnings: () => ["If a missing node still runs behind a broken network, a job can run, or a lock can be held, on two members at once.",
			"First check on their machines, or with your platform, that the processes have ended."],
		send: () => write([], { operation: "take-over" }),
	});
}

export function moveSingleton(singleton) {
	confirm({
		question: `Move ${singleton}?`,
		effect: "Its owner stops it, and another member runs it.",
		send: async () => {
			const response = await write([], { operation: "move", singleton });
			if (response.status === 200) {
				// The dialog stays open, and shows what the move waits for.
				throw new Error((await response.json()).message);
			}
		},
	});
}

export function changeJob(operation, { id, name: job }, onAccepted) {
	const [question, effect] = {
		run: [`Run ${job} now?`, "Its owner starts a run, even if the job is paused. The schedule stays as it is."],
		pause: [`Pause ${job}?`, "Scheduled runs are skipped until you resume the job. A run that has started continues."],
		resume: [`Resume ${job}?`, "The job runs again when it is due. Skipped runs are not made up for."],
	}[operation];
	const command = { question, effect, send: () => write([], { operation, singleton: job }).then(onAccepted) };
	confirm(command);
	if (operation === "pause") {
		read("jobs", id).then(({ pauseDuration }) => pauseDuration, () => "It is unknown how long the pause lasts").then((duration) => {
			if (shown === command) {
				byId("effect").textContent = `${effect} ${duration}.`;
			}
		});
	}
}

/** Keeps the warnings true while the reader thinks about them. */
export function drawWarnings() {
	if (!byId("confirmation").open || shown.sending) {
		return;
	}
	const warnings = shown.warnings?.() ?? [];
	if (byId("warnings").textContent !== warnings.join("")) {
		byId("warnings").replaceChildren(...warnings.map((textContent) => Object.assign(document.createElement("p"), { textContent })));
	}
	byId("confirm").textContent = (warnings.length > 0) ? "Confirm anyway" : "Confirm";
}

function confirm(command) {
	shown = command;
	byId("question").textContent = command.question;
	byId("effect").textContent = command.effect;
	byId("cancel").textContent = "Cancel";
	byId("cancel").onclick = () => byId("confirmation").close();
	byId("confirm").onclick = () => send(command);
	drawProgress(command, "");
	byId("confirmation").showModal();
	drawWarnings();
}

async function send(command) {
	// A double click must not run a job twice.
	if (command.sending) {
		return;
	}
	command.sending = true;
	// Closing the dialog does not take the command back.
	byId("cancel").textContent = "Close";
	drawProgress(command, "");
	const failure = await command.send().then(() => "", (error) => error.message);
	command.sending = false;
	if (shown === command) {
		drawProgress(command, failure);
		failure ? byId("confirmation").showModal() : byId("confirmation").close();
	}
}

function drawProgress({ sending = false }, failure) {
	byId("failure").textContent = failure;
	byId("progress").textContent = sending ? "Waiting for the answer." : "";
	// A disabled button would lose the focus.
	byId("confirm").ariaDisabled = String(sending);
}
