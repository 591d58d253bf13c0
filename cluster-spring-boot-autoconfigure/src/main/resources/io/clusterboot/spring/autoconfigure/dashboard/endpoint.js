/**
 * Calls the endpoint, whose path is the parent of this page.
 */
const BASE = location.origin + location.pathname.replace(/\/dashboard$/, "");
const TIMEOUT_MILLIS = 8_000;
/** What the endpoint answers in place of a value that the reader may not see. */
const HIDDEN_ANSWER = "****** (see management.endpoint.cluster.show-values)";
const LOGGED_OUT = "You are not logged in, or you lack the permission. Reload the page to log in";

export const HIDDEN = "******";

export async function read(...path) {
	const text = await (await request(path, {})).text();
	if (text.includes(HIDDEN_ANSWER)) {
		document.getElementById("hidden-values").hidden = false;
	}
	return JSON.parse(text.replaceAll(HIDDEN_ANSWER, HIDDEN));
}

export async function write(path, command) {
	const { csrfHeader, csrfToken } = document.body.dataset;
	const headers = { "Content-Type": "application/json", ...(csrfHeader && { [csrfHeader]: csrfToken }) };
	try {
		return await request(path, { method: "POST", headers, body: JSON.stringify(command) });
	}
	catch (error) {
		throw error.outcomeUnknown
			? new Error(`${error.message}. The command may still take effect, so check the history before you repeat it.`) : error;
	}
}

/** Its errors have the HTTP status, if any, and say whether the member may have handled the request. */
async function request(path, options) {
	const response = await fetch([BASE, ...path.map(encodeURIComponent)].join("/"),
		{ ...options, cache: "no-store", redirect: "manual", signal: AbortSignal.timeout(TIMEOUT_MILLIS) })
		.catch((cause) => {
			const message = (cause.name === "TimeoutError") ? `No answer has arrived within ${TIMEOUT_MILLIS / 1_000} s` : "The connection has failed";
			throw Object.assign(new Error(message, { cause }), { outcomeUnknown: true });
		});
	if (response.ok) {
		return response;
	}
	const { status } = response;
	if (response.type === "opaqueredirect" || status === 401 || status === 403) {
		throw Object.assign(new Error(LOGGED_OUT), { status });
	}
	// A proxy answers with a page of its own, and the error page of Spring Boot repeats the status.
	const problem = await response.json().catch(() => ({}));
	const explanation = !problem.status && problem.message;
	throw Object.assign(new Error(explanation || `The endpoint answers with status ${status}`), { status, outcomeUnknown: !explanation && status >= 500 });
}
