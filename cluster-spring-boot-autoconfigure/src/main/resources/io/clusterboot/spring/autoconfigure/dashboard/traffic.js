/**
 * Shows how many messages this member sends and receives.
 */
import { code, drawItems, element, row } from "./panels.js";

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
	const rows = traffic.filter((total) => busiest.has(total)).map(({ from, to, messagesPerSecond, bytesPerSecond, messages }) =>
		[from, to, formatRate(messagesPerSecond), formatRate(bytesPerSecond), messages.toLocaleString("en")]);
	drawItems(body, rows, ([from, to, ...figures]) =>
		row(code(from), element("td", "", code(to)), ...figures.map((figure) => element("td", "number", figure))));
}

/** Formats a rate below 10 with one decimal place, and others without. */
export function formatRate(rate) {
	return (rate === 0 || rate >= 10) ? Math.round(rate).toLocaleString("en") : rate.toFixed(1);
}
