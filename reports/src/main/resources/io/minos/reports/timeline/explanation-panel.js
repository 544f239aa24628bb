// The panel's parts about violations and orders.
import { operationEntry, whenAndWhere } from './details-panel.js';
import { button, byId, closeButton, element, fill } from './dom.js';
import { counted } from './format.js';
import { eitherOf } from './order.js';

/** @typedef {import('./explorer.js').Explorer} Explorer */

const STEPS_LISTED_MAX = 60;
const STEPS_UNFOLDED_MAX = 6;
const KEY_RESULTS = {
  complete: 'This order explains every value that was read.',
  stuck: 'No order explains all values that were read. This is a longest one.',
  undecided: 'The search gave up. This is the longest order that it found.',
};

/** @param {Explorer} explorer */
export function showExplanation(explorer) {
  const { evidence, keyResult, view, violations } = explorer.scene;
  const caveat =
    'This page found it from the values alone, without ranges, refusals and serializable reads. It is no verdict.';
  const keyPart = keyResult
    ? [
        element('h2', view.key ? `A linearization of ${view.key}` : 'A linearization'),
        element('p', KEY_RESULTS[keyResult]),
        explorer.effects && element('p.remark', caveat),
        ...orderPart(explorer),
      ]
    : [];
  fill(byId('explanation'), ...(evidence ? violationPart(explorer, evidence) : []), ...keyPart);
  const entries = violations.map(({ violation, time }, i) =>
    button(
      `.entry.blocked${i + 1 === view.violation ? '.chosen' : ''}`,
      () => explorer.openViolation(i + 1),
      element('b', `${i + 1}. ${violation.check}: ${violation.anomaly.kind}`),
      element(
        'span.muted',
        [violation.anomaly.key, time !== undefined && explorer.scene.timeText(time, 1e6)].filter(Boolean).join(' at '),
      ),
    ),
  );
  fill(
    byId('violation-list'),
    ...(entries.length ? [element('h2', counted(entries.length, 'counterexample')), ...entries] : []),
  );
}

/** @param {Explorer} explorer @param {import('./violation.js').Evidence} evidence */
function violationPart(explorer, { violation, core, impossible, cycle, order }) {
  const { scene } = explorer;
  const { anomaly } = violation;
  const { index } = scene.run.operations;
  const entries = core.slice(-STEPS_LISTED_MAX).map(row => {
    if (!impossible.includes(row)) return operationEntry(explorer, row, '', whenAndWhere(scene, row));
    const { operation, line, possible } = anomaly.impossible ?? {};
    const instead = possible && index[row] === (line ?? operation) ? `; possible was: ${possible}` : '';
    return operationEntry(explorer, row, '.blocked', `Impossible${instead}`);
  });
  const ownOrder = order && !scene.keyResult;
  return [
    closeButton(() => explorer.showAll()),
    element('h2.alarm', `Violation ${scene.view.violation}: ${violation.guarantee}`),
    element('p', violation.observed),
    core.length > 0 &&
      element(
        'div.buttons',
        scene.view.scope === 'all'
          ? button('', () => explorer.openViolation(scene.view.violation), 'Only its operations')
          : button('', () => explorer.showContext(), 'Among all operations'),
        followButton(explorer, impossible[0] ?? core[0], anomaly.key),
      ),
    ...(ownOrder ? [element('h3', 'A longest valid order, with the possible states'), ...orderPart(explorer)] : []),
    cycle.length > 0 && element('h3', 'The cycle'),
    ...cycle.map(({ from, to, label, because }) =>
      button(
        '.entry.blocked',
        () => explorer.goTo(to),
        element('span.words', `#${index[from]} → #${index[to]} (${label})`),
        because,
      ),
    ),
    ...(ownOrder
      ? [element('details', element('summary', 'The counterexample'), ...entries)]
      : [entries.length > 0 && element('h3', 'The counterexample'), ...entries]),
    !!anomaly.steps &&
      element(
        'details',
        element('summary', 'Step by step'),
        element('pre', [anomaly.summary, ...anomaly.steps].join('\n')),
      ),
  ];
}

/**
 * A violation's own key may be the name of a model or of a group of keys, so the key is taken from an operation.
 * @param {Explorer} explorer
 * @param {number} row
 * @param {string | undefined} named by the violation
 */
function followButton(explorer, row, named) {
  const place = element('span');
  explorer.scene.run.operations.words(row).then(([, accesses]) => {
    const touched = accesses.some(([type, name]) => name === named || (type === 'p' && named?.startsWith(name)));
    const key = touched ? named : accesses.find(([type]) => type !== 'p')?.[1];
    if (key) place.append(button('', () => explorer.showKey(key), `Follow key ${key}`));
  });
  return place;
}

/**
 * Lists the end of an order that gets stuck, and of a complete one the steps around the selection.
 * @param {Explorer} explorer
 */
function orderPart(explorer) {
  const { order, keyResult, selected } = explorer.scene;
  if (!order) return [];
  const place = order.steps.findIndex(step => step.row === selected);
  const end =
    keyResult === 'complete' ? Math.max(STEPS_UNFOLDED_MAX, place + STEPS_UNFOLDED_MAX / 2) : order.steps.length;
  const first = Math.max(0, end - STEPS_LISTED_MAX);
  const steps = order.steps.slice(first, end);
  const omitted = order.omitted + first;
  const before = order.steps[first - 1]?.states[0] ?? order.before;
  const later = order.steps.length > end && element('p.remark', `${counted(order.steps.length - end, 'more step')}…`);
  const entries = [
    element('p.remark', `${omitted ? `After ${counted(omitted, 'step')}` : 'At first'} ${before}.`),
    ...steps.map(({ row, states }) => operationEntry(explorer, row, '.step', `then ${eitherOf(states)}`)),
  ];
  const folded = steps.length > STEPS_UNFOLDED_MAX + 1 ? entries.splice(0, entries.length - STEPS_UNFOLDED_MAX) : [];
  const blocked = [...new Set(order.blocked.map(next => next.row))].map(row =>
    operationEntry(
      explorer,
      row,
      '.blocked',
      ...order.blocked.filter(next => next.row === row).map(next => `✗ ${next.why}`),
    ),
  );
  return [
    folded.length > 0 && element('details', element('summary', counted(folded.length - 1, 'earlier step')), ...folded),
    ...entries,
    later,
    ...blocked,
  ];
}
