// The toolbar and the keyboard.
import { CONTROLS } from './display.js';
import { byId, field } from './dom.js';

/** @typedef {import('./explorer.js').Explorer} Explorer */

const TYPING_MILLIS = 200;

/** @param {Explorer} explorer */
export function listenToControls(explorer) {
  const apply = () => explorer.change(Object.fromEntries(CONTROLS.map(name => [name, field(name).value])));
  let typing = 0;
  for (const name of CONTROLS) {
    const typed = field(name).type === 'search';
    field(name).addEventListener('input', () => {
      clearTimeout(typing);
      typing = setTimeout(apply, typed ? TYPING_MILLIS : 0);
    });
    field(name).addEventListener('keydown', async event => {
      if (typed && event.key === 'Enter') {
        clearTimeout(typing);
        await apply();
        explorer.step(event.shiftKey ? -1 : 1);
      } else if (event.key === 'Escape') {
        event.preventDefault();
        byId('operations').focus();
      }
    });
  }
  const keys = shortcuts(explorer);
  for (const [id, key] of Object.entries({ previous: 'p', next: 'n', out: '-', in: '+', fit: '0' })) {
    byId(id).addEventListener('click', keys[key]);
  }
  byId('clear').addEventListener('click', () => explorer.showAll());
  document.addEventListener('keydown', event => {
    const inField = event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement;
    if (inField || event.ctrlKey || event.metaKey || event.altKey || !Object.hasOwn(keys, event.key)) return;
    event.preventDefault();
    keys[event.key]();
  });
}

/** @param {Explorer} explorer @returns {Record<string, () => unknown>} */
function shortcuts(explorer) {
  const { scene } = explorer;
  return {
    '+': () => explorer.zoom(2),
    '=': () => explorer.zoom(2),
    '-': () => explorer.zoom(0.5),
    0: () => explorer.fitAll(),
    ArrowLeft: () => explorer.pan(-scene.width / 6),
    ArrowRight: () => explorer.pan(scene.width / 6),
    ArrowUp: () => byId('scroller').scrollBy(0, -3 * scene.laneHeight),
    ArrowDown: () => byId('scroller').scrollBy(0, 3 * scene.laneHeight),
    n: () => explorer.step(1),
    p: () => explorer.step(-1),
    z: () => scene.layout.laneOf[scene.selected] >= 0 && explorer.reveal(scene.selected, true),
    w: () => scene.writers.length && explorer.goTo(scene.writers[0]),
    v: () => scene.violations.length && explorer.openViolation((scene.view.violation % scene.violations.length) + 1),
    '/': () => field('text').select(),
    Escape: () => (scene.view.op || scene.view.log || scene.view.mark ? explorer.select({}) : explorer.showAll()),
  };
}
