// The rows that BlockTable.java writes: typed columns, and texts that are decoded when they are needed.
import { partBytes, partText } from './parts.js';
import { firstWhere } from './sorted.js';

export const OK = 0;
export const FAIL = 1;
export const INFO = 2;
export const EVENT = 3;
export const OUTCOMES = ['ok', 'fail', 'info', 'event'];
const CACHED_CHARACTERS_MAX = 80e6;

/**
 * @typedef {[type: string, key: string, value: string | null, revision: number]} Access see KeyAccesses.java
 * @typedef {[label: string, accesses: Access[], recorded?: [request: string, response: string, line: number]]} Words
 * @typedef {'words' | 'lines'} Layer
 */

/** A column of names, each of which is kept once. */
class NameColumn {
  /** @param {number} size */
  constructor(size) {
    this.ids = new Int32Array(size);
    /** @type {string[]} */
    this.names = [];
    /** @type {Map<string, number>} */
    this.known = new Map();
  }

  /**
   * Returns a function from a block's own numbers to this column's.
   * @param {string[]} blockNames
   */
  translator(blockNames) {
    const ids = new Int32Array(blockNames.length).fill(-1);
    return (/** @type {number} */ local) => {
      if (ids[local] < 0) {
        const name = blockNames[local];
        ids[local] = this.known.get(name) ?? this.names.push(name) - 1;
        this.known.set(name, ids[local]);
      }
      return ids[local];
    };
  }

  /** @param {number} row */
  of(row) {
    return this.names[this.ids[row]];
  }
}

/** One layer of one block: a line for each row. */
class TextBlock {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
    this.starts = [0];
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.starts.push(at + 1);
  }

  /** @param {number} place */
  line(place) {
    return this.text.slice(this.starts[place], this.starts[place + 1] - 1);
  }
}

/** Operations are in the order of their completions. */
export class Table {
  /** @param {string} name @param {number[]} firstRows of each block, then the number of rows */
  constructor(name, firstRows) {
    this.name = name;
    this.firstRows = firstRows;
    this.size = firstRows[firstRows.length - 1];
    this.start = new Float64Array(this.size);
    this.end = new Float64Array(this.size);
    this.index = new Float64Array(this.size);
    this.endIndex = new Float64Array(this.size);
    this.outcome = new Uint8Array(this.size);
    this.process = new NameColumn(this.size);
    this.node = new NameColumn(this.size);
    this.kind = new NameColumn(this.size);
    /** @type {Map<string, TextBlock>} */
    this.cached = new Map();
    this.cachedCharacters = 0;
    /** @type {Map<string, Promise<TextBlock>>} */
    this.loading = new Map();
  }

  /** @param {string} name @param {number} blocks */
  static async load(name, blocks) {
    const parts = await Promise.all(
      Array.from({ length: blocks }, (_, block) => partBytes(`${name}-columns-${block}`)),
    );
    const firstRows = [0];
    const names = parts.map(bytes => {
      const [rows, blockNames] = JSON.parse(new TextDecoder().decode(bytes.subarray(0, bytes.indexOf(10))));
      firstRows.push(firstRows[firstRows.length - 1] + rows);
      return blockNames;
    });
    const table = new Table(name, firstRows);
    parts.forEach((bytes, block) => table.decode(block, bytes, names[block]));
    return table;
  }

  /** @param {number} block @param {Uint8Array} bytes @param {string[]} names */
  decode(block, bytes, names) {
    const { start, end, index, endIndex, outcome, process, node, kind } = this;
    const [processId, nodeId, kindId] = [process, node, kind].map(column => column.translator(names));
    const numbers = varints(bytes, bytes.indexOf(10) + 1, 8 * (this.firstRows[block + 1] - this.firstRows[block]));
    let nanos = 0;
    let completed = 0;
    for (let row = this.firstRows[block], at = 0; at < numbers.length; row++, at += 8) {
      end[row] = nanos += unzigzag(numbers[at]);
      start[row] = nanos - numbers[at + 1];
      endIndex[row] = completed += unzigzag(numbers[at + 2]);
      index[row] = completed - numbers[at + 3];
      process.ids[row] = processId(numbers[at + 4]);
      node.ids[row] = nodeId(numbers[at + 5]);
      kind.ids[row] = kindId(numbers[at + 6]);
      outcome[row] = numbers[at + 7];
    }
  }

  /**
   * Returns the row of the operation that an event begins or ends, or -1.
   * @param {number} index
   */
  rowOf(index) {
    const first = firstWhere(0, this.size, row => this.endIndex[row] >= index);
    const row = this.index.indexOf(index, first);
    return row < 0 && this.endIndex[first] === index ? first : row;
  }

  /** @param {number} row */
  blockOf(row) {
    return firstWhere(0, this.firstRows.length, block => this.firstRows[block] > row) - 1;
  }

  /** @param {Layer} layer @param {number} block @returns {Promise<TextBlock>} */
  async block(layer, block) {
    const id = `${this.name}-${layer}-${block}`;
    const known = this.cached.get(id) ?? this.loading.get(id);
    if (known) return known;
    const loaded = partText(id).then(text => this.keep(id, new TextBlock(text)));
    this.loading.set(id, loaded);
    return loaded;
  }

  /** @param {string} id @param {TextBlock} block */
  keep(id, block) {
    for (const [oldId, old] of this.cached) {
      if (this.cachedCharacters < CACHED_CHARACTERS_MAX) break;
      this.cached.delete(oldId);
      this.cachedCharacters -= old.text.length;
    }
    this.loading.delete(id);
    this.cached.set(id, block);
    this.cachedCharacters += block.text.length;
    return block;
  }

  /** @param {Layer} layer @param {number} row */
  async text(layer, row) {
    const block = this.blockOf(row);
    return (await this.block(layer, block)).line(row - this.firstRows[block]);
  }

  /** @param {number} row @returns {Promise<Words>} */
  async words(row) {
    return JSON.parse(await this.text('words', row));
  }

  /**
   * Returns a row's label if it is decoded. Otherwise it decodes it and calls back.
   * @param {number} row
   * @param {() => void} later
   * @returns {string}
   */
  labelNow(row, later) {
    const block = this.blockOf(row);
    const id = `${this.name}-words-${block}`;
    const words = this.cached.get(id);
    if (!words) this.block('words', block).then(later);
    return words ? JSON.parse(words.line(row - this.firstRows[block]))[0] : '';
  }

  /**
   * Visits the rows whose line in a layer matches a pattern.
   * @param {Layer} layer
   * @param {RegExp} pattern with the flag g
   * @param {(row: number, line: string) => void} visit
   * @param {(share: number) => boolean} goOn is told of the progress
   */
  async scan(layer, pattern, visit, goOn = () => true) {
    const blocks = this.firstRows.length - 1;
    let pause = performance.now();
    for (let block = 0; block < blocks && goOn(block / blocks); block++) {
      const texts = await this.block(layer, block);
      pattern.lastIndex = 0;
      for (let match; (match = pattern.exec(texts.text));) {
        const at = match.index;
        const place = firstWhere(0, texts.starts.length, line => texts.starts[line] > at) - 1;
        visit(this.firstRows[block] + place, texts.line(place));
        pattern.lastIndex = texts.starts[place + 1];
      }
      if (performance.now() - pause > 50) {
        await new Promise(resolve => setTimeout(resolve)); // the page stays responsive
        pause = performance.now();
      }
    }
  }
}

/** @param {Uint8Array} bytes @param {number} at @param {number} count */
function varints(bytes, at, count) {
  const numbers = new Float64Array(count);
  for (let i = 0; i < count; i++) {
    let byte = bytes[at++];
    let number = byte & 127;
    for (let scale = 128; byte > 127; scale *= 128) {
      byte = bytes[at++];
      number += (byte & 127) * scale;
    }
    numbers[i] = number;
  }
  return numbers;
}

/** @param {number} number */
function unzigzag(number) {
  return number & 1 ? -(number + 1) / 2 : number / 2;
}
