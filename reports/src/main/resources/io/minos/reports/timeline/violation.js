// A violation in terms of rows.
import { orderOfRecord } from './order.js';

/**
 * @typedef {object} Evidence
 * @property {import('./run.js').Violation} violation
 * @property {number[]} core the operations that contradict each other
 * @property {number[]} rows these, and the steps of the order
 * @property {number[]} impossible the operations whose responses cannot be
 * @property {import('./order.js').Order} [order]
 * @property {{from: number, to: number, label: string, because: string}[]} cycle
 * @property {number} [time] when it was seen
 */

/**
 * @param {import('./run.js').Run} run
 * @param {import('./run.js').Violation} violation
 * @param {import('./order.js').Order[]} objectOrders a violation without an order takes the one that is stuck at it
 * @returns {Evidence}
 */
export function evidenceOf({ operations, originNanos }, violation, objectOrders) {
  const { anomaly } = violation;
  const rowsOf = (/** @type {(number | undefined)[]} */ indices) =>
    [...new Set(indices.map(index => (index === undefined ? -1 : operations.rowOf(index))))].filter(row => row >= 0);
  const order = anomaly.linearization
    ? orderOfRecord(operations, anomaly.linearization)
    : objectOrders.find(one => one.blocked.some(({ row }) => anomaly.operations?.includes(operations.index[row])));
  const culprit = rowsOf([anomaly.impossible?.line ?? anomaly.impossible?.operation]);
  const blocked = order?.blocked.map(next => next.row) ?? [];
  // Of a violation that was not shrunk, the order knows better than the check where the contradiction is.
  const impossible = blocked.length === 0 || blocked.includes(culprit[0]) ? culprit : [...new Set(blocked)];
  const core = [
    ...new Set([
      ...rowsOf([...(anomaly.operations ?? []), ...(anomaly.calls?.map(call => call.index) ?? [])]),
      ...impossible,
    ]),
  ].sort((a, b) => operations.index[a] - operations.index[b]);
  const cycle = (anomaly.cycle ?? [])
    .map(({ from, to, dependency, because }) => ({
      from: operations.rowOf(from),
      to: operations.rowOf(to),
      label: dependency,
      because,
    }))
    .filter(arrow => arrow.from >= 0 && arrow.to >= 0);
  const seen = impossible[0] ?? core.at(-1);
  const time = seen === undefined ? anomaly.prelude && anomaly.prelude.seenNanos - originNanos : operations.end[seen];
  return {
    violation,
    core,
    rows: [...core, ...blocked, ...(order?.steps.map(step => step.row) ?? [])],
    impossible,
    order,
    cycle,
    time,
  };
}
