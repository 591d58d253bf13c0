/**
 * Requests quotes: one at a time, or 20 per second for different symbols.
 */

import { call, failure, serving } from "./members.js";

const INTERVAL_MILLIS = 50;
/** A browser opens six connections to a member, and the other cards need some of them. */
const MAX_OPEN_REQUESTS = 4;
const SYMBOLS = ["ACME", "APERTURE", "BLUTH", "CYBERDYNE", "DUFF", "GLOBEX", "GRINGOTTS", "HOOLI", "INITECH", "MONARCH", "OSCORP",
	"PIEDPIPER", "SIRIUS", "SOYLENT", "STARK", "TYRELL", "UMBRELLA", "VANDELAY", "WAYNE", "WONKA"];

class Quotes {

	#output;
	#list;
	#served = new Map();
	#openRequests = 0;
	#next = 0;
	#timer = 0;

	constructor(form, output, list) {
		this.#output = output;
		this.#list = list;
		form.addEventListener("submit", (event) => {
			event.preventDefault();
			this.#request(form.elements.symbol.value, true);
		});
		form.elements.continuous.addEventListener("change", (event) => {
			clearInterval(this.#timer);
			if (event.target.checked) {
				this.#timer = setInterval(() => this.#requestNext(), INTERVAL_MILLIS);
			}
		});
	}

	#requestNext() {
		if (this.#openRequests < MAX_OPEN_REQUESTS) {
			this.#request(SYMBOLS[this.#next++ % SYMBOLS.length], false);
		}
	}

	async #request(symbol, showQuote) {
		this.#openRequests++;
		const member = serving()[0];
		try {
			const response = await call(member, `/quotes/${encodeURIComponent(symbol)}`);
			if (!response.ok) {
				this.#show(await failure(member, response), true);
				return;
			}
			const answer = await response.json();
			this.#count(answer.servedBy);
			if (showQuote) {
				this.#show(`${answer.symbol} costs ${answer.price.toFixed(2)}, served by ${answer.servedBy}.`, false);
			}
			else if (this.#output.classList.contains("bad")) {
				this.#show("", false);
			}
		}
		catch {
			this.#show(await failure(member), true);
		}
		finally {
			this.#openRequests--;
		}
	}

	#count(member) {
		this.#served.set(member, (this.#served.get(member) ?? 0) + 1);
		this.#list.replaceChildren(...[...this.#served].sort().map(([address, count]) => {
			const line = document.createElement("li");
			line.textContent = `${address}: ${count.toLocaleString("en")} ${count === 1 ? "quote" : "quotes"}`;
			return line;
		}));
	}

	#show(text, failed) {
		this.#output.classList.toggle("bad", failed);
		if (this.#output.textContent !== text) {
			this.#output.textContent = text;
		}
	}

}

new Quotes(...["quote-form", "quote", "served"].map((id) => document.getElementById(id)));
