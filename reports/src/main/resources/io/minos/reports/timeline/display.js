// Keeps the canvases and the controls in step with the scene.
import { Pen } from './canvas.js';
import { byId, element, field, fill } from './dom.js';
import { counted, duration, grouped } from './format.js';
import { byName } from './marks.js';
import { paintCluster } from './paint-cluster.js';
import { paintLanes } from './paint-lanes.js';
import { paintOverview } from './paint-overview.js';
import { EVENT } from './table.js';
import { NO_FILTER } from './view.js';

export const CONTROLS = /** @type {const} */ (['text', 'key', 'node', 'kind', 'outcome', 'lanes', 'axis']);
const VERDICT_SIGNS = new Map([
  ['VALID', '✓'],
  ['INVALID', '✗'],
]);

export class Display {
  /** @param {import('./scene.js').Scene} scene */
  constructor(scene) {
    this.scene = scene;
    this.pens = ['overview', 'cluster', 'operations'].map(id => new Pen(id));
    this.scroller = byId('scroller');
    this.scheduled = false;
    this.operationCount = scene.run.operations.outcome.reduce(
      (count, outcome) => (outcome === EVENT ? count : count + 1),
      0,
    );
    this.showRun();
    new ResizeObserver(() => this.repaint()).observe(this.scroller);
    this.scroller.addEventListener('scroll', () => this.repaint());
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
      this.pens.forEach(pen => pen.readColours());
      this.repaint();
    });
  }

  showRun() {
    const { run } = this.scene;
    byId('top').className = run.verdict.toLowerCase();
    fill(byId('verdict'), `${VERDICT_SIGNS.get(run.verdict) ?? '?'} ${run.verdict}`);
    fill(byId('subject'), run.subject);
    fill(byId('headline'), run.headline);
    fill(byId('omissions'), ...[run.flaw, ...run.omissions].map(sentence => sentence && element('p', sentence)));
    for (const name of /** @type {const} */ (['node', 'kind'])) {
      const names = new Set([...run.operations[name].names, ...(name === 'node' ? run.logs.node.names : [])]);
      const sorted = [...names].filter(Boolean).sort(name === 'node' ? byName : undefined);
      sorted.forEach(value => byId(name).append(Object.assign(element('option', value), { value })));
    }
    field('axis').disabled = !run.timed;
    byId('logs').hidden = run.logs.size === 0;
  }

  showControls() {
    const { view, rows, run } = this.scene;
    for (const name of CONTROLS)
      if (document.activeElement !== field(name) || field(name).type !== 'search') field(name).value = view[name];
    const filtered = Object.entries(NO_FILTER).some(
      ([name, value]) => view[/** @type {keyof typeof NO_FILTER} */ (name)] !== value,
    );
    let events = 0;
    if (filtered) for (const row of rows) if (run.operations.outcome[row] === EVENT) events++;
    fill(byId('count'), filtered && `${grouped(rows.length - events)} of `, counted(this.operationCount, 'operation'));
    fill(byId('scope'), view.scope === 'violation' && `only those of violation ${view.violation}`);
    byId('count').title = events ? `and ${counted(events, 'watch response')}` : '';
    byId('clear').hidden = !filtered;
    for (const entry of byId('explanation').querySelectorAll('[data-row]')) {
      entry.classList.toggle('chosen', entry.getAttribute('data-row') === String(this.scene.selected));
    }
  }

  /** Reads the size of the lanes' area, and gives it the height that they need. */
  measure() {
    const { scene, scroller } = this;
    scene.width = scroller.clientWidth;
    scene.height = scroller.clientHeight;
    byId('extent').style.height = `${Math.max(scene.height, scene.layout.lanes.length * scene.laneHeight + 8)}px`;
    scene.scrollTop = scroller.scrollTop;
  }

  /** @param {number} row */
  scrollTo(row) {
    this.paint();
    const { y } = this.scene.centre(row);
    if (y < 12 || y > this.scene.height - 24) this.scroller.scrollTop += y - this.scene.height / 2;
  }

  /** Paints once before the next frame, however often it is called. */
  repaint() {
    if (this.scheduled) return;
    this.scheduled = true;
    requestAnimationFrame(() => {
      this.scheduled = false;
      this.paint();
    });
  }

  paint() {
    const {
      scene,
      pens: [overview, cluster, lanes],
    } = this;
    this.measure();
    paintOverview(overview, scene);
    paintCluster(cluster, scene);
    paintLanes(lanes, scene, () => this.repaint());
    const [from, to] = [scene.axis.time(scene.from), scene.axis.time(scene.to)];
    const ends = [from, to].map(time => scene.timeText(time, Math.max(1e3, (to - from) / 100)));
    byId('window').textContent = `${ends.join(' to ')}${scene.run.timed ? ` (${duration(to - from)})` : ''}`;
  }
}
