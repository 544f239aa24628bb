// Numbers, times and foreign text in words.

/**
 * Shows control characters and those that turn the direction of text, as the report does.
 * @param {string} text
 */
export function visible(text) {
  return text.replace(
    /(?![\n\t])[\p{Cc}\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu,
    found => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** @param {number} number */
export function grouped(number) {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** @param {number} number @param {string} noun */
export function counted(number, noun) {
  return `${grouped(number)} ${noun}${number === 1 ? '' : 's'}`;
}

/** @param {number} nanos */
export function duration(nanos) {
  const [unit, name] = nanos >= 1e9 ? [1e9, 's'] : nanos >= 1e6 ? [1e6, 'ms'] : [1e3, 'µs'];
  return `${Number((nanos / unit).toPrecision(3))} ${name}`;
}

/** @param {number} nanos since the start @param {number} resolution the smallest difference that must show */
export function seconds(nanos, resolution = 1e3) {
  return `${(nanos / 1e9).toFixed(Math.min(9, Math.max(0, Math.ceil(9 - Math.log10(resolution) - 1e-9))))} s`;
}

/**
 * Returns the smallest of 1, 2 or 5 times a power of ten that is not below a number.
 * @param {number} least
 */
export function roundStep(least) {
  const power = 10 ** Math.floor(Math.log10(least));
  return power * ([1, 2, 5].find(factor => factor * power >= least) ?? 10);
}

const JSON_WIDTH = 100;

/**
 * Returns JSON in which what is short stays in one line, and anything larger has a line for each part.
 * @param {unknown} value
 * @returns {string}
 */
export function indentedJson(value, indent = '') {
  const line = JSON.stringify(value);
  if (value === null || typeof value !== 'object' || indent.length + line.length <= JSON_WIDTH) return line;
  const isList = Array.isArray(value);
  const parts = Object.entries(value).map(
    ([name, part]) => `${indent} ${isList ? '' : `${JSON.stringify(name)}: `}${indentedJson(part, `${indent} `)}`,
  );
  return `${isList ? '[' : '{'}\n${parts.join(',\n')}\n${indent}${isList ? ']' : '}'}`;
}
