// An order of operations with its states, and where on the axis each takes effect.
import { INFO } from './table.js';

/**
 * @typedef {object} Order
 * @property {number} omitted earlier steps that are not listed
 * @property {string} before the state before the first step
 * @property {{row: number, states: string[]}[]} steps
 * @property {{row: number, why: string}[]} blocked what would have to come next and cannot
 * @typedef {{row: number, at: number, states: string[]}} Point
 */

/** So many later steps are counted when a step leaves them room. */
const LOOK_AHEAD = 16;

/**
 * @param {import('./table.js').Table} operations
 * @param {import('./run.js').Linearization} recorded
 * @returns {Order}
 */
export function orderOfRecord(operations, recorded) {
  /** @template {{operation: number}} T @param {T[]} all */
  const withRows = (all = []) =>
    all.map(one => ({ ...one, row: operations.rowOf(one.operation) })).filter(one => one.row >= 0);
  return { ...recorded, steps: withRows(recorded.steps), blocked: withRows(recorded.blocked) };
}

/**
 * Joins states, and names their common subject once: "x is 1 or 2".
 * @param {string[]} states
 */
export function eitherOf(states) {
  const subject = /^\S+ is /.exec(states[0])?.[0] ?? '';
  const common = states.every(state => state.startsWith(subject) && !state.includes(', '));
  return states.map((state, i) => (i > 0 && common ? state.slice(subject.length) : state)).join(' or ');
}

/**
 * Places each step that is shown within its operation, and after the step before.
 * @param {Order} order
 * @param {import('./axis.js').Axis} axis
 * @param {import('./lanes.js').Layout} layout
 * @param {Uint8Array} outcome
 * @returns {{steps: Point[], blocked: Point[]}}
 */
export function pointsOf(order, { start, end }, { laneOf }, outcome) {
  const steps = order.steps.filter(step => laneOf[step.row] >= 0);
  const blocked = [...new Set(order.blocked.map(next => next.row))].filter(row => laneOf[row] >= 0);
  // An indeterminate operation may take effect after its client gave up.
  const deadline = (/** @type {number} */ row) => (outcome[row] === INFO ? Infinity : end[row]);
  const latest = new Float64Array(steps.length + 1);
  latest[steps.length] = Math.min(...blocked.map(deadline));
  for (let i = steps.length - 1; i >= 0; i--) latest[i] = Math.min(latest[i + 1], deadline(steps[i].row));
  let at = -Infinity;
  const placed = steps.map(({ row, states }, i) => {
    const earliest = Math.max(at, start[row]);
    const limit = Math.max(
      earliest,
      Math.min(latest[i], end[row] > earliest ? end[row] : earliest + end[row] - start[row]),
    );
    const waiting = steps.slice(i + 1, i + LOOK_AHEAD).filter(step => start[step.row] < limit).length;
    at = earliest + (limit - earliest) / (waiting + 2);
    return { row, at, states };
  });
  const middle = (/** @type {number} */ row) => (Math.max(at, start[row]) + Math.max(at, end[row])) / 2;
  return { steps: placed, blocked: blocked.map(row => ({ row, at: middle(row), states: [] })) };
}

/**
 * Says what an order makes of one operation.
 * @param {Order | undefined} order
 * @param {number} row
 * @returns {[string, string][]}
 */
export function statesAround(order, row) {
  if (!order) return [];
  const place = order.steps.findIndex(step => step.row === row);
  const whys = order.blocked.filter(next => next.row === row).map(next => next.why);
  if (place < 0 && whys.length === 0) return [['Order', 'not among its steps']];
  const before = order.steps[(place < 0 ? order.steps.length : place) - 1]?.states ?? [order.before];
  return [
    ['State before', eitherOf(before)],
    place < 0 ? ['Impossible', whys.join('; ')] : ['State after', eitherOf(order.steps[place].states)],
  ];
}
