// Finds what lies under the pointer.
import { AXIS_HEIGHT, STRIP_HEIGHT } from './paint-cluster.js';
import { GUTTER } from './scene.js';
import { firstWhere } from './sorted.js';

/**
 * @typedef {import('./scene.js').Scene} Scene
 * @typedef {{row?: number, log?: number, mark?: number}} Hit
 */

const HIT_PIXELS = 5;

/**
 * Returns the nearest of rows that do not overlap, if it is near enough.
 * @param {ArrayLike<number>} rows
 * @param {number} x
 * @param {(row: number) => number} left
 * @param {(row: number) => number} right
 */
function nearest(rows, x, left, right) {
  const after = firstWhere(0, rows.length, place => right(rows[place]) >= x);
  const distance = (/** @type {number} */ row) => Math.max(0, left(row) - x, x - right(row));
  return [rows[after], rows[after - 1]]
    .filter(row => row !== undefined && distance(row) <= HIT_PIXELS)
    .sort((a, b) => distance(a) - distance(b))
    .at(0);
}

/** @param {Scene} scene @param {number} x @param {number} y @returns {Hit} */
export function hitInLanes(scene, x, y) {
  const place = Math.floor((y + scene.scrollTop - 4) / scene.laneHeight);
  const lane = scene.layout.lanes[place];
  if (!lane || x < GUTTER || Math.abs(y - scene.y(place)) > scene.barHeight / 2 + HIT_PIXELS) return {};
  const [call, event] = [lane.calls, lane.events].map(({ rows }) =>
    nearest(
      rows,
      x,
      row => scene.x(scene.axis.start[row]),
      row => scene.x(scene.axis.end[row]),
    ),
  );
  return { row: y >= scene.y(place) ? (event ?? call) : (call ?? event) };
}

/** @param {Scene} scene @param {number} x @param {number} y @returns {Hit} */
export function hitInCluster(scene, x, y) {
  const strip = scene.strips[Math.floor((y - AXIS_HEIGHT) / STRIP_HEIGHT)];
  if (!strip || x < GUTTER) return {};
  const mark = strip.marks
    .filter(({ from, to }) => {
      const slack = to > from ? 1 : HIT_PIXELS;
      return scene.xOfTime(from) - slack <= x && x <= scene.xOfTime(to) + slack;
    })
    .at(-1);
  const at = (/** @type {number} */ line) => scene.xOfTime(scene.run.logs.start[line]);
  const log = nearest(scene.logLinesByNode.get(strip.node ?? '') ?? [], x, at, at);
  if (!mark || (log !== undefined && mark.to > mark.from)) return { log };
  return mark.row === undefined ? { mark: scene.marks.indexOf(mark) } : { row: mark.row };
}
