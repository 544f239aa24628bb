// Draws the operations. The work is bounded by the pixels: operations that share one are drawn together.
import { MARK_COLOURS, ticksOf } from './paint-cluster.js';
import { paintOrderLine, paintOverlay } from './paint-overlay.js';
import { GUTTER } from './scene.js';
import { firstWhere } from './sorted.js';
import { INFO } from './table.js';

/**
 * @typedef {import('./canvas.js').Pen} Pen
 * @typedef {import('./canvas.js').Colour} Colour
 * @typedef {import('./scene.js').Scene} Scene
 * @typedef {import('./lanes.js').Track} Track
 */

/** @type {[edge: Colour, area: Colour, sign: string][]} by outcome */
const OUTCOME_STYLES = [
  ['ok', 'ok-wash', ''],
  ['fail', 'fail-wash', '✗ '],
  ['info', 'info-wash', '? '],
  ['leader', 'leader', ''],
];
/** @type {Colour[]} from top to bottom, for the bits of a pixel's outcomes */
const STRIPE_COLOURS = ['info', 'ok-area', 'fail'];
const BAR_WIDTH_MIN = 3;
const LABEL_ROOM_MIN = 36;
const LABEL_ROOM_ENOUGH = 110;

/** @param {Pen} pen @param {Scene} scene @param {() => void} repaint is called when labels have been decoded */
export function paintLanes(pen, scene, repaint) {
  const { lanes } = scene.layout;
  const { laneHeight, width, height } = scene;
  pen.begin(width, height);
  const first = Math.max(0, Math.floor(scene.scrollTop / laneHeight) - 1);
  const last = Math.min(lanes.length, first + Math.ceil(height / laneHeight) + 2);
  paintBackground(pen, scene, first, last);
  // Behind the operations the order's line strikes no label out, but in real time it would be lost among them.
  if (scene.view.axis === 'order') paintOrderLine(pen, scene);
  for (let lane = first; lane < last; lane++) {
    paintTrack(pen, scene, lanes[lane].calls, scene.y(lane), repaint);
    paintEvents(pen, scene, lanes[lane].events, scene.y(lane));
  }
  if (scene.view.axis === 'time') paintOrderLine(pen, scene);
  paintOverlay(pen, scene, repaint);
  pen.box('paper', 0, 0, GUTTER, height);
  for (let lane = first; lane < last; lane++) {
    if (lanes[lane].continued && lane > first + 1) continue;
    if (lanes[lane].node !== undefined && lane > 0 && !lanes[lane].continued)
      pen.box('line', 0, Math.round(scene.y(lane) - laneHeight / 2), width, 1);
    if (!lanes[lane].continued || first > 0)
      pen.text('ink', laneName(scene, lanes[lane]), 14, scene.y(lane), GUTTER - 16);
  }
  if (lanes.length === 0) pen.text('muted', 'No operation matches.', GUTTER + 10, 30, width);
}

/**
 * A lane of clients is named after its processes that are in view.
 * @param {Scene} scene
 * @param {import('./lanes.js').Lane} lane
 */
function laneName({ run, axis, from, to, view }, lane) {
  if (lane.node !== undefined) return lane.node || 'no node';
  const { rows } = lane.calls.rows.length ? lane.calls : lane.events;
  const first = firstWhere(0, rows.length - 1, place => axis.end[rows[place]] >= from);
  const last = Math.max(first, firstWhere(first, rows.length, place => axis.start[rows[place]] > to) - 1);
  const [earliest, latest] = [first, last].map(place => run.operations.process.of(rows[place]));
  const node = view.scope === 'violation' && run.operations.node.of(rows[first]);
  return earliest !== latest ? `${earliest} … ${latest}` : node ? `${earliest} on ${node}` : `process ${earliest}`;
}

/** @param {Pen} pen @param {Scene} scene @param {number} firstLane @param {number} lastLane */
function paintBackground(pen, scene, firstLane, lastLane) {
  const { width, height, laneHeight } = scene;
  for (const { x } of ticksOf(scene)) pen.box('grid', x, 0, 1, height);
  let lastLine = -Infinity;
  for (const mark of scene.marks) {
    const [left, right] = [scene.xOfTime(mark.from), scene.xOfTime(mark.to)].map(Math.round);
    if (right < GUTTER || left > width) continue;
    if (mark.type === 'fault') {
      pen.box('fault-wash', left, 0, right - left, height);
      for (let lane = firstLane; lane < lastLane; lane++) {
        const { node } = scene.layout.lanes[lane];
        if (node && mark.nodes?.includes(node))
          pen.box('fault-wash', left, scene.y(lane) - laneHeight / 2, right - left, laneHeight);
      }
    } else if (['leader', 'restart', 'compaction'].includes(mark.type) && Math.abs(left - lastLine) > 6) {
      pen.line(
        MARK_COLOURS[mark.type][0],
        [
          [left + 0.5, 0],
          [left + 0.5, height],
        ],
        1,
        mark.type === 'restart' ? [6, 4] : [2, 4],
      );
      lastLine = left;
    }
  }
}

/** @param {Pen} pen @param {Scene} scene @param {Track} track @param {number} y @param {() => void} repaint */
function paintTrack(pen, scene, { rows, failsBefore, infosBefore }, y, repaint) {
  const { start, end } = scene.axis;
  const { from, to, scale, barHeight } = scene;
  const top = Math.round(y - barHeight / 2);
  const stripe = { left: 0, right: 0, outcomes: 0 };
  const flush = () => {
    const colours = STRIPE_COLOURS.filter((_, bit) => (stripe.outcomes >> bit) & 1);
    const height = barHeight / colours.length;
    colours.forEach((colour, i) => pen.box(colour, stripe.left, top + i * height, stripe.right - stripe.left, height));
  };
  const isWide = (/** @type {number} */ row) => (end[row] - start[row]) * scale >= BAR_WIDTH_MIN;
  for (
    let i = firstWhere(0, rows.length, place => end[rows[place]] >= from);
    i < rows.length && start[rows[i]] <= to;
  ) {
    if (isWide(rows[i])) {
      paintBar(pen, scene, rows[i], i + 1 < rows.length ? scene.x(start[rows[i + 1]]) : scene.width, repaint);
      i++;
      continue;
    }
    const x = Math.floor(GUTTER + (start[rows[i]] - from) * scale);
    const until = from + (x + 1 - GUTTER) / scale;
    let reach = 1;
    while (i + reach < rows.length && start[rows[i + reach]] < until) reach *= 2;
    let next = firstWhere(i + 1, Math.min(rows.length, i + reach), place => start[rows[place]] >= until);
    if (isWide(rows[next - 1])) next--;
    const [fails, infos] = [failsBefore[next] - failsBefore[i], infosBefore[next] - infosBefore[i]];
    const outcomes = (infos ? 1 : 0) | (next - i > fails + infos ? 2 : 0) | (fails ? 4 : 0);
    if (outcomes !== stripe.outcomes || x > stripe.right) {
      flush();
      Object.assign(stripe, { left: x, outcomes });
    }
    stripe.right = Math.max(x + (rows.length < 100 ? 2 : 1), Math.round(GUTTER + (end[rows[next - 1]] - from) * scale));
    i = next;
  }
  flush();
}

/**
 * A label that has no room in its bar stands beside it.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {number} row
 * @param {number} nextX
 * @param {() => void} repaint
 */
function paintBar(pen, scene, row, nextX, repaint) {
  const { operations } = scene.run;
  const [edge, area, sign] = OUTCOME_STYLES[operations.outcome[row]];
  const [left, right] = [scene.x(scene.axis.start[row]), scene.x(scene.axis.end[row])].map(Math.round);
  const y = scene.y(scene.layout.laneOf[row]);
  const height = scene.barHeight;
  const top = Math.round(y - height / 2);
  if (right - left < 12) {
    pen.box(edge === 'ok' ? 'ok-area' : edge, left, top, right - left - 1, height);
  } else {
    pen.box(scene.evidence?.impossible.includes(row) ? 'impossible-wash' : area, left, top, right - left, height);
    pen.frame(edge, left, top, right, top + height, 1, operations.outcome[row] === INFO ? [4, 2] : []);
  }
  const x = Math.max(left, GUTTER) + 5;
  const [within, beside] = [Math.min(right, scene.width) - x - 3, Math.min(nextX, scene.width) - right - 9];
  if (Math.max(within, beside) < LABEL_ROOM_MIN) return;
  const label = sign + operations.labelNow(row, repaint).replace(/read (\S+) → \1=/g, 'read $1 → ');
  if (within < LABEL_ROOM_ENOUGH && beside > within && pen.fitted(label, Infinity).width > within)
    pen.text('ink', label, right + 4, y, beside);
  else pen.text('ink', label, x, y, within);
}

/** @param {Pen} pen @param {Scene} scene @param {Track} track @param {number} y */
function paintEvents(pen, scene, { rows }, y) {
  const { start } = scene.axis;
  const height = Math.max(4, Math.round(scene.barHeight / 4));
  for (let i = firstWhere(0, rows.length, place => start[rows[place]] >= scene.from); start[rows[i]] <= scene.to;) {
    const x = Math.floor(scene.x(start[rows[i]]));
    const until = scene.position(x + 2);
    pen.box('leader', x, Math.round(y + scene.barHeight / 2) - height + 1, 2, height);
    i = firstWhere(i + 1, rows.length, place => start[rows[place]] >= until);
  }
}
