// Starts the page.
import { listenToControls } from './controls.js';
import { byId, element, fill } from './dom.js';
import { Explorer } from './explorer.js';
import { listenToPointer } from './pointer.js';
import { loadRun } from './run.js';

addEventListener('unhandledrejection', ({ reason }) => {
  fill(byId('omissions'), element('p.flaw', `The timeline cannot be shown in full: ${reason?.message ?? reason}`));
});

loadRun().then(async run => {
  const explorer = new Explorer(run);
  listenToPointer(explorer);
  listenToControls(explorer);
  addEventListener('popstate', () => explorer.openAddress());
  await explorer.openAddress();
  performance.mark('painted');
  // For tests, the benchmark and the browser's console.
  Object.assign(window, { timeline: explorer });
});
