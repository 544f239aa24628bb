// Drawing primitives in the page's colours.
import { byId } from './dom.js';
import { visible } from './format.js';

const COLOURS = /** @type {const} */ ([
  'paper',
  'panel',
  'ink',
  'muted',
  'line',
  'grid',
  'ok',
  'ok-area',
  'ok-wash',
  'fail',
  'fail-wash',
  'info',
  'info-wash',
  'fault',
  'fault-wash',
  'leader',
  'valid-wash',
  'impossible',
  'impossible-wash',
]);
const FONT = '12px system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", Arial, sans-serif';

/** @typedef {typeof COLOURS[number]} Colour */

export class Pen {
  /** @param {string} id of a canvas */
  constructor(id) {
    this.canvas = /** @type {HTMLCanvasElement} */ (byId(id));
    this.context = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d', { alpha: false }));
    this.colours = /** @type {Record<Colour, string>} */ ({});
    this.width = 0;
    this.height = 0;
    this.readColours();
  }

  readColours() {
    const style = getComputedStyle(document.documentElement);
    for (const name of COLOURS) this.colours[name] = style.getPropertyValue(`--${name}`);
  }

  /**
   * Begins a picture of this size.
   * @param {number} width
   * @param {number} height
   */
  begin(width, height) {
    const { canvas, context } = this;
    const [columns, rows] = [width, height].map(length => Math.round(length * devicePixelRatio));
    if (canvas.width !== columns || canvas.height !== rows || this.width !== width) {
      Object.assign(canvas, { width: columns, height: rows });
      Object.assign(canvas.style, { width: `${width}px`, height: `${height}px` });
    }
    Object.assign(this, { width, height });
    context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    Object.assign(context, { font: FONT, textBaseline: 'middle' });
    this.box('paper', 0, 0, width, height);
  }

  /** @param {Colour} colour @param {number} x @param {number} y @param {number} width @param {number} height */
  box(colour, x, y, width, height) {
    this.context.fillStyle = this.colours[colour];
    this.context.fillRect(x, y, width, height);
  }

  /** @param {Colour} colour @param {number[][]} points @param {number} width @param {number[]} dashes */
  line(colour, points, width = 1, dashes = []) {
    const { context } = this;
    context.beginPath();
    for (const [x, y] of points) context.lineTo(x, y);
    Object.assign(context, { strokeStyle: this.colours[colour], lineWidth: width });
    context.setLineDash(dashes);
    context.stroke();
  }

  /**
   * @param {Colour} colour
   * @param {number} left
   * @param {number} top
   * @param {number} right
   * @param {number} bottom
   * @param {number} width
   * @param {number[]} dashes
   */
  frame(colour, left, top, right, bottom, width = 1, dashes = []) {
    const [x0, x1] = [Math.max(-9, left + width / 2), Math.min(this.width + 9, right - width / 2)];
    const [y0, y1] = [top + width / 2, bottom - width / 2];
    if (x0 <= x1)
      this.line(
        colour,
        [
          [x0, y0],
          [x1, y0],
          [x1, y1],
          [x0, y1],
          [x0, y0 - width / 2],
        ],
        width,
        dashes,
      );
  }

  /** @param {Colour} colour @param {number[][]} corners */
  shape(colour, corners) {
    this.context.beginPath();
    for (const [x, y] of corners) this.context.lineTo(x, y);
    this.context.fillStyle = this.colours[colour];
    this.context.fill();
  }

  /** @param {Colour} colour @param {number} x @param {number} y @param {number} radius */
  dot(colour, x, y, radius) {
    this.context.beginPath();
    this.context.arc(x, y, radius, 0, 2 * Math.PI);
    this.context.fillStyle = this.colours[colour];
    this.context.fill();
  }

  /**
   * Returns a text as it is drawn, shortened to a width, with its own width.
   * @param {string} text
   * @param {number} room
   */
  fitted(text, room) {
    const whole = visible(text).replace(/\s/g, ' ');
    let shown = whole;
    let { width } = this.context.measureText(shown);
    for (let length = whole.length; width > room; width = this.context.measureText(shown).width) {
      length = Math.min(length - 1, Math.floor((length * room) / width));
      if (length < 3) return { shown: '', width: 0 };
      shown = `${whole.slice(0, length)}…`;
    }
    return { shown, width };
  }

  /**
   * Writes as much of a text as has room, and returns its width.
   * @param {Colour} colour
   * @param {string} text
   * @param {number} x
   * @param {number} y
   * @param {number} room
   * @param {Colour} [ground]
   */
  text(colour, text, x, y, room, ground) {
    const { shown, width } = room < 14 ? { shown: '', width: 0 } : this.fitted(text, room);
    if (!shown) return 0;
    if (ground) this.box(ground, x - 3, y - 7, width + 6, 15);
    this.context.fillStyle = this.colours[colour];
    this.context.fillText(shown, x, y + 1);
    return width;
  }
}
