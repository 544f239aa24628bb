// Lists the log lines in the window.
import { button, byId, fill } from './dom.js';
import { counted } from './format.js';
import { clamp, firstWhere } from './sorted.js';

const LOG_LINES_MAX = 100;
let logListing = 0;

/**
 * Of a line in JSON, as etcd writes it, the message matters most.
 * @param {string} line
 */
function messageFirst(line) {
  try {
    const { level, msg, ...fields } = JSON.parse(line);
    const others = Object.entries(fields).filter(([name]) => !['ts', 'caller', 'logger'].includes(name));
    return msg
      ? `${level} ${msg}  ${others.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(' ')}`
      : line;
  } catch {
    return line;
  }
}

/**
 * Of many lines, it lists those around the selection, or else around the window's middle.
 * @param {import('./explorer.js').Explorer} explorer
 */
export async function showLogLines(explorer) {
  const { scene } = explorer;
  const {
    logLines,
    axis,
    view,
    run: { logs, operations },
  } = scene;
  if (logs.size === 0) return;
  const listing = ++logListing;
  const placeOf = (/** @type {number} */ time) =>
    firstWhere(0, logLines.length, place => logs.start[logLines[place]] >= time);
  const [first, end] =
    scene.showsAll && view.axis === 'time'
      ? [0, logLines.length]
      : [placeOf(axis.time(scene.from)), placeOf(axis.time(scene.to) + 1)];
  const chosen = view.log === '' ? -1 : Number(view.log);
  const focus =
    chosen >= 0
      ? logLines.indexOf(chosen)
      : placeOf(operations.start[scene.selected] ?? scene.evidence?.time ?? axis.time((scene.from + scene.to) / 2));
  const from = clamp(focus - LOG_LINES_MAX / 2, first, end - LOG_LINES_MAX);
  const rows = logLines.slice(from, Math.min(end, from + LOG_LINES_MAX));
  const texts = await Promise.all(rows.map(row => logs.text('lines', row)));
  if (listing !== logListing) return;
  const part = rows.length < end - first ? `; ${rows.length} are listed, so zoom in or search for others` : '';
  fill(byId('logs-title'), `Node logs: ${counted(end - first, 'line')} in view${view.text && ' match'}${part}`);
  const lines = rows.map((row, i) =>
    button(
      `.${logs.kind.of(row)}${row === chosen ? '.chosen' : ''}`,
      () => explorer.select({ log: row }),
      `${scene.timeText(logs.start[row], 1e6)}  ${logs.node.of(row)}  ${messageFirst(texts[i])}`,
    ),
  );
  fill(byId('log-lines'), ...lines).scrollTop = (lines[clamp(focus - from, 0, lines.length - 1)]?.offsetTop ?? 0) - 52;
}
