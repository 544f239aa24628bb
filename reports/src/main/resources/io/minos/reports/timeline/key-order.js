// Searches for a linearization of one register by its values (Wing and Gong, with Lowe's cache). The checks keep no
// order of a valid key, so the page finds one to draw. It decides no verdict.
import { scanKey } from './filter.js';
import { INFO, OK } from './table.js';

/**
 * @typedef {import('./table.js').Access} Access
 * @typedef {string | null} Value
 * @typedef {object} Effect what one operation needs of the register and leaves in it
 * @property {number} row
 * @property {number} invoked
 * @property {number} returned Infinity if it is indeterminate
 * @property {Value} [needs]
 * @property {Value} [leaves]
 * @property {boolean} contradictory whether its own parts disagree
 * @property {number} revision
 * @property {number} hash
 * @property {boolean} placed
 * @typedef {{order: import('./order.js').Order, result: 'complete' | 'stuck' | 'undecided'}} KeyOrder
 */

const SEARCH_STEPS_MAX = 200_000;

/**
 * Returns the effects on a key in the order of invocation, or nothing if the key is not a plain register.
 * @param {import('./table.js').Table} operations
 * @param {string} key
 */
export async function effectsOn(operations, key) {
  /** @type {Effect[]} */
  const effects = [];
  let plain = true;
  await scanKey(operations, key, (row, accesses) => {
    plain &&= !accesses.some(([type]) => type === 'a' || type === 'x');
    const effect = effectOf(operations, row, accesses);
    const outcome = operations.outcome[row];
    if (
      effect.leaves !== undefined ? outcome === OK || outcome === INFO : effect.needs !== undefined && outcome === OK
    ) {
      effects.push(effect);
    }
  });
  return plain && effects.length ? effects.sort((a, b) => a.invoked - b.invoked) : undefined;
}

/** @param {import('./table.js').Table} operations @param {number} row @param {Access[]} accesses */
function effectOf(operations, row, accesses) {
  /** @type {Effect} */
  const effect = {
    row,
    invoked: operations.index[row],
    returned: operations.outcome[row] === INFO ? Infinity : operations.endIndex[row],
    contradictory: false,
    revision: 0,
    hash: Math.floor(Math.random() * 2 ** 52),
    placed: false,
  };
  for (const [type, , value, revision] of accesses) {
    const known = effect.leaves === undefined ? effect.needs : effect.leaves;
    if (type === 'w') Object.assign(effect, { leaves: value, revision });
    else if (type === 'r' && known === undefined) effect.needs = value;
    else if (type === 'r' && known !== value) effect.contradictory = true;
  }
  return effect;
}

/** @param {Effect} effect @param {Value} value */
function fits(effect, value) {
  return !effect.contradictory && (effect.needs === undefined || effect.needs === value);
}

/**
 * Returns the definite effects that real time allows next.
 * @param {Effect[]} definite
 * @param {number} first not placed
 */
function allowedNext(definite, first) {
  const allowed = [];
  let deadline = Infinity;
  for (let i = first; i < definite.length && definite[i].invoked < deadline; i++) {
    if (definite[i].placed) continue;
    allowed.push(definite[i]);
    deadline = Math.min(deadline, definite[i].returned);
  }
  return { allowed, deadline };
}

/**
 * Returns what to try next, the most promising last. A read that fits is never a mistake, and an indeterminate write
 * can always wait until just before an operation that needs its value.
 * @param {Effect[]} allowed
 * @param {Effect[]} indeterminate those invoked in time
 * @param {Value} value
 */
function choices(allowed, indeterminate, value) {
  const fitting = allowed.filter(effect => fits(effect, value));
  const read = fitting.find(effect => effect.leaves === undefined);
  if (read) return [read];
  const needed = new Set([...allowed, ...indeterminate].map(effect => effect.needs));
  const useful = indeterminate.filter(
    effect => fits(effect, value) && effect.leaves !== value && needed.has(effect.leaves),
  );
  const distinct = new Map(
    useful.reverse().map(effect => [JSON.stringify([effect.needs === undefined, effect.leaves]), effect]),
  );
  return [...distinct.values(), ...fitting.sort((a, b) => b.revision - a.revision || b.returned - a.returned)];
}

/**
 * Returns a complete order, or else a longest one; of those through a row, if one gets there.
 * @param {Effect[]} effects
 * @param {string} key
 * @param {number} through a row, or -1
 * @returns {KeyOrder}
 */
export function searchOrder(effects, key, through) {
  effects.forEach(effect => (effect.placed = false));
  const definite = effects.filter(effect => effect.returned < Infinity);
  const indeterminate = effects.filter(effect => effect.returned === Infinity);
  const wanted = effects.find(effect => effect.row === through);
  /**
   * @typedef {{effect?: Effect, parent?: Frame, value: Value, hash: number, first: number, depth: number, left?:
   * Effect[]}} Frame
   */
  /** @type {Frame | undefined} */
  let frame = { value: null, hash: 0, first: 0, depth: 0 };
  let best = { frame, score: -1, allowed: /** @type {Effect[]} */ ([]) };
  const visited = new Set();
  for (let steps = 0; frame && steps < SEARCH_STEPS_MAX + 2 * effects.length; steps++) {
    if (!frame.left) {
      while (definite[frame.first]?.placed) frame.first++;
      if (frame.first === definite.length) return { order: orderOf(frame, [], key), result: 'complete' };
      const { allowed, deadline } = allowedNext(definite, frame.first);
      frame.left = choices(
        allowed,
        indeterminate.filter(effect => !effect.placed && effect.invoked < deadline),
        frame.value,
      );
      const score = frame.depth + (wanted?.placed ? effects.length : 0);
      if (score > best.score) best = { frame, score, allowed };
    }
    /** @type {Effect | undefined} */
    const effect = frame.left.pop();
    if (!effect) {
      if (frame.effect) frame.effect.placed = false;
      frame = frame.parent;
      continue;
    }
    /** @type {Frame} */
    const next = {
      effect,
      parent: frame,
      value: effect.leaves === undefined ? frame.value : effect.leaves,
      hash: (frame.hash + effect.hash) % 2 ** 52,
      first: frame.first,
      depth: frame.depth + (effect.returned < Infinity ? 1 : 0),
    };
    const configuration = JSON.stringify([next.hash, next.value]);
    if (visited.has(configuration)) continue;
    visited.add(configuration);
    effect.placed = true;
    frame = next;
  }
  return { order: orderOf(best.frame, frame ? [] : best.allowed, key), result: frame ? 'undecided' : 'stuck' };
}

/**
 * @typedef {{effect?: Effect, parent?: Path, value: Value}} Path
 * @param {Path} last
 * @param {Effect[]} blocked
 * @param {string} key
 * @returns {import('./order.js').Order}
 */
function orderOf(last, blocked, key) {
  const state = (/** @type {Value | undefined} */ value) => `${key} is ${value ?? 'missing'}`;
  const steps = [];
  for (let path = last; path.effect && path.parent; path = path.parent)
    steps.push({ row: path.effect.row, states: [state(path.value)] });
  const why = (/** @type {Effect} */ effect) =>
    effect.contradictory
      ? 'its own reads and writes disagree'
      : `it needs that ${state(effect.needs)}, but ${state(last.value)}`;
  return {
    omitted: 0,
    before: state(null),
    steps: steps.reverse(),
    blocked: blocked.map(effect => ({ row: effect.row, why: why(effect) })),
  };
}
