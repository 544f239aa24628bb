// Draws over the operations: the violation, the order with its states, the selection and what it read from.
import { eitherOf } from './order.js';
import { GUTTER, LANE_HEIGHT_WITH_STATES } from './scene.js';
import { firstWhere } from './sorted.js';
import { EVENT, INFO } from './table.js';

/**
 * @typedef {import('./canvas.js').Pen} Pen
 * @typedef {import('./canvas.js').Colour} Colour
 * @typedef {import('./scene.js').Scene} Scene
 * @typedef {import('./order.js').Point} Point
 */

/** With more steps in view, an order would hide the operations. */
const POINTS_MAX = 200;

/** @param {Scene} scene @param {Point} point */
function pixelOf(scene, point) {
  return [scene.x(point.at), scene.y(scene.layout.laneOf[point.row]) + scene.barHeight / 2];
}

/**
 * Returns the steps in the window and one on either side, or none if they are too many.
 * @param {Scene} scene
 */
function stepsInView({ points: { steps }, from, to }) {
  const first = Math.max(0, firstWhere(0, steps.length, i => steps[i].at >= from) - 1);
  const end = firstWhere(first, steps.length, i => steps[i].at > to) + 1;
  return end - first > POINTS_MAX ? [] : steps.slice(first, end);
}

/**
 * Draws the line through the order's steps, and on to what cannot follow.
 * @param {Pen} pen
 * @param {Scene} scene
 */
export function paintOrderLine(pen, scene) {
  const pixel = (/** @type {Point} */ point) => pixelOf(scene, point);
  const last = scene.points.steps.at(-1);
  pen.line('ink', stepsInView(scene).map(pixel), 1.25);
  if (last) scene.points.blocked.forEach(point => pen.line('impossible', [last, point].map(pixel), 2, [5, 4]));
}

/** @param {Pen} pen @param {Scene} scene @param {() => void} repaint */
export function paintOverlay(pen, scene, repaint) {
  const { evidence, selected, run } = scene;
  const shown = (/** @type {number} */ row) => scene.layout.laneOf[row] >= 0;
  for (const row of new Set([...(evidence?.rows ?? []), selected].filter(shown))) {
    const [right, y] = [Math.max(GUTTER, scene.x(scene.axis.end[row])), scene.y(scene.layout.laneOf[row])];
    const bottom = Math.round(y + scene.barHeight / 2) - 0.5;
    const mayTakeEffect = run.operations.outcome[row] === INFO && run.operations.kind.of(row) !== 'watch';
    if (mayTakeEffect)
      pen.line(
        'info',
        [
          [right, bottom],
          [scene.width, bottom],
        ],
        1,
        [2, 3],
      );
    if (run.operations.outcome[row] === EVENT && right > GUTTER) paintEventLabel(pen, scene, row, repaint);
  }
  if (scene.view.scope === 'all' || scene.order)
    evidence?.core.filter(shown).forEach(row => outline(pen, scene, row, 'ok', 0));
  evidence?.impossible.filter(shown).forEach(row => outline(pen, scene, row, 'impossible', 0));
  paintOrder(pen, scene);
  for (const { from, to, label } of evidence?.cycle ?? [])
    if (shown(from) && shown(to)) arrow(pen, scene, from, to, 'impossible', label);
  if (shown(selected)) {
    outline(pen, scene, selected, 'ink', 2);
    scene.writers.filter(shown).forEach(writer => arrow(pen, scene, writer, selected, 'leader', ''));
  }
  const time = scene.view.log === '' ? undefined : run.logs.start[Number(scene.view.log)];
  if (time !== undefined) pen.box('ink', Math.floor(scene.xOfTime(time)), 0, 1, scene.height);
  if (evidence?.core.length === 0 && evidence.time !== undefined)
    pen.box('impossible', scene.xOfTime(evidence.time) - 1, 0, 2, scene.height);
  if (scene.brush) {
    const [left, right] = scene.brush.map(position => scene.x(position));
    pen.box('fault-wash', left, 0, right - left, scene.height);
    pen.frame('ok', left, -1, right, scene.height + 1);
  }
}

/** @param {Pen} pen @param {Scene} scene @param {number} row @param {() => void} repaint */
function paintEventLabel(pen, scene, row, repaint) {
  const { x, y } = scene.centre(row);
  const { shown, width } = pen.fitted(scene.run.operations.labelNow(row, repaint), 420);
  const colour = scene.evidence?.impossible.includes(row) ? 'impossible' : 'ink';
  if (x <= scene.width)
    pen.text(colour, shown, Math.min(x, scene.width - width - 6), y + scene.barHeight / 2 + 12, width + 1, 'paper');
}

/** @param {Pen} pen @param {Scene} scene @param {number} row @param {Colour} colour @param {number} margin */
function outline(pen, scene, row, colour, margin) {
  const [left, right] = [scene.x(scene.axis.start[row]), scene.x(scene.axis.end[row])].map(Math.round);
  const top = Math.round(scene.y(scene.layout.laneOf[row]) - scene.barHeight / 2);
  const side = right - left < 6 ? 4 : margin;
  pen.frame(colour, left - side, top - margin, right + side, top + scene.barHeight + margin, 2);
}

/**
 * A step is a dot on the lower edge of its operation, with the states after it below.
 * @param {Pen} pen
 * @param {Scene} scene
 */
function paintOrder(pen, scene) {
  const { blocked } = scene.points;
  const pixel = (/** @type {Point} */ point) => pixelOf(scene, point);
  const inView = stepsInView(scene);
  for (const point of blocked) {
    const [x, y] = pixel(point);
    pen.dot('impossible', x, y, 7);
    for (const side of [-3, 3])
      pen.line(
        'paper',
        [
          [x - 3, y + side],
          [x + 3, y - side],
        ],
        1.75,
      );
    const { width } = pen.fitted('impossible', 99);
    pen.text('impossible', 'impossible', x - width / 2, y + 16, 99, 'paper');
  }
  /** @type {Map<number, number>} where the label to the right begins, by lane */
  const taken = new Map(blocked.map(point => [pixel(point)[1], pixel(point)[0] - 36]));
  for (const point of inView.reverse()) {
    const [x, y] = pixel(point);
    const limit = (taken.get(y) ?? scene.width) - 8;
    const { shown, width } = pen.fitted(eitherOf(point.states), Math.min(360, limit - x + 70));
    const left = Math.min(x - width / 2, limit - width);
    if (x > GUTTER && x < scene.width && shown && left + width > x && scene.laneHeight >= LANE_HEIGHT_WITH_STATES) {
      pen.text('ink', shown, Math.max(GUTTER + 4, left), y + 14, width + 1, 'grid');
      taken.set(y, left);
    }
    pen.dot('paper', x, y, 5);
    pen.dot('ink', x, y, 3.5);
  }
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {number} from
 * @param {number} to
 * @param {Colour} colour
 * @param {string} label
 */
function arrow(pen, scene, from, to, colour, label) {
  const [a, b] = [scene.centre(from), scene.centre(to)];
  const forward = a.x < b.x || (a.x === b.x && a.y < b.y);
  const edge = scene.barHeight / 2 + 2;
  const down = Math.sign(b.y - a.y);
  // Arrows in opposite directions must not cover each other.
  const shift = label ? (forward ? 8 : -8) : 0;
  const side = forward ? -1 : 1;
  const [x0, y0] = [a.x + shift, a.y + (down || side) * edge];
  const [x1, y1] = [b.x + shift, b.y + (-down || side) * edge];
  const bend = [(x0 + x1) / 2 + shift * 2, (y0 + y1) / 2 + (down ? (label ? side * 8 : 0) : side * 16)];
  pen.line(colour, [[x0, y0], bend, [x1, y1]], 1.75);
  const angle = Math.atan2(y1 - bend[1], x1 - bend[0]);
  pen.shape(colour, [
    [x1, y1],
    ...[-0.4, 0.4].map(turn => [x1 - 11 * Math.cos(angle + turn), y1 - 11 * Math.sin(angle + turn)]),
  ]);
  pen.text(colour, label, bend[0] - pen.fitted(label, 99).width / 2, bend[1], 99, 'paper');
}
