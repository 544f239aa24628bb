// TimelineScriptsTest copies this file to reports/target/npm, where ESLint is installed.
import js from '@eslint/js';

const MARKUP = 'Text from stores stays text: build elements with dom.js.';

export default [js.configs.recommended, {
  rules: {
    'no-undef': 'off', // TypeScript checks that, and knows the browser's globals
    'eqeqeq': 'error',
    'no-var': 'error',
    'prefer-const': 'error',
    'no-shadow': 'error',
    'no-eval': 'error',
    'no-implied-eval': 'error',
    'no-new-func': 'error',
    'max-lines-per-function': ['error', 70],
    'max-len': ['error', 120],
    'no-restricted-properties': ['error',
      ...['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'setHTMLUnsafe'].map(property => ({ property, message: MARKUP })),
      { object: 'document', property: 'write', message: MARKUP }],
    'no-restricted-globals': ['error', 'fetch', 'XMLHttpRequest', 'WebSocket', 'EventSource'],
  },
}];
