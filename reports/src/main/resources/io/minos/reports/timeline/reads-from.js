// Finds the write whose value an operation saw.
import { scanKey } from './filter.js';
import { EVENT, FAIL, OK } from './table.js';

/**
 * @typedef {import('./table.js').Access} Access
 * @typedef {{rows: number[], remark: string}} Writers the most likely first
 */

const WRITERS_MAX = 4;

/**
 * Returns the values that an operation saw, except those that it wrote itself.
 * @param {number} outcome
 * @param {Access[]} accesses
 * @param {unknown} kvs of the response to a range
 * @returns {Access[]}
 */
export function valuesSeen(outcome, accesses, kvs) {
  if (outcome !== OK && outcome !== EVENT) return [];
  const ranged = Array.isArray(kvs)
    ? kvs.map(kv => /** @type {Access} */ (['s', String(kv.key), String(kv.value), Number(kv.mod ?? 0)]))
    : [];
  const isOwn = (/** @type {Access} */ [, key, value], /** @type {number} */ place) =>
    accesses.slice(0, place).some(before => 'wa'.includes(before[0]) && before[1] === key && before[2] === value);
  return [...accesses.filter((access, place) => 'rs'.includes(access[0]) && !isOwn(access, place)), ...ranged];
}

/**
 * @param {import('./table.js').Table} operations
 * @param {number} reader
 * @param {Access} seen
 * @param {boolean} foreign whether another tool recorded the history; its objects need not be registers
 * @returns {Promise<Writers>}
 */
export async function writersOf(operations, reader, [type, key, value, revision], foreign) {
  const { index, endIndex, outcome } = operations;
  /** @type {{row: number, revision: number}[]} */
  const writes = [];
  const types = new Set();
  await scanKey(operations, key, (row, accesses) => {
    accesses.forEach(access => access[1] === key && types.add(access[0]));
    const write = accesses.find(access => 'wa'.includes(access[0]) && access[1] === key && access[2] === value);
    if (write && row !== reader) writes.push({ row, revision: write[3] });
  });
  // An element comes from one addition, and a register's value from one write. A sum or an appended text does not.
  const traceable = type === 's' ? types.has('a') : !types.has('a') && !types.has('x');
  if (foreign && value !== null && !traceable)
    return { rows: [], remark: 'This object is no plain register, so its state is not traced to one write.' };
  const exact = revision ? writes.filter(write => write.revision === revision) : [];
  const agreeing = writes.filter(write => !revision || !write.revision);
  const rows = (exact.length ? exact : agreeing.length ? agreeing : writes).map(write => write.row).reverse();
  const possible = rows.filter(row => outcome[row] !== FAIL && index[row] < endIndex[reader]);
  // A write that ended before another of the same value began cannot be the one, if that other ended before the read.
  const overwrites = !foreign || type !== 's';
  const settled = possible.find(row => overwrites && outcome[row] === OK && endIndex[row] < index[reader]);
  const live = possible
    .filter(row => settled === undefined || outcome[row] !== OK || endIndex[row] > index[settled])
    .sort((a, b) => Number(outcome[a] !== OK) - Number(outcome[b] !== OK));
  if (live.length) {
    return {
      rows: live.slice(0, WRITERS_MAX),
      remark: live.length > 1 ? `Any of ${live.length} writes may have left this value.` : '',
    };
  }
  if (value === null) return { rows: [], remark: 'Nothing had deleted it: that is its initial state.' };
  const remark = rows.length
    ? 'It was written only by operations that failed or began later.'
    : 'No operation wrote this value.';
  return { rows: rows.slice(-WRITERS_MAX), remark };
}
