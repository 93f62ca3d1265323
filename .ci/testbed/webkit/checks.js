// Starts before the page's own scripts. Posts its script errors, missing content and layout problems to open_pages.py.
async (page, recording, findLayoutProblems) => {
  const TIMEOUT_MS = 40_000;
  const problems = [];
  addEventListener('error', event => problems.push(event.message ?? `cannot load ${event.target.src ?? event.target.href}`), true);
  addEventListener('unhandledrejection', event => problems.push(String(event.reason)));

  const find = selector => document.querySelector(selector);
  const isShown = selector => [...document.querySelectorAll(selector)].some(element => element.getBoundingClientRect().height > 0);
  const delay = ms => new Promise(resolve => setTimeout(resolve, ms));

  async function waitFor(name, condition) {
    const deadline = performance.now() + TIMEOUT_MS;
    while (!condition()) {
      if (performance.now() > deadline) throw new Error(`${name} is missing`);
      await delay(100);
    }
  }

  async function deliver(state) {
    await waitFor('the event stream', () => window.source?.onmessage);
    window.source.onmessage({ data: JSON.stringify(state) });
  }

  function inspect(step, ...selectors) {
    const missing = selectors.filter(selector => !isShown(selector)).map(selector => `${selector} is missing`);
    problems.push(...[...missing, ...findLayoutProblems()].map(problem => `${step}: ${problem}`));
  }

  const checks = {
    async lesson() {
      for (const [step, snapshot] of Object.entries(recording)) {
        await deliver(snapshot);
        inspect(step, '#question', '#lesson', '.plot', '.plot .led');
      }
      find('#replay').click();
      inspect('replay', '#cluster .node');
      for (const [view, content] of Object.entries({ results: '#results td', log: '#story li', join: '#code' })) {
        find(`#tabs [data-view=${view}]`).click();
        inspect(view, content);
      }
    },
    async phone() {
      for (const [step, snapshot] of Object.entries(recording)) {
        await deliver(snapshot.phone);
        inspect(step, 'h2');
      }
    },
    async report() {
      find('#price').value = 70;
      find('#price').dispatchEvent(new Event('input'));
      inspect('verdict', '#pays', '.policy .minutes');
    },
    async dashboard() {
      await waitFor('the election', () => find('#elections-list').innerText.includes('n1 leads'));
      await waitFor('the audit trail', () => find('#audit-list').innerText.includes('promoted'));
    },
  };

  try {
    await waitFor('the document', () => document.readyState === 'complete');
    await checks[page]();
  } catch (error) {
    problems.push(String(error));
  }

  // Unhandled rejections are reported in a later task.
  await delay(100);
  window.webkit.messageHandlers.problems.postMessage(problems);
}
