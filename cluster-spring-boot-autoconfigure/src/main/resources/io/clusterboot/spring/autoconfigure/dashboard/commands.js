/**
 * Sends commands after a confirmation.
 */
import { write } from "./endpoint.js";

export const COMMANDS_ALLOWED = document.body.dataset.commands === "true";

const byId = (id) => document.getElementById(id);

export function changeMember(operation, address) {
	const [question, effect] = {
		drain: [`Drain ${address}?`, "The node is no longer ready, finishes its jobs and leaves. It returns only after a restart."],
		leave: [`Make ${address} leave?`, "The node leaves without waiting for its jobs. It returns only after a restart."],
		down: [`Declare ${address} DOWN?`, "The member is removed. By default, it joins again if it still runs."],
	}[operation];
	confirm(question, effect, () => write([address], { operation }));
}

export function moveSingleton(singleton) {
	confirm(`Move ${singleton}?`, "Its owner stops it, and another member runs it.", () => write([], { operation: "move", singleton }));
}

function confirm(question, effect, send) {
	const dialog = byId("confirmation");
	byId("question").textContent = question;
	byId("effect").textContent = effect;
	byId("failure").textContent = "";
	byId("cancel").onclick = () => dialog.close();
	byId("confirm").onclick = () => send().then(() => dialog.close(), (error) => byId("failure").textContent = error.message);
	dialog.showModal();
}
