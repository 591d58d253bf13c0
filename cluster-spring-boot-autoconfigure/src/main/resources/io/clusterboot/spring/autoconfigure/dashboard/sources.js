/**
 * Polls the endpoint, and knows which answers are current.
 *
 * An answer is current until a later request for it fails or is late, or until that happens to the request for the
 * cluster itself. Each part of the page names its source in the attribute data-source. While that source is not
 * current, the part has the attribute data-stale, and the style sheet hides it or takes its colours away.
 */
import { TIME_FORMAT } from "./panels.js";

/** A frozen member accepts requests, so waiting for their timeout would keep the page green. */
const LATE_MILLIS = 4_000;

export class Sources {

	#byName = new Map();
	#onChange;

	/**
	 * @param definitions for each name: load() returns the answer, draw(answer) shows it, and interval() is the pause
	 * before the next request. The source "cluster" stands for the connection
	 * @param onChange is called after each answer and each failure
	 */
	constructor(definitions, onChange) {
		Object.entries(definitions).forEach(([name, definition]) => this.#byName.set(name, { ...definition, name, state: "pending" }));
		this.#onChange = onChange;
	}

	/** Returns the last answer if it is current. */
	current(name) {
		return (this.#byName.get("cluster").state === "current" && this.#byName.get(name).state === "current") ? this.last(name) : undefined;
	}

	/** Returns the last answer, however old it is. */
	last(name) {
		return this.#byName.get(name).answer;
	}

	/** Returns the name and the error of each source that is "pending", "current" or "failed". */
	inState(state) {
		return [...this.#byName.values()].filter((source) => source.state === state).map(({ name, error }) => ({ name, error }));
	}

	async refresh(name) {
		const source = this.#byName.get(name);
		const request = source.request = Symbol();
		const isLatest = () => source.request === request;
		clearTimeout(source.timer);
		source.timer = setTimeout(() => this.#onFailure(source, new Error(`No answer has arrived within ${LATE_MILLIS / 1_000} s`)), LATE_MILLIS);
		const { answer, error } = await source.load().then((answer) => ({ answer }), (error) => ({ error }));
		if (!isLatest()) {
			return;
		}
		clearTimeout(source.timer);
		try {
			error ? this.#onFailure(source, error) : this.#onAnswer(source, answer);
		}
		catch (bug) {
			reportError(bug);
			this.#onFailure(source, new Error("The page cannot show the answer"));
		}
		finally {
			source.timer = setTimeout(() => this.refresh(name), source.interval());
		}
	}

	#onAnswer(source, answer) {
		const connects = source.name === "cluster" && source.state !== "current";
		Object.assign(source, { state: "current", answer, error: undefined, time: new Date() });
		source.draw(answer);
		if (connects) {
			for (const other of [...this.#byName.values()].filter((other) => other !== source)) {
				other.state = "pending";
				this.refresh(other.name);
			}
		}
		this.#publish();
	}

	#onFailure(source, error) {
		Object.assign(source, { state: "failed", error });
		this.#publish();
	}

	#publish() {
		for (const part of document.querySelectorAll("[data-source]")) {
			const { name, time } = this.#byName.get(part.dataset.source);
			if (this.current(name)) {
				delete part.dataset.stale;
			}
			else {
				part.dataset.stale = time ? `Out of date: last known state, from ${TIME_FORMAT.format(time)}` : "Not known yet";
			}
		}
		this.#onChange();
	}

}
