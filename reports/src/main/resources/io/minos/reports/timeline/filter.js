// Decides which operations and log lines a view shows.
import { OUTCOMES } from './table.js';

/**
 * @typedef {import('./table.js').Table} Table
 * @typedef {import('./table.js').Access} Access
 * @typedef {import('./view.js').View} View
 * @typedef {(share: number) => boolean} Progress
 */

/** @param {string} text */
function literal(text) {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

/**
 * Returns a text as it stands within a JSON string.
 * @param {string} text
 */
function asInJson(text) {
  return JSON.stringify(text).slice(1, -1);
}

/**
 * Visits the operations on a key, or on the keys of a prefix that ends with a star, with their accesses to it.
 * @param {Table} operations
 * @param {string} key
 * @param {(row: number, accesses: Access[]) => void} visit
 * @param {Progress} [goOn]
 */
export function scanKey(operations, key, visit, goOn) {
  const prefix = key.endsWith('*');
  const name = prefix ? key.slice(0, -1) : key;
  const covering = Array.from({ length: name.length + 1 }, (_, length) => literal(asInJson(name.slice(0, length))));
  const candidates = new RegExp(
    `\\["(?:\\w","${literal(asInJson(name))}${prefix ? '' : '"'}|p","(?:${covering.join('|')})")`,
    'gi',
  );
  return operations.scan(
    'words',
    candidates,
    (row, line) => {
      const accesses = /** @type {Access[]} */ (JSON.parse(line)[1]).filter(
        ([type, other]) =>
          other === name || (prefix && other.startsWith(name)) || (type === 'p' && name.startsWith(other)),
      );
      if (accesses.length) visit(row, accesses);
    },
    goOn,
  );
}

/**
 * Returns 1 for each row whose label or raw lines contain a text, in any case.
 * @param {Table} table
 * @param {string} text
 * @param {Progress} goOn
 */
async function containing(table, text, goOn) {
  const found = new Uint8Array(table.size);
  const pattern = new RegExp([...new Set([text, asInJson(text)])].map(literal).join('|'), 'gi');
  await table.scan(
    'words',
    pattern,
    (row, line) => {
      if (JSON.parse(line)[0]?.toLowerCase().includes(text.toLowerCase())) found[row] = 1;
    },
    share => goOn(share / 4),
  );
  await table.scan(
    'lines',
    pattern,
    row => (found[row] = 1),
    share => goOn((1 + 3 * share) / 4),
  );
  return found;
}

/**
 * Returns the rows to show, in ascending order.
 * @param {Table} operations
 * @param {View} view
 * @param {number[] | undefined} only
 * @param {Progress} goOn
 */
export async function shownOperations(operations, view, only, goOn) {
  /** @type {((row: number) => unknown)[]} */
  const tests = [];
  if (only) tests.push(Set.prototype.has.bind(new Set(only)));
  for (const name of /** @type {const} */ (['node', 'kind'])) {
    const id = operations[name].known.get(view[name]);
    if (view[name]) tests.push(row => operations[name].ids[row] === id);
  }
  if (view.outcome) tests.push(row => OUTCOMES[operations.outcome[row]] === view.outcome);
  if (view.key) {
    const onKey = new Uint8Array(operations.size);
    // Every watch of a prefix would match; only its responses say something about one key.
    const skipped = view.key.endsWith('*') ? undefined : 'watch';
    await scanKey(operations, view.key, row => (onKey[row] = Number(operations.kind.of(row) !== skipped)), goOn);
    tests.push(row => onKey[row]);
  }
  if (view.text) {
    const found = await containing(operations, view.text, goOn);
    tests.push(row => found[row]);
  }
  const rows = new Int32Array(operations.size);
  let count = 0;
  for (let row = 0; row < rows.length; row++) {
    if (tests.length === 0 || tests.every(test => test(row))) rows[count++] = row;
  }
  return rows.subarray(0, count);
}

/**
 * Returns the log lines to show, in the order of time.
 * @param {Table} logs
 * @param {View} view
 * @param {Progress} goOn
 */
export async function shownLogLines(logs, view, goOn) {
  const found = view.text ? await containing(logs, view.text, goOn) : undefined;
  return Array.from(logs.start.keys())
    .filter(row => (!found || found[row]) && (!view.node || logs.node.of(row) === view.node))
    .sort((a, b) => logs.start[a] - logs.start[b] || a - b);
}
