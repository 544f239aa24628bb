// Draws the whole run in one strip: the rate of the operations that are shown, faults, violations and the window.
import { GUTTER } from './scene.js';
import { clamp } from './sorted.js';
import { EVENT } from './table.js';

/** @typedef {import('./scene.js').Scene} Scene */

const OVERVIEW_HEIGHT = 46;
const BIN_WIDTH = 3;
/** @type {import('./canvas.js').Colour[]} */
const BIN_COLOURS = ['ok-area', 'fail', 'info'];

/** @type {{rows?: Int32Array, counts: Int32Array, most: number}} */
let histogram = { counts: new Int32Array(0), most: 1 };

/** @param {Scene} scene @param {number} bins */
function histogramOf({ rows, run }, bins) {
  if (histogram.rows === rows && histogram.counts.length === 3 * bins) return histogram;
  const { start, outcome } = run.operations;
  const counts = new Int32Array(3 * bins);
  const scale = (bins - 0.001) / (run.last - run.first);
  for (let i = 0; i < rows.length; i++) {
    const row = rows[i];
    if (outcome[row] !== EVENT) counts[3 * Math.floor((start[row] - run.first) * scale) + outcome[row]]++;
  }
  let most = 1;
  for (let i = 0; i < counts.length; i += 3) most = Math.max(most, counts[i] + counts[i + 1] + counts[i + 2]);
  return (histogram = { rows, counts, most });
}

/**
 * Returns the time at a pixel of the overview.
 * @param {Scene} scene
 * @param {number} x
 */
export function overviewTime({ run, width }, x) {
  return run.first + clamp((x - GUTTER) / (width - GUTTER), 0, 1) * (run.last - run.first);
}

/** @param {import('./canvas.js').Pen} pen @param {Scene} scene */
export function paintOverview(pen, scene) {
  const { run, width, axis } = scene;
  const x = (/** @type {number} */ time) => GUTTER + ((time - run.first) / (run.last - run.first)) * (width - GUTTER);
  const floor = OVERVIEW_HEIGHT - 4;
  pen.begin(width, OVERVIEW_HEIGHT);
  for (const { type, from, to } of scene.marks)
    if (type === 'fault') pen.box('fault-wash', x(from), 3, x(to) - x(from), floor - 3);
  const bins = Math.max(1, Math.floor((width - GUTTER) / BIN_WIDTH));
  const { counts, most } = histogramOf(scene, bins);
  for (let bin = 0; bin < bins; bin++) {
    let top = floor;
    BIN_COLOURS.forEach((colour, outcome) => {
      const count = counts[3 * bin + outcome];
      const height = count && Math.max(2, (count / most) * (floor - 12));
      if (count)
        pen.box(colour, GUTTER + Math.round((bin * (width - GUTTER)) / bins), (top -= height), BIN_WIDTH, height);
    });
  }
  if (!scene.showsAll) {
    const [left, right] = [x(axis.time(scene.from)), x(axis.time(scene.to))];
    pen.frame('ink', Math.round(left) - 2, 2, Math.round(right) + 2, floor + 2, 1.5);
  }
  for (const { time } of scene.violations) {
    if (time === undefined) continue;
    const tip = Math.min(x(time), width - 5);
    pen.shape('impossible', [
      [tip - 5, 2],
      [tip + 5, 2],
      [tip, 11],
    ]);
  }
  pen.text('muted', 'whole run', 14, OVERVIEW_HEIGHT / 2, GUTTER - 18);
  pen.box('line', 0, OVERVIEW_HEIGHT - 1, width, 1);
}
