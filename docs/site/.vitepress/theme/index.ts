import { onContentUpdated, type Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import './style.css';

// The search field takes 64 characters, which would cut a pasted log line before its message.
if (!import.meta.env.SSR) {
  document.addEventListener('focusin', () => document.getElementById('localsearch-input')?.removeAttribute('maxlength'));
}

/** Scrolls the menu to the entry of the current page, unless that is in sight below the top bar. */
function showCurrentEntry(): void {
  const menu = document.querySelector('.VPSidebar');
  const entry = menu?.querySelector('.is-active')?.getBoundingClientRect();
  if (menu && entry && (entry.top < parseFloat(getComputedStyle(menu).paddingTop) || entry.bottom > menu.clientHeight)) {
    menu.scrollTop += entry.top - menu.clientHeight / 2;
  }
}

export default {
  extends: DefaultTheme,
  // The menu marks the entry and opens its section after the content has changed.
  setup: () => onContentUpdated(() => requestAnimationFrame(showCurrentEntry)),
} satisfies Theme;
