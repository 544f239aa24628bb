// Loads all that the page knows of a run.
import { partText } from './parts.js';
import { Table } from './table.js';

/**
 * The types of result.json, in which an empty list is left out.
 * @typedef {{operation: number, why: string}} Blocked
 * @typedef {{omitted: number, before: string, steps?: {operation: number, states: string[]}[], blocked?: Blocked[]}}
 * Linearization
 * @typedef {object} Anomaly
 * @property {string} kind
 * @property {string} summary
 * @property {string} [key]
 * @property {number[]} [operations]
 * @property {string[]} [steps]
 * @property {{index: number}[]} [calls]
 * @property {{operation: number, line?: number, possible?: string}} [impossible]
 * @property {{from: number, to: number, dependency: string, because: string}[]} [cycle]
 * @property {{seenNanos: number}} [prelude]
 * @property {Linearization} [linearization]
 * @typedef {{check: string, guarantee: string, observed: string, anomaly: Anomaly}} Violation
 * @typedef {object} Fault
 * @property {string} id
 * @property {string} kind
 * @property {string[]} target
 * @property {object} parameters
 * @property {number} injectedNanos
 * @property {number} [tookEffectNanos]
 * @property {number} [healedNanos]
 * @property {boolean} effective
 * @property {string[]} evidence
 */

/**
 * @typedef {object} Run
 * @property {string} subject
 * @property {string} verdict
 * @property {string} headline
 * @property {string} [started]
 * @property {string} [flaw]
 * @property {string[]} omissions
 * @property {number} originNanos what was subtracted from the times of operations
 * @property {Fault[]} faults
 * @property {{index: number, nanos: number, f: string, value: string}[]} nemesis of another tool
 * @property {Violation[]} violations
 * @property {Linearization[]} orders of the objects of another tool's history
 * @property {{time: number, f: string, value?: Record<string, string>, line: string}[]} notes of nemesis and runner
 * @property {Table} operations
 * @property {Table} logs
 * @property {boolean} timed false if the history has only an order; its times are then the indices of its events
 * @property {number} first the earliest time
 * @property {number} last the latest time
 */

/** @returns {Promise<Run>} */
export async function loadRun() {
  const facts = JSON.parse(await partText('run'));
  const [operations, logs, noteLines] = await Promise.all([
    Table.load('operations', facts.operationBlocks),
    Table.load('logs', facts.logBlocks),
    partText('notes'),
  ]);
  const notes = noteLines
    .split('\n')
    .filter(Boolean)
    .map(line => ({ ...JSON.parse(line), line }));
  notes.forEach(note => (note.time -= facts.originNanos));
  const timed = operations.size === 0 || operations.end[operations.size - 1] > 0;
  if (!timed) {
    operations.start = operations.index;
    operations.end = operations.endIndex;
  }
  const first = timed ? 0 : operations.start.reduce((a, b) => Math.min(a, b));
  const last = Math.max(first + 1, operations.end.at(-1) ?? 0, timed ? (notes.at(-1)?.time ?? 0) : 0);
  // An operation that is invoked by the last event needs room to be seen.
  const room = operations.start.at(-1) === last ? (last - first) / 20 : 0;
  return { ...facts, operations, logs, notes, timed, first, last: last + room };
}
