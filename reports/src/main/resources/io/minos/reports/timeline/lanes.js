// Distributes operations over lanes. Those of one track never overlap, so a binary search finds the ones in a window.
import { byName } from './marks.js';
import { EVENT, FAIL, INFO } from './table.js';

/**
 * @typedef {import('./table.js').Table} Table
 * @typedef {object} Track
 * @property {Int32Array} rows
 * @property {Int32Array} failsBefore how many of the first i rows failed
 * @property {Int32Array} infosBefore
 * @typedef {object} Lane
 * @property {string} [node] in lanes by node
 * @property {boolean} continued whether it belongs to the same node as the lane above
 * @property {Track} calls
 * @property {Track} events watch responses, which lie within their watch
 * @typedef {{lanes: Lane[], laneOf: Int32Array}} Layout laneOf is -1 for a row that is not shown
 */

/** With more processes, one that begins takes over the lane of one that has ended. */
const OWN_LANES_MAX = 12;

/** @param {Table} operations @param {Int32Array} rows @param {string} by @returns {Layout} */
export function layOut(operations, rows, by) {
  const laneOf = new Int32Array(operations.size).fill(-1);
  const nodes = by === 'node' ? assignByNode(operations, rows, laneOf) : assignByClient(operations, rows, laneOf);
  const trackOf = (/** @type {number} */ row) => 2 * laneOf[row] + (operations.outcome[row] === EVENT ? 1 : 0);
  const sizes = new Int32Array(2 * nodes.length);
  for (let i = 0; i < rows.length; i++) sizes[trackOf(rows[i])]++;
  const tracks = Array.from(sizes, size => ({
    rows: new Int32Array(size),
    failsBefore: new Int32Array(size + 1),
    infosBefore: new Int32Array(size + 1),
  }));
  sizes.fill(0);
  for (let i = 0; i < rows.length; i++) {
    const row = rows[i];
    const track = tracks[trackOf(row)];
    const place = sizes[trackOf(row)]++;
    track.rows[place] = row;
    track.failsBefore[place + 1] = track.failsBefore[place] + (operations.outcome[row] === FAIL ? 1 : 0);
    track.infosBefore[place + 1] = track.infosBefore[place] + (operations.outcome[row] === INFO ? 1 : 0);
  }
  const lanes = nodes.map((node, i) => ({
    node,
    continued: node !== undefined && node === nodes[i - 1],
    calls: tracks[2 * i],
    events: tracks[2 * i + 1],
  }));
  return { lanes, laneOf };
}

/**
 * A client goes on under a new process number after each indeterminate operation, so a run has hundreds of them.
 * @param {Table} operations
 * @param {Int32Array} rows
 * @param {Int32Array} laneOf
 * @returns {undefined[]} an element for each lane
 */
function assignByClient({ process, kind, index, endIndex, outcome }, rows, laneOf) {
  const first = new Float64Array(process.names.length).fill(Infinity);
  const lastRow = new Int32Array(process.names.length).fill(-1);
  for (let i = 0; i < rows.length; i++) {
    const id = process.ids[rows[i]];
    first[id] = Math.min(first[id], index[rows[i]]);
    lastRow[id] = rows[i];
  }
  const ids = Array.from(first.keys()).filter(id => lastRow[id] >= 0);
  const share = ids.length > OWN_LANES_MAX;
  // Watchers get lanes of their own, below the others.
  const watches = (/** @type {number} */ row) => Number(kind.of(row).startsWith('watch'));
  ids.sort(
    (a, b) =>
      watches(lastRow[a]) - watches(lastRow[b]) ||
      (share ? first[a] - first[b] : byName(process.names[a], process.names[b])),
  );
  /** @type {number[]} the last row of each lane */
  const ends = [];
  const lanes = new Int32Array(first.length);
  // The most likely predecessor is the one that ended last, with an indeterminate operation if there is such a one.
  const likelihood = (/** @type {number} */ row) => row + (outcome[row] === INFO ? outcome.length : 0);
  for (const id of ids) {
    let best = ends.length;
    for (let lane = 0; share && lane < ends.length; lane++) {
      const free = endIndex[ends[lane]] < first[id] && watches(ends[lane]) === watches(lastRow[id]);
      if (free && (best === ends.length || likelihood(ends[lane]) > likelihood(ends[best]))) best = lane;
    }
    ends[best] = lastRow[id];
    lanes[id] = best;
  }
  for (let i = 0; i < rows.length; i++) laneOf[rows[i]] = lanes[process.ids[rows[i]]];
  return ends.map(() => undefined);
}

/**
 * A node gets as many lanes as it had concurrent operations, and one more for watch responses.
 * @param {Table} operations
 * @param {Int32Array} rows
 * @param {Int32Array} laneOf
 * @returns {string[]} the node of each lane
 */
function assignByNode({ node, index, endIndex, outcome }, rows, laneOf) {
  const groups = node.names.map(name => ({ name, ends: /** @type {number[]} */ ([]), events: 0, firstLane: 0 }));
  for (const row of rows) {
    const group = groups[node.ids[row]];
    if (outcome[row] === EVENT) {
      group.events = 1;
      continue;
    }
    let lane = 0;
    while (lane < group.ends.length && group.ends[lane] > index[row]) lane++;
    group.ends[lane] = endIndex[row];
    laneOf[row] = lane;
  }
  /** @type {string[]} */
  const nodes = [];
  for (const group of [...groups].sort((a, b) => byName(a.name, b.name))) {
    group.firstLane = nodes.length;
    for (let i = 0; i < group.ends.length + group.events; i++) nodes.push(group.name);
  }
  for (const row of rows) {
    const group = groups[node.ids[row]];
    laneOf[row] = group.firstLane + (outcome[row] === EVENT ? group.ends.length : laneOf[row]);
  }
  return nodes;
}
