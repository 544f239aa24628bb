// The view, and its form in the address's fragment.

/**
 * @typedef {object} View
 * @property {number} violation its number, from 1; 0 if none is open
 * @property {string} scope "violation" shows only the violation's operations; else "all"
 * @property {string} text
 * @property {string} key
 * @property {string} node
 * @property {string} kind
 * @property {string} outcome
 * @property {string} lanes "client" or "node"
 * @property {string} axis "time" or "order"
 * @property {string} op the index of the selected operation
 * @property {string} log the row of the selected log line
 * @property {string} mark the number of the selected fault, leader or restart
 * @typedef {[from: number, to: number]} Extent
 */

export const NO_FILTER = { scope: 'all', text: '', key: '', node: '', kind: '', outcome: '' };
export const NO_SELECTION = { op: '', log: '', mark: '' };

/**
 * A violation opens at its own operations, spread evenly.
 * @param {number} violation
 * @returns {View}
 */
export function defaultView(violation) {
  const view = { violation, ...NO_FILTER, lanes: 'client', axis: 'time', ...NO_SELECTION };
  return violation ? { ...view, scope: 'violation', axis: 'order' } : view;
}

/**
 * What an address lacks, or has wrong, gets its default.
 * @param {string} fragment
 * @param {import('./run.js').Run} run
 * @returns {{view: View, extent?: Extent}}
 */
export function parseView(fragment, run) {
  const given = new URLSearchParams(fragment.replace(/^#/, ''));
  const number = Number(given.get('violation'));
  const defaults = defaultView(run.violations[number - 1] ? number : 0);
  const view = {
    ...defaults,
    ...Object.fromEntries([...given].filter(([name]) => name !== 'violation' && Object.hasOwn(defaults, name))),
  };
  view.lanes = view.lanes === 'node' ? 'node' : 'client';
  view.axis = view.axis === 'order' || !run.timed ? 'order' : 'time';
  view.scope = view.violation && view.scope === 'violation' ? 'violation' : 'all';
  const [from, to] = ['from', 'to'].map(name => parseFloat(given.get(name) ?? '') * unitOf(view));
  return { view, extent: from < to && Number.isFinite(to - from) ? [from, to] : undefined };
}

/** @param {View} view @param {Extent} [extent] */
export function formatView(view, extent) {
  const defaults = new Map(Object.entries(defaultView(view.violation)));
  const pairs = Object.entries(view).filter(([name, value]) =>
    name === 'violation' ? value : value !== defaults.get(name),
  );
  const ends = (extent ?? []).map((end, i) => [
    i ? 'to' : 'from',
    Number((end / unitOf(view)).toFixed(view.axis === 'time' ? 7 : 2)),
  ]);
  return `#${new URLSearchParams([...pairs, ...ends].map(pair => pair.map(String))).toString().replaceAll('%2F', '/')}`;
}

/**
 * Times in an address are in seconds.
 * @param {View} view
 */
function unitOf(view) {
  return view.axis === 'time' ? 1e9 : 1;
}
