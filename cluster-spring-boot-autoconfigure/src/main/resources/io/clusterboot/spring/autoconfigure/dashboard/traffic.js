/**
 * Shows how many messages this node sends and receives.
 */

const MAX_ROWS = 20;

let previous = new Map();
let previousTime = 0;

/** Adds rates to the totals that the members count. The first totals have a rate of 0. */
export function withRates(totals) {
	const time = performance.now();
	const seconds = (time - previousTime) / 1_000;
	const key = ({ from, to }) => `${from} ${to}`;
	const traffic = totals.map((total) => {
		const before = previous.get(key(total)) ?? total;
		// A member that restarts counts from 0 again.
		const rate = (count) => Math.max(0, total[count] - before[count]) / seconds;
		return { ...total, messagesPerSecond: rate("messages"), bytesPerSecond: rate("bytes") };
	});
	previous = new Map(totals.map((total) => [key(total), total]));
	previousTime = time;
	return traffic;
}

export function drawTraffic(body, hint, traffic) {
	hint.hidden = traffic.length > 0;
	const busiest = new Set(traffic.toSorted((one, other) => other.messagesPerSecond - one.messagesPerSecond).slice(0, MAX_ROWS));
	body.replaceChildren(...traffic.filter((total) => busiest.has(total)).map(({ from, to, messagesPerSecond, bytesPerSecond, messages }) => {
		const row = document.createElement("tr");
		row.append(cell("th", "code", from), cell("td", "code", to), cell("td", "number", formatRate(messagesPerSecond)),
			cell("td", "number", formatRate(bytesPerSecond)), cell("td", "number", messages.toLocaleString("en")));
		row.firstElementChild.scope = "row";
		return row;
	}));
}

/** Formats a rate below 10 with one decimal place, and others without. */
export function formatRate(rate) {
	return (rate === 0 || rate >= 10) ? Math.round(rate).toLocaleString("en") : rate.toFixed(1);
}

function cell(name, className, text) {
	const created = document.createElement(name);
	created.className = className;
	created.textContent = text;
	return created;
}
