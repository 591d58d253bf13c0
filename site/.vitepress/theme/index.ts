import DefaultTheme from 'vitepress/theme-without-fonts';
import './style.css';

// The search field takes 64 characters, which would cut a pasted log line before its message.
if (!import.meta.env.SSR) {
  document.addEventListener('focusin', () => document.getElementById('localsearch-input')?.removeAttribute('maxlength'));
}

export default DefaultTheme;
