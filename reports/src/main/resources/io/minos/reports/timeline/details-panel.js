// The panel's part about the selected operation, log line or mark.
import { button, byId, closeButton, element, factList, fill } from './dom.js';
import { counted, duration, indentedJson } from './format.js';
import { statesAround } from './order.js';
import { valuesSeen, writersOf } from './reads-from.js';
import { EVENT, INFO, OUTCOMES } from './table.js';

/**
 * @typedef {import('./explorer.js').Explorer} Explorer
 * @typedef {import('./scene.js').Scene} Scene
 */

const SEEN_RESOLVED_MAX = 4;
const SEEN_LISTED_MAX = 200;
const KEYS_OFFERED_MAX = 4;
/** A number would round an integer of so many digits, such as a lease's id. */
const STRING_OR_LONG = /"(?:\\.|[^"\\])*"|(?<=[:,[])-?\d{16,}(?=[,\]}])/g;

/** @param {Scene} scene @param {number} row @returns {[string, string | false][]} */
export function operationFacts(scene, row) {
  const { process, node, outcome, start, end } = scene.run.operations;
  const meaning = outcome[row] === INFO ? ': it may take effect at any later time, or never' : '';
  return [
    ['Client', `process ${process.of(row)}${node.of(row) && ` on ${node.of(row)}`}`],
    ['Outcome', outcome[row] !== EVENT && OUTCOMES[outcome[row]] + meaning],
    ...timeFacts(scene, start[row], end[row]),
  ];
}

/** @param {Scene} scene @param {number} from @param {number} to @returns {[string, string | false][]} */
export function timeFacts(scene, from, to) {
  const { timed, started } = scene.run;
  const lasted = to > from ? ` to ${scene.timeText(to)}${timed ? ` (${duration(to - from)})` : ''}` : '';
  const clock = new Date(Date.parse(started ?? '') + from / 1e6);
  return [
    [timed ? 'Time' : 'Events', scene.timeText(from) + lasted],
    ['Wall clock', timed && clock.getTime() > 0 && clock.toISOString()],
  ];
}

/**
 * Returns a button that selects an operation. It is filled when the operation's label has been decoded.
 * @param {Explorer} explorer
 * @param {number} row
 * @param {string} classes
 * @param {string[]} remarks
 */
export function operationEntry(explorer, row, classes, ...remarks) {
  const { operations } = explorer.scene.run;
  const label = element('span.words', `#${operations.index[row]}`);
  operations.words(row).then(([words]) => fill(label, `#${operations.index[row]} ${words}`));
  const entry = button(
    `.entry${classes}`,
    () => explorer.goTo(row),
    label,
    ...remarks.map(remark => element('span.remark', remark)),
  );
  entry.dataset.row = String(row);
  return entry;
}

/** @param {Explorer} explorer */
export async function showDetails(explorer) {
  const { scene } = explorer;
  const { view, selected, run } = scene;
  const close = closeButton(() => explorer.select({}));
  const mark = view.mark === '' ? undefined : scene.marks[Number(view.mark)];
  const log = view.log === '' ? -1 : Number(view.log);
  /** @type {import('./dom.js').Child[]} */
  let content = [];
  if (selected >= 0) {
    content = [close, ...(await operationDetails(explorer, selected))];
  } else if (mark) {
    content = [
      close,
      element('h2', mark.label),
      factList(timeFacts(scene, mark.from, mark.to)),
      mark.detail && element('pre', mark.detail),
    ];
  } else if (log in run.logs.start) {
    const time = run.logs.start[log];
    content = [
      close,
      element('h2', `Line ${run.logs.index[log]} of the log of ${run.logs.node.of(log)}`),
      factList(timeFacts(scene, time, time)),
      element('pre', await run.logs.text('lines', log)),
    ];
  }
  if (scene.view === view) fill(byId('details'), ...content);
}

/**
 * Returns nothing for a line that is missing or was cut. Long integers become strings.
 * @param {string | undefined} line
 */
function parsedEvent(line) {
  try {
    return JSON.parse((line ?? '').replace(STRING_OR_LONG, text => (text.startsWith('"') ? text : `"${text}"`)));
  } catch {
    return undefined;
  }
}

/**
 * A call of etcd's API has a whole message for each part, which is shown alone and indented.
 * @param {{rpc?: unknown, request?: unknown, response?: unknown} | undefined} value of an event
 * @param {'request' | 'response'} part
 */
function valueText(value, part) {
  return value?.rpc && value[part] ? indentedJson(value[part]) : JSON.stringify(value);
}

/** @param {Explorer} explorer @param {number} row */
async function operationDetails(explorer, row) {
  const { scene } = explorer;
  const { operations } = scene.run;
  const [[label, accesses, recorded], raw] = await Promise.all([operations.words(row), operations.text('lines', row)]);
  const lines = raw.split('\r').filter(Boolean);
  const isEvent = operations.outcome[row] === EVENT;
  const [request, response] = isEvent ? [undefined, parsedEvent(lines[0])] : [0, 1].map(i => parsedEvent(lines[i]));
  const { revision, raftTerm } = response?.facts ?? {};
  const seen = valuesSeen(operations.outcome[row], accesses, response?.value?.kvs);
  const keys = [...new Set(accesses.map(([type, key]) => (type === 'p' ? `${key}*` : key)))].slice(0, KEYS_OFFERED_MAX);
  const part = (/** @type {string} */ title, /** @type {string | undefined} */ text) =>
    text ? [element('h3', title), element('pre', text)] : [];
  const answer =
    response && (response.type === 'ok' || isEvent)
      ? (recorded?.[1] ?? valueText(response.value, 'response'))
      : response?.error;
  return [
    element('h2', `#${operations.index[row]} ${label}`),
    factList([
      ...operationFacts(scene, row),
      ['Revision', revision > 0 && `${revision}${raftTerm ? `, term ${raftTerm}` : ''}`],
      ['Recorded in', !!recorded?.[2] && `line ${recorded[2]} of the original file`],
      ...statesAround(scene.order, row),
    ]),
    ...seenValues(explorer, row, seen, recorded !== undefined),
    element('div.buttons', ...keys.map(key => button('', () => explorer.showKey(key), `Follow key ${key}`))),
    ...part('Request', recorded?.[0] ?? valueText(request?.value, 'request')),
    ...part('Response', lines.length === 1 && !isEvent ? 'None was recorded.' : answer),
    ...part('Lines of history.jsonl', lines.join('\n') || 'They are not in this page.'),
  ];
}

/**
 * The writers of the first few values are looked up at once, those of the others on a click.
 * @param {Explorer} explorer
 * @param {number} row
 * @param {import('./table.js').Access[]} seen
 * @param {boolean} foreign whether another tool recorded the operation
 */
function seenValues(explorer, row, seen, foreign) {
  if (seen.length === 0) return [];
  const resolved = seen.length <= SEEN_RESOLVED_MAX;
  const items = seen.slice(0, SEEN_LISTED_MAX).map(access => {
    const words = access[2] === null ? `${access[1]} missing` : `${access[1]}=${access[2]}`;
    const item = element('div');
    const resolve = async () => {
      const { rows, remark } = await writersOf(explorer.scene.run.operations, row, access, foreign);
      fill(
        item,
        ...rows.map(writer =>
          operationEntry(explorer, writer, '.writer', `${words}, ${whenAndWhere(explorer.scene, writer)}`),
        ),
        remark && element('p.remark', `${words}: ${remark}`),
      );
      explorer.addWriters(row, rows);
    };
    if (resolved) resolve();
    return fill(item, resolved ? element('p.remark', `Looking for ${words}…`) : button('.entry.words', resolve, words));
  });
  if (resolved)
    return [element('h3', seen.length === 1 ? 'The write that it saw' : 'The writes that it saw'), ...items];
  const part = seen.length > items.length ? ` of the first ${items.length}` : '';
  return [
    element(
      'details',
      element('summary', `It saw ${counted(seen.length, 'value')}; click one${part} to find its write`),
      ...items,
    ),
  ];
}

/** @param {Scene} scene @param {number} row */
export function whenAndWhere(scene, row) {
  const { node, start, outcome } = scene.run.operations;
  return `${OUTCOMES[outcome[row]]}${node.of(row) && ` on ${node.of(row)}`} at ${scene.timeText(start[row], 1e6)}`;
}
