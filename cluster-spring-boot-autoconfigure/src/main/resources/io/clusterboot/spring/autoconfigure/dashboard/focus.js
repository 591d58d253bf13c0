/**
 * Keeps the keyboard focus on a control while the page replaces or moves that control. A control has its identity in
 * the attribute data-focus. While the page has no such control, its card has the focus.
 */

let last = null;

document.addEventListener("focusin", ({ target }) => {
	if (!target.closest("dialog") && target !== last?.card) {
		last = target.dataset.focus ? { id: target.dataset.focus, card: target.closest(".card") ?? document.getElementById("verdict") } : null;
	}
});
document.addEventListener("pointerdown", ({ target }) => {
	if (!target.closest("dialog, [data-focus]")) {
		last = null;
	}
});
document.addEventListener("close", restoreFocus, true);

export function restoreFocus() {
	const active = document.activeElement;
	if (!last || document.querySelector("dialog[open]") || (active !== document.body && active !== last.card && active.checkVisibility())) {
		return;
	}
	const control = [...document.querySelectorAll("[data-focus]")].find((found) => found.dataset.focus === last.id && found.checkVisibility());
	last.card.tabIndex = -1;
	(control ?? last.card).focus({ preventScroll: true });
}
