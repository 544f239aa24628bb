// Draws the axis, and below it the cluster: phases, faults, leaders, compactions, and each node with its log.
import { roundStep } from './format.js';
import { GUTTER } from './scene.js';
import { clamp, firstWhere } from './sorted.js';

/**
 * @typedef {import('./canvas.js').Pen} Pen
 * @typedef {import('./canvas.js').Colour} Colour
 * @typedef {import('./scene.js').Scene} Scene
 */

export const AXIS_HEIGHT = 22;
export const STRIP_HEIGHT = 18;
const TICK_DISTANCE = 110;
/** @type {Record<import('./marks.js').Mark['type'], [edge: Colour, area: Colour]>} */
export const MARK_COLOURS = {
  phase: ['muted', 'panel'],
  fault: ['fault', 'line'],
  leader: ['leader', 'valid-wash'],
  down: ['fail', 'fail-wash'],
  restart: ['fail', 'fail'],
  compaction: ['info', 'info'],
  note: ['ink', 'ink'],
};

/**
 * Returns the axis's ticks. On the axis of order they are evenly spaced, and their times are not.
 * @param {Scene} scene
 */
export function ticksOf(scene) {
  const step = roundStep(TICK_DISTANCE / scene.scale);
  const span = scene.axis.time(scene.to) - scene.axis.time(scene.from);
  const resolution = scene.view.axis === 'time' ? step : clamp(span / 100, 1e3, 1e6);
  const ticks = [];
  for (let i = Math.ceil(scene.from / step); i * step <= scene.to; i++) {
    const time = scene.axis.time(i * step);
    ticks.push({ x: Math.round(scene.x(i * step)), label: scene.timeText(time, resolution) });
  }
  return ticks;
}

/** @param {Pen} pen @param {Scene} scene */
export function paintCluster(pen, scene) {
  const { strips, width } = scene;
  const height = AXIS_HEIGHT + strips.length * STRIP_HEIGHT + 3;
  pen.begin(width, height);
  for (const { x, label } of ticksOf(scene)) {
    pen.box('grid', x, 4, 1, height);
    pen.text('muted', label, x + 4, 11, TICK_DISTANCE);
  }
  strips.forEach((strip, i) => {
    const top = AXIS_HEIGHT + i * STRIP_HEIGHT;
    paintMarks(pen, scene, strip.marks, top);
    if (strip.node !== undefined) paintLogTicks(pen, scene, scene.logLinesByNode.get(strip.node) ?? [], top);
  });
  pen.box('paper', 0, 0, GUTTER, height);
  pen.text('muted', scene.view.axis === 'time' ? 'time' : 'not to scale', 14, 11, GUTTER - 18);
  strips.forEach(({ name }, i) => {
    if (name !== strips[i - 1]?.name)
      pen.text('muted', name, 14, AXIS_HEIGHT + (i + 0.5) * STRIP_HEIGHT - 1, GUTTER - 18);
  });
  pen.box('line', 0, height - 1, width, 1);
}

/** @param {Pen} pen @param {Scene} scene @param {import('./marks.js').Mark[]} marks @param {number} top */
function paintMarks(pen, scene, marks, top) {
  const height = STRIP_HEIGHT - 2;
  const middle = top + height / 2;
  const chosen = scene.view.mark === '' ? undefined : scene.marks[Number(scene.view.mark)];
  marks.forEach((mark, i) => {
    const [left, right] = [scene.xOfTime(mark.from), scene.xOfTime(mark.to)].map(Math.round);
    if (right < GUTTER || left > scene.width) return;
    const [edge, area] = MARK_COLOURS[mark.type];
    if (mark.to > mark.from) {
      pen.box(area, left, top, Math.max(1, right - left), height);
      pen.box(edge, left, top, Math.min(2, Math.max(1, right - left)), height);
      const x = Math.max(left, GUTTER) + 6;
      pen.text('ink', mark.label, x, middle, Math.min(right, scene.width) - x - 2);
    } else {
      pen.shape(edge, [
        [left - 5, middle],
        [left, middle - 6],
        [left + 5, middle],
        [left, middle + 6],
      ]);
      const next = marks[i + 1] ? scene.xOfTime(marks[i + 1].from) : scene.width;
      if (!mark.strip.startsWith('node ') && mark.type === 'note')
        pen.text('ink', mark.label, left + 8, middle, next - left - 16);
    }
    if (mark === chosen)
      pen.frame('ink', left - (right > left ? 0 : 7), top, right + (right > left ? 0 : 7), top + height, 2);
  });
}

/**
 * Draws a tick for each pixel with log lines, and a tall one for a warning.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {number[]} lines
 * @param {number} top
 */
function paintLogTicks(pen, scene, lines, top) {
  const { start, kind } = scene.run.logs;
  const warning = kind.known.get('warning');
  const [from, to] = [scene.axis.time(scene.from), scene.axis.time(scene.to)];
  for (let i = firstWhere(0, lines.length, place => start[lines[place]] >= from); start[lines[i]] <= to;) {
    const x = Math.floor(scene.xOfTime(start[lines[i]]));
    const until = scene.axis.time(scene.position(x + 1));
    let warns = false;
    do warns ||= kind.ids[lines[i]] === warning;
    while (start[lines[++i]] < until);
    pen.box(warns ? 'fail' : 'muted', x, top + (warns ? 4 : 10), 1, warns ? 12 : 6);
  }
}
