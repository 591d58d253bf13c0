/**
 * Posts lines to this member, and shows the lines that are posted to any member.
 */

const form = document.querySelector("#chat-form");
const status = document.querySelector("#status");

const events = new EventSource("chat");
events.onopen = () => status.textContent = "Connected";
events.onerror = () => status.textContent = "Not connected";
events.onmessage = (event) => {
	const line = document.createElement("li");
	line.textContent = JSON.parse(event.data).text;
	document.querySelector("#lines").append(line);
};

form.addEventListener("submit", async (event) => {
	event.preventDefault();
	const body = JSON.stringify({ text: form.elements.text.value });
	const sent = await fetch("chat", { method: "POST", headers: { "Content-Type": "application/json" }, body })
		.then((response) => response.ok, () => false);
	status.textContent = sent ? "Sent" : "Not sent";
	if (sent) {
		form.reset();
	}
});
