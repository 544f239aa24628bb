// Binary search.

/**
 * Returns the first place in [low, high) at which a condition holds that, once true, stays true; or high.
 * @param {number} low
 * @param {number} high
 * @param {(place: number) => boolean} holds
 */
export function firstWhere(low, high, holds) {
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** @param {number} value @param {number} low @param {number} high */
export function clamp(value, low, high) {
  return Math.max(low, Math.min(high, value));
}
