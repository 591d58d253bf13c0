/**
 * Requests quotes: one at a time, or 20 per second for different symbols.
 */

import { call, serving } from "./nodes.js";

const INTERVAL_MILLIS = 50;
const MAX_OPEN_REQUESTS = 8;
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
		try {
			const response = await call(serving()[0], `/quotes/${encodeURIComponent(symbol)}`);
			const answer = await response.json();
			if (!response.ok) {
				this.#show(`${answer.title}: ${answer.detail}`, true);
				return;
			}
			this.#count(answer.servedBy);
			if (showQuote) {
				this.#show(`${answer.symbol} costs ${answer.price.toFixed(2)}, served by ${answer.servedBy}.`, false);
			}
		}
		catch (error) {
			this.#show(`The node does not answer: ${error.message}`, true);
		}
		finally {
			this.#openRequests--;
		}
	}

	#count(member) {
		this.#served.set(member, (this.#served.get(member) ?? 0) + 1);
		this.#list.replaceChildren(...[...this.#served].sort().map(([address, count]) => {
			const line = document.createElement("li");
			const name = document.createElement("span");
			name.className = "code";
			name.textContent = address;
			line.append(name, ": ", count === 1 ? "1 quote" : `${count.toLocaleString("en")} quotes`);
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
