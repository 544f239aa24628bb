// The two horizontal axes: real time, and the order of the events that are shown.
import { clamp, firstWhere } from './sorted.js';

/**
 * @typedef {object} Axis
 * @property {Float64Array} start the position of each row that is shown
 * @property {Float64Array} end
 * @property {number} first
 * @property {number} last
 * @property {number} spanMin the narrowest window
 * @property {(time: number) => number} position
 * @property {(position: number) => number} time
 */

/**
 * The gap between an invocation and a completion is wider than others, so that every operation has room for a label.
 */
const LABEL_GAP = 4;
const ORDER_MARGIN = 1.5;

/** @param {import('./run.js').Run} run @returns {Axis} */
export function timeAxis({ operations, first, last }) {
  return {
    start: operations.start,
    end: operations.end,
    first,
    last,
    spanMin: 1e4,
    position: time => time,
    time: at => at,
  };
}

/**
 * Operations overlap on this axis exactly if they were concurrent, however short or long they took.
 * @param {import('./run.js').Run} run
 * @param {Int32Array} rows
 * @returns {Axis}
 */
export function orderAxis(run, rows) {
  const { operations } = run;
  const start = new Float64Array(operations.size);
  const end = new Float64Array(operations.size);
  const positions = new Float64Array(2 * rows.length + 2);
  const times = new Float64Array(positions.length);
  const invoked = byInvocation(operations.index, rows);
  let count = 0;
  let at = 0;
  /** @param {number} gap @param {number} time */
  const advance = (gap, time) => {
    times[count] = time;
    return (positions[count++] = at += gap);
  };
  advance(0, run.first);
  let next = 0;
  for (const row of rows) {
    const before = next;
    for (; next < invoked.length && operations.index[invoked[next]] <= operations.endIndex[row]; next++) {
      start[invoked[next]] = advance(count === 1 ? ORDER_MARGIN : 1, operations.start[invoked[next]]);
    }
    const instant = operations.index[row] === operations.endIndex[row];
    end[row] = instant ? start[row] : advance(next > before ? LABEL_GAP : 1, operations.end[row]);
  }
  advance(LABEL_GAP, run.last);
  const [xs, ts] = [positions.subarray(0, count), times.subarray(0, count)];
  return {
    start,
    end,
    first: 0,
    last: at,
    spanMin: 2,
    position: time => interpolate(time, ts, xs),
    time: position => interpolate(position, xs, ts),
  };
}

/**
 * Rows are in the order of completion, so most are near their place.
 * @param {Float64Array} index
 * @param {Int32Array} rows
 */
function byInvocation(index, rows) {
  const sorted = new Int32Array(rows.length);
  for (let i = 0; i < rows.length; i++) {
    const invoked = index[rows[i]];
    const near = Math.max(0, i - 64);
    const place = firstWhere(
      near > 0 && index[sorted[near]] > invoked ? 0 : near,
      i,
      other => index[sorted[other]] > invoked,
    );
    if (place < i) sorted.copyWithin(place + 1, place, i);
    sorted[place] = rows[i];
  }
  return sorted;
}

/** @param {number} x @param {Float64Array} xs ascending @param {Float64Array} ys */
function interpolate(x, xs, ys) {
  const high = firstWhere(1, xs.length - 1, place => xs[place] >= x);
  const share = clamp((x - xs[high - 1]) / (xs[high] - xs[high - 1] || 1), 0, 1);
  return ys[high - 1] + share * (ys[high] - ys[high - 1]);
}
