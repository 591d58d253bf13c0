import type { DefaultTheme } from 'vitepress';
import { entriesAsSections } from './entries.js';

// The functions of miniSearch are sent to the browser as text, so they can use nothing else of this file.
export const search: DefaultTheme.Config['search'] = {
  provider: 'local',
  options: {
    _render: (source, env, md) => entriesAsSections(md.render(source, env)),
    miniSearch: {
      options: {
        // Pairs of words rank a phrase above its scattered words, and the id of a log line also counts as a whole. In a
        // pasted log line, the numbers mean nothing, and neither does what Spring Boot writes before the message.
        tokenize(text) {
          const message = text.replace(/^\s*\d{4}-\d\d-\d\d.*? : /, '');
          const ids = message.match(/\b[a-z]+(\.[a-z][a-z-]+)+/g) ?? [];
          const words = message.match(/\p{L}[\p{L}\p{N}]*/gu) ?? [];
          return [...ids, ...words.flatMap((word, index) => (index === 0 ? [word] : [`${words[index - 1]} ${word}`, word]))]
            .filter((term) => !/^(an?|and|as|at|be|by|for|in|is|it|no|not|of|on|or|that|the|this|to)$/i.test(term));
        },
      },
      searchOptions: {
        prefix: (term, index, terms) => index === terms.length - 1 && term.length > 1,
        fuzzy: (term) => (term.length > 5 && !term.includes(' ') ? 1 : false),
        // Guides come first. An entry counts only for a phrase, or its short text would win for each of its words.
        boostDocument(id: string, term) {
          // A type comes first for its name, even if that is a common word.
          if (id.endsWith(`/types.html#entry-${term}`)) return 5;
          if (id.includes('/types.html')) return 0.2;
          if (id.includes('#entry-')) return term.includes(' ') ? 2 : 0.2;
          if (/\/(internals|measurements)\/|CHANGELOG|upgrading/.test(id)) return 0.4;
          return /\/(guides|concepts)\//.test(id) ? 1.5 : 1;
        },
      },
    },
  },
};
