// Builds elements. Text only ever enters the page as text nodes.
import { visible } from './format.js';

/** @param {string} id */
export function byId(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error(`The page has no element "${id}".`);
  return found;
}

/** @param {string} id of an input or a select */
export function field(id) {
  return /** @type {HTMLInputElement} */ (byId(id));
}

/** @typedef {Node | string | false | undefined} Child */

/** @param {HTMLElement} parent @param {Child[]} children */
export function fill(parent, ...children) {
  parent.replaceChildren(
    ...children.flatMap(child => (!child ? [] : typeof child === 'string' ? visible(child) : child)),
  );
  return parent;
}

/** @param {string} name a tag, then classes after dots @param {Child[]} children */
export function element(name, ...children) {
  const [tag, ...classes] = name.split('.');
  const made = document.createElement(tag);
  made.classList.add(...classes);
  return fill(made, ...children);
}

/** @param {string} classes each after a dot @param {() => void} action @param {Child[]} children */
export function button(classes, action, ...children) {
  const made = element(`button${classes}`, ...children);
  made.addEventListener('click', action);
  return made;
}

/** @param {[string, string | false | undefined][]} pairs those without a value are skipped */
export function factList(pairs) {
  return element('dl', ...pairs.flatMap(([name, value]) => (value ? [element('dt', name), element('dd', value)] : [])));
}

/** @param {() => void} action */
export function closeButton(action) {
  const made = button('.close', action, '✕');
  made.setAttribute('aria-label', 'Close');
  return made;
}
