// The mouse and touch: zooming, panning, selecting and tooltips.
import { operationFacts, timeFacts } from './details-panel.js';
import { byId, fill } from './dom.js';
import { hitInCluster, hitInLanes } from './hit.js';
import { statesAround } from './order.js';
import { overviewTime } from './paint-overview.js';

/**
 * @typedef {import('./explorer.js').Explorer} Explorer
 * @typedef {import('./scene.js').Scene} Scene
 * @typedef {import('./hit.js').Hit} Hit
 */

const DRAG_PIXELS_MIN = 4;
const TOOLTIP_CHARACTERS_MAX = 600;
let tooltipRequests = 0;

/** @param {Explorer} explorer */
export function listenToPointer(explorer) {
  listenOnCanvas(explorer, byId('cluster'), hitInCluster);
  listenOnCanvas(explorer, byId('operations'), hitInLanes);
  listenOnOverview(explorer, byId('overview'));
}

/** @param {Explorer} explorer @param {HTMLElement} canvas @param {(scene: Scene, x: number, y: number) => Hit} hit */
function listenOnCanvas(explorer, canvas, hit) {
  const { scene } = explorer;
  /** @type {{x: number, y: number, anchor: number, moved: boolean, brushes: boolean} | undefined} */
  let drag;
  canvas.addEventListener(
    'wheel',
    event => {
      event.preventDefault();
      // A pinch on a touchpad comes as the wheel with Ctrl.
      const [dx, dy] = [event.deltaX, event.deltaY].map(delta => (event.deltaMode ? 33 * delta : delta));
      if (event.shiftKey || Math.abs(dx) > Math.abs(dy)) explorer.pan(dx || dy);
      else explorer.zoom(2 ** (-dy / (event.ctrlKey ? 60 : 200)), scene.position(event.offsetX));
      showTooltip(scene, {}, event);
    },
    { passive: false },
  );
  canvas.addEventListener('pointerdown', event => {
    if (event.button !== 0) return;
    canvas.setPointerCapture(event.pointerId);
    drag = {
      x: event.clientX,
      y: event.clientY,
      anchor: scene.position(event.offsetX),
      moved: false,
      brushes: event.shiftKey,
    };
  });
  canvas.addEventListener('pointermove', event => {
    const found = drag ? {} : hit(scene, event.offsetX, event.offsetY);
    canvas.style.cursor = drag
      ? 'grabbing'
      : Object.values(found).some(value => value !== undefined)
        ? 'pointer'
        : 'grab';
    showTooltip(scene, found, event);
    if (!drag || (!drag.moved && Math.hypot(event.clientX - drag.x, event.clientY - drag.y) < DRAG_PIXELS_MIN)) return;
    if (drag.brushes) {
      const here = scene.position(event.offsetX);
      scene.brush = [Math.min(drag.anchor, here), Math.max(drag.anchor, here)];
      explorer.display.repaint();
    } else {
      explorer.pan(drag.x - event.clientX);
      byId('scroller').scrollTop += drag.y - event.clientY;
    }
    Object.assign(drag, { x: event.clientX, y: event.clientY, moved: true });
  });
  canvas.addEventListener('pointerup', event => {
    if (scene.brush) scene.setWindow(...scene.brush);
    else if (drag && !drag.moved) explorer.select(hit(scene, event.offsetX, event.offsetY));
  });
  canvas.addEventListener('lostpointercapture', () => {
    drag = scene.brush = undefined;
    explorer.moved();
  });
  canvas.addEventListener('pointerleave', event => showTooltip(scene, {}, event));
  canvas.addEventListener('dblclick', event => {
    const { row, mark } = hit(scene, event.offsetX, event.offsetY);
    if (row !== undefined && scene.layout.laneOf[row] >= 0) explorer.reveal(row, true);
    else if (mark !== undefined) explorer.frameView();
    else explorer.zoom(4, scene.position(event.offsetX));
  });
}

/**
 * A click moves the window there, and a drag selects a new one.
 * @param {Explorer} explorer
 * @param {HTMLElement} canvas
 */
function listenOnOverview(explorer, canvas) {
  const { scene } = explorer;
  const position = (/** @type {number} */ x) => scene.axis.position(overviewTime(scene, x));
  let anchor = 0;
  canvas.addEventListener('pointerdown', event => {
    canvas.setPointerCapture(event.pointerId);
    anchor = event.offsetX;
    explorer.pan((position(anchor) - (scene.from + scene.to) / 2) * scene.scale);
  });
  canvas.addEventListener('pointermove', event => {
    if (!canvas.hasPointerCapture(event.pointerId) || Math.abs(event.offsetX - anchor) < DRAG_PIXELS_MIN) return;
    scene.setWindow(position(Math.min(anchor, event.offsetX)), position(Math.max(anchor, event.offsetX)));
    explorer.moved();
  });
}

/** @param {Scene} scene @param {Hit} hit */
async function tooltipText(scene, { row, log, mark }) {
  const { operations, logs } = scene.run;
  const lines = (/** @type {string} */ title, /** @type {[string, string | false][]} */ facts) =>
    [title, ...facts.flatMap(([name, value]) => (value ? `${name}: ${value}` : []))].join('\n');
  if (row !== undefined) {
    return lines(`#${operations.index[row]} ${(await operations.words(row))[0]}`, [
      ...operationFacts(scene, row),
      ...statesAround(scene.order, row),
    ]);
  }
  if (mark !== undefined)
    return lines(scene.marks[mark].label, timeFacts(scene, scene.marks[mark].from, scene.marks[mark].to));
  return log === undefined ? '' : (await logs.text('lines', log)).slice(0, TOOLTIP_CHARACTERS_MAX);
}

/** @param {Scene} scene @param {Hit} hit @param {MouseEvent} event */
async function showTooltip(scene, hit, { clientX, clientY }) {
  const request = ++tooltipRequests;
  const text = await tooltipText(scene, hit);
  if (request !== tooltipRequests) return;
  const tooltip = fill(byId('tooltip'), text);
  tooltip.hidden = !text;
  if (!text) return;
  tooltip.style.left = '0';
  const below = clientY + 18 + tooltip.offsetHeight < innerHeight;
  tooltip.style.top = `${below ? clientY + 18 : clientY - 10 - tooltip.offsetHeight}px`;
  tooltip.style.left = `${Math.max(0, Math.min(clientX + 14, innerWidth - tooltip.offsetWidth - 8))}px`;
}
