// Changes the view: every action of the user ends here, and so does every address.
import { orderAxis, timeAxis } from './axis.js';
import { showDetails } from './details-panel.js';
import { Display } from './display.js';
import { byId, fill } from './dom.js';
import { showExplanation } from './explanation-panel.js';
import { shownLogLines, shownOperations } from './filter.js';
import { effectsOn, searchOrder } from './key-order.js';
import { layOut } from './lanes.js';
import { showLogLines } from './log-panel.js';
import { pointsOf } from './order.js';
import { Scene } from './scene.js';
import { clamp, firstWhere } from './sorted.js';
import { defaultView, formatView, NO_FILTER, NO_SELECTION, parseView } from './view.js';

/** @typedef {import('./view.js').View} View */

/** On the axis of order, labels can be read in a window of this width. */
const READABLE_SPAN = 32;
const SETTLE_MILLIS = 150;

export class Explorer {
  /** @param {import('./run.js').Run} run */
  constructor(run) {
    this.scene = new Scene(run);
    this.display = new Display(this.scene);
    /** The view that was asked for last. The scene has it once the search for its rows has ended. */
    this.wanted = this.scene.view;
    this.computed = { filter: '', arrangement: '' };
    /** @type {import('./key-order.js').Effect[] | undefined} */
    this.effects = undefined;
    this.settling = 0;
  }

  /** Shows what the address says. */
  openAddress() {
    const { view, extent } = parseView(location.hash, this.scene.run);
    return this.show(view, () => (extent ? this.scene.setWindow(...extent) : this.frameView()), false);
  }

  /**
   * Changes a part of the view, and keeps the window's times.
   * @param {Partial<View>} change
   */
  change(change, remember = false) {
    const { scene } = this;
    const { axis, showsAll } = scene;
    const [from, to] = [axis.time(scene.from), axis.time(scene.to)];
    return this.show(
      { ...this.wanted, ...change },
      () => {
        if (scene.axis !== axis && showsAll) this.fitAll();
        else if (scene.axis !== axis) scene.setWindow(scene.axis.position(from), scene.axis.position(to));
      },
      remember,
    );
  }

  /**
   * @param {View} view
   * @param {() => void} frame sets the window
   * @param {boolean} remember whether Back returns here
   */
  async show(view, frame, remember) {
    const { scene } = this;
    if (remember) history.replaceState(null, '', this.address());
    if (!scene.run.timed) view.axis = 'order';
    this.wanted = view;
    document.body.ariaBusy = 'true';
    const filter = JSON.stringify([
      view.violation,
      view.scope,
      view.text,
      view.key,
      view.node,
      view.kind,
      view.outcome,
    ]);
    const filtered = filter !== this.computed.filter;
    if (filtered && !(await this.filter(view))) return;
    scene.view = view;
    scene.selected = view.op === '' ? -1 : scene.run.operations.rowOf(Number(view.op));
    scene.writers = [];
    const arrangement = JSON.stringify([filter, view.lanes, view.axis]);
    if (arrangement !== this.computed.arrangement) {
      scene.axis = view.axis === 'time' ? timeAxis(scene.run) : orderAxis(scene.run, scene.rows);
      scene.layout = layOut(scene.run.operations, scene.rows, view.lanes);
    }
    this.computed = { filter, arrangement };
    this.chooseOrder(filtered);
    if (filtered || scene.keyResult || scene.objectOrders.length) showExplanation(this);
    frame();
    if (remember) history.pushState(null, '', this.address());
    this.display.showControls();
    this.display.paint();
    this.moved();
    await showDetails(this);
    if (this.wanted === view) document.body.ariaBusy = 'false';
  }

  /**
   * Finds the rows of a view. Returns false if another view was asked for meanwhile.
   * @param {View} view
   */
  async filter(view) {
    const { scene } = this;
    const { operations, logs } = scene.run;
    const goOn = (/** @type {number} */ share) => {
      if (this.wanted === view) fill(byId('count'), `Searching… ${Math.round(100 * share)}%`);
      return this.wanted === view;
    };
    const evidence = scene.violations[view.violation - 1];
    if (!evidence?.core.length && view.scope === 'violation')
      Object.assign(view, { scope: 'all', axis: scene.run.timed ? 'time' : 'order' });
    const rows = await shownOperations(operations, view, view.scope === 'violation' ? evidence.rows : undefined, goOn);
    const logLines = await shownLogLines(logs, view, goOn);
    const followsKey = view.key && !view.key.endsWith('*') && view.scope === 'all' && this.wanted === view;
    const effects = followsKey ? await effectsOn(operations, view.key) : undefined;
    if (this.wanted !== view) return false;
    Object.assign(scene, { rows, logLines });
    scene.logLinesByNode = new Map(
      logs.node.names.map(node => [node, logLines.filter(row => logs.node.of(row) === node)]),
    );
    this.effects = effects;
    return true;
  }

  /**
   * An order that is stuck goes through the selection if it can.
   * @param {boolean} filtered
   */
  chooseOrder(filtered) {
    const { scene, effects } = this;
    if (effects && (filtered || scene.keyResult === 'stuck')) {
      const { order, result } = searchOrder(effects, scene.view.key, scene.selected);
      // The checker knows more than values, so its order stays if the values alone show nothing wrong.
      const recorded =
        result === 'complete' && scene.evidence?.order?.blocked.some(({ row }) => scene.layout.laneOf[row] >= 0);
      scene.order = recorded ? scene.evidence?.order : order;
      scene.keyResult = recorded ? undefined : result;
    } else if (!effects) {
      const ofObject = scene.evidence && !scene.view.key ? undefined : this.objectOrder();
      scene.order = ofObject ?? scene.evidence?.order;
      scene.keyResult = ofObject && (ofObject.blocked.length ? 'stuck' : 'complete');
    }
    scene.points = scene.order
      ? pointsOf(scene.order, scene.axis, scene.layout, scene.run.operations.outcome)
      : { steps: [], blocked: [] };
  }

  /** Returns the recorded order of the selected operation's object, of the filter's key, or of the only object. */
  objectOrder() {
    const { objectOrders, selected, view, layout } = this.scene;
    const through = (/** @type {(row: number) => boolean} */ wanted) =>
      objectOrders.find(({ steps, blocked }) => [steps, blocked].some(part => part.some(({ row }) => wanted(row))));
    if (view.scope !== 'all') return undefined;
    if (objectOrders.length === 1) return objectOrders[0];
    return through(row => row === selected) ?? (view.key ? through(row => layout.laneOf[row] >= 0) : undefined);
  }

  /** Sets the window to what the view is about. */
  frameView() {
    const { scene } = this;
    const { evidence, selected, view, run } = scene;
    this.fitAll();
    const shown = (/** @type {number} */ row) => scene.layout.laneOf[row] >= 0;
    const mark = scene.marks[parseInt(view.mark)];
    const time = run.logs.start[parseInt(view.log)] ?? (evidence?.core.length ? undefined : evidence?.time);
    if (shown(selected)) this.reveal(selected, true);
    else if (evidence?.core.some(shown))
      this.frameViolation(evidence.core.filter(shown), evidence.impossible.find(shown));
    else if (mark) scene.setWindow(scene.axis.position(mark.from - 5e8), scene.axis.position(mark.to + 5e8));
    else if (time !== undefined) scene.setWindow(scene.axis.position(time - 5e8), scene.axis.position(time + 5e8));
    else if (view.key && scene.keyResult === 'stuck' && scene.points.blocked.length)
      this.reveal(scene.points.blocked[0].row, true);
    else if (view.key && scene.keyResult && view.axis === 'order') scene.setWindow(0, READABLE_SPAN);
  }

  /** @param {number[]} rows @param {number | undefined} culprit */
  frameViolation(rows, culprit) {
    const { scene } = this;
    const { start, end } = scene.axis;
    const [from, to] = [Math.min(...rows.map(row => start[row])), Math.max(...rows.map(row => end[row]))];
    if (scene.view.axis === 'time') {
      const margin = Math.max(1e5, (to - from) / 4);
      scene.setWindow(from - margin, to + margin);
    } else {
      const last = (to - from > 2 * READABLE_SPAN && culprit !== undefined ? end[culprit] : to) + 4;
      scene.setWindow(last - clamp(last - from + 2, READABLE_SPAN, 2 * READABLE_SPAN), last);
    }
    this.display.scrollTo(culprit ?? rows[rows.length - 1]);
  }

  /**
   * Brings an operation into view, and zooms if it is asked to or the operation is too narrow to see.
   * @param {number} row
   */
  reveal(row, zoom = false) {
    const { scene } = this;
    const [start, end] = [scene.axis.start[row], scene.axis.end[row]];
    const fitting =
      scene.view.axis === 'order' ? Math.max(READABLE_SPAN, 1.2 * (end - start)) : (end - start) * 6 || 2e7;
    const span = zoom || scene.to - scene.from > 16 * fitting ? fitting : scene.to - scene.from;
    if (span !== scene.to - scene.from || start < scene.from || end > scene.to)
      scene.setWindow((start + end - span) / 2, (start + end + span) / 2);
    this.display.scrollTo(row);
    this.moved();
  }

  /** Paints, and once the window rests brings the address and the log lines up to date. */
  moved() {
    this.display.repaint();
    clearTimeout(this.settling);
    const address = location.href;
    this.settling = setTimeout(() => {
      if (location.href === address && this.wanted === this.scene.view) history.replaceState(null, '', this.address());
      showLogLines(this);
    }, SETTLE_MILLIS);
  }

  address() {
    const { view, showsAll, from, to } = this.scene;
    const framed = view.violation || view.op || view.log || view.mark || view.key;
    return formatView(view, showsAll && !framed ? undefined : [from, to]);
  }

  fitAll() {
    this.scene.setWindow(this.scene.axis.first, this.scene.axis.last);
    this.moved();
  }

  /** @param {number} factor above 1 zooms in @param {number} [around] a position that stays where it is */
  zoom(factor, around) {
    const { scene } = this;
    const { from, to, axis, selected } = scene;
    const middle = scene.layout.laneOf[selected] >= 0 ? (axis.start[selected] + axis.end[selected]) / 2 : NaN;
    const fixed = around ?? (middle > from && middle < to ? middle : (from + to) / 2);
    const limited = Math.min(factor, (to - from) / axis.spanMin);
    scene.setWindow(fixed - (fixed - from) / limited, fixed + (to - fixed) / limited);
    this.moved();
  }

  /** @param {number} pixels */
  pan(pixels) {
    const { from, to, scale } = this.scene;
    this.scene.setWindow(from + pixels / scale, to + pixels / scale);
    this.moved();
  }

  /** @param {import('./hit.js').Hit} hit nothing deselects */
  select({ row, log, mark }) {
    const op = row === undefined ? '' : String(this.scene.run.operations.index[row]);
    return this.change({ op, log: String(log ?? ''), mark: String(mark ?? '') });
  }

  /**
   * Selects an operation and brings it into view, without the filter if that hides it.
   * @param {number} row
   */
  async goTo(row, remember = true) {
    const { layout, run, view } = this.scene;
    const unfiltered = layout.laneOf[row] < 0 ? { ...NO_FILTER, axis: view.scope === 'all' ? view.axis : 'time' } : {};
    await this.change({ ...unfiltered, ...NO_SELECTION, op: String(run.operations.index[row]) }, remember);
    if (this.scene.selected === row) this.reveal(row);
  }

  /**
   * Selects the next operation that is shown, or the previous one; the next log line if only those match.
   * @param {1 | -1} direction
   */
  step(direction) {
    const { rows, selected, layout, axis, from, logLines, view } = this.scene;
    if (!rows.length && logLines.length) {
      const chosen = view.log === '' ? -1 : logLines.indexOf(Number(view.log));
      const next = chosen < 0 ? Math.min(0, direction) : chosen + direction;
      const log = String(logLines[(next + logLines.length) % logLines.length]);
      this.show({ ...this.wanted, ...NO_SELECTION, log }, () => this.frameView(), false);
      return;
    }
    const place =
      layout.laneOf[selected] >= 0
        ? firstWhere(0, rows.length, i => rows[i] >= selected) + direction
        : firstWhere(0, rows.length, i => axis.end[rows[i]] >= from) + Math.min(0, direction);
    if (rows.length) this.goTo(rows[(place + rows.length) % rows.length], false);
  }

  /** @param {number} reader @param {number[]} writers */
  addWriters(reader, writers) {
    if (this.scene.selected === reader) this.scene.writers.push(...writers);
    this.display.repaint();
  }

  /** @param {number} number from 1 */
  openViolation(number) {
    byId('panel').scrollTop = 0;
    return this.show({ ...defaultView(number), lanes: this.wanted.lanes }, () => this.frameView(), true);
  }

  /** Shows the open violation in real time, with all that went on around it. */
  showContext() {
    return this.show({ ...this.wanted, ...NO_FILTER, ...NO_SELECTION, axis: 'time' }, () => this.frameView(), true);
  }

  /** @param {string} key */
  showKey(key) {
    return this.show({ ...this.wanted, ...NO_FILTER, key, axis: 'order' }, () => this.frameView(), true);
  }

  showAll() {
    return this.change({ ...NO_FILTER, violation: 0, axis: 'time' }, true);
  }
}
