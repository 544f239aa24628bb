// All that is on the screen, and the geometry that relates it to pixels.
import { timeAxis } from './axis.js';
import { grouped, seconds } from './format.js';
import { layOut } from './lanes.js';
import { marksOf, stripsOf } from './marks.js';
import { orderOfRecord } from './order.js';
import { clamp } from './sorted.js';
import { defaultView } from './view.js';
import { evidenceOf } from './violation.js';

/** The width of the lanes' names, in pixels. */
export const GUTTER = 104;
export const LANE_HEIGHT_WITH_STATES = 46;
const LANE_HEIGHT_MIN = 15;
const LANE_HEIGHT_MAX = 72;

export class Scene {
  /** @param {import('./run.js').Run} run */
  constructor(run) {
    this.run = run;
    this.marks = marksOf(run);
    this.strips = stripsOf(run, this.marks);
    this.objectOrders = run.orders.map(order => orderOfRecord(run.operations, order));
    this.violations = run.violations.map(violation => evidenceOf(run, violation, this.objectOrders));
    this.view = defaultView(0);
    /** @type {Int32Array} the operations that pass the filter */
    this.rows = new Int32Array(0);
    /** @type {number[]} */
    this.logLines = [];
    /** @type {Map<string, number[]>} */
    this.logLinesByNode = new Map();
    this.axis = timeAxis(run);
    this.layout = layOut(run.operations, this.rows, 'client');
    /** @type {import('./order.js').Order | undefined} */
    this.order = undefined;
    /** @type {import('./key-order.js').KeyOrder['result'] | undefined} set unless the order is a violation's */
    this.keyResult = undefined;
    /** @type {{steps: import('./order.js').Point[], blocked: import('./order.js').Point[]}} */
    this.points = { steps: [], blocked: [] };
    this.selected = -1;
    /** @type {number[]} the writes that the selected operation saw */
    this.writers = [];
    /** @type {import('./view.js').Extent | undefined} the range that is being dragged out */
    this.brush = undefined;
    this.from = run.first;
    this.to = run.last;
    this.width = 1;
    this.height = 1;
    this.scrollTop = 0;
  }

  /** @returns {import('./violation.js').Evidence | undefined} */
  get evidence() {
    return this.violations[this.view.violation - 1];
  }

  get laneHeight() {
    return clamp(
      Math.floor((this.height - 8) / this.layout.lanes.length),
      this.view.axis === 'order' && (this.order || this.objectOrders.length)
        ? LANE_HEIGHT_WITH_STATES
        : LANE_HEIGHT_MIN,
      LANE_HEIGHT_MAX,
    );
  }

  get barHeight() {
    return Math.min(22, this.laneHeight - 3);
  }

  /** Pixels for each unit of the axis. */
  get scale() {
    return Math.max(1, this.width - GUTTER) / (this.to - this.from);
  }

  /**
   * Returns the pixel of a position; one far outside stays within what a canvas draws exactly.
   * @param {number} position
   */
  x(position) {
    return clamp(GUTTER + (position - this.from) * this.scale, -1e5, 1e5);
  }

  /** @param {number} time */
  xOfTime(time) {
    return this.x(this.axis.position(time));
  }

  /** @param {number} x */
  position(x) {
    return this.from + (x - GUTTER) / this.scale;
  }

  /**
   * Returns the middle of a lane.
   * @param {number} lane
   */
  y(lane) {
    return Math.round((lane + 0.5) * this.laneHeight - this.scrollTop) + 4;
  }

  /**
   * Returns the middle of the part of an operation that is in view.
   * @param {number} row
   */
  centre(row) {
    const [left, right] = [this.x(this.axis.start[row]), this.x(this.axis.end[row])];
    const x = right < GUTTER || left > this.width ? left : (Math.max(left, GUTTER) + Math.min(right, this.width)) / 2;
    return { x, y: this.y(this.layout.laneOf[row]) };
  }

  /**
   * Sets the window, within the axis.
   * @param {number} from
   * @param {number} to
   */
  setWindow(from, to) {
    const { first, last, spanMin } = this.axis;
    const span = clamp(to - from, Math.min(spanMin, last - first), last - first);
    this.from = clamp((from + to - span) / 2, first, last - span);
    this.to = this.from + span;
  }

  get showsAll() {
    return this.to - this.from >= this.axis.last - this.axis.first;
  }

  /** @param {number} time @param {number} [resolution] */
  timeText(time, resolution) {
    return this.run.timed ? seconds(time, resolution) : `#${grouped(Math.round(time))}`;
  }
}
