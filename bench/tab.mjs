// A tab that no debugger listens to. In a page of Playwright's, Chromium notes where each call came from, and for that V8 parses
// the page's scripts a second time: work that nobody's browser does.

/** @typedef {{ width: number, height: number, isPhone?: boolean }} Device */

const WAIT_MOST_MS = 60_000;

/** @param {number} ms */
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * An empty tab in a profile of its own.
 * @param {import('playwright').Browser} browser
 * @param {Device} device
 */
export async function openTab(browser, { width, height, isPhone = false }) {
  const session = await browser.newBrowserCDPSession();
  // Playwright only attaches to tabs in contexts that it made itself.
  const { browserContextId } = await session.send('Target.createBrowserContext');
  const { targetId } = await session.send('Target.createTarget', { url: 'about:blank', browserContextId });
  const { sessionId } = await session.send('Target.attachToTarget', { targetId, flatten: false });

  /** @type {Map<number, (answer: { result?: any, error?: { message: string } }) => void>} */
  const waiting = new Map();
  session.on('Target.receivedMessageFromTarget', ({ message }) => {
    const answer = JSON.parse(message);
    waiting.get(answer.id)?.(answer);
  });

  /**
   * A command of the DevTools protocol (https://chromedevtools.github.io/devtools-protocol/).
   * @param {string} method
   * @returns {Promise<any>}
   */
  const send = (method, params = {}) =>
    new Promise((resolve, reject) => {
      const id = waiting.size + 1;
      waiting.set(id, ({ result, error }) =>
        error ? reject(new Error(`${method}: ${error.message}`)) : resolve(result),
      );
      const message = JSON.stringify({ id, method, params });
      session.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
    });

  await send('Page.enable');
  await send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: isPhone });
  await send('Emulation.setTouchEmulationEnabled', { enabled: isPhone });
  await send('Emulation.setFocusEmulationEnabled', { enabled: true });

  return {
    send,
    /** @param {string} url */
    go: (url) => send('Page.navigate', { url }),
    /** @param {number} rate */
    slowDown: (rate) => send('Emulation.setCPUThrottlingRate', { rate }),
    /**
     * Asks the page until it answers with something.
     * @template Given, Answer
     * @param {(given: Given) => Answer} ask runs in the page
     * @param {Given} [given]
     * @returns {Promise<NonNullable<Answer>>}
     */
    async until(ask, given) {
      const expression = `(${ask})(${JSON.stringify(given)})`;
      for (const endMs = Date.now() + WAIT_MOST_MS; Date.now() < endMs; await sleep(100)) {
        const { result } = await send('Runtime.evaluate', { expression, returnByValue: true });
        if (result.value) return result.value;
      }
      throw new Error(`The page never came to ${expression}`);
    },
    /** @param {{ x: number, y: number }} point */
    async tap(point) {
      await send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] });
      await send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    },
    /** @param {'Space' | 'Escape'} code */
    async press(code) {
      const key = code === 'Space' ? { key: ' ', windowsVirtualKeyCode: 32 } : { key: code, windowsVirtualKeyCode: 27 };
      for (const type of ['keyDown', 'keyUp']) await send('Input.dispatchKeyEvent', { type, code, ...key });
    },
    async close() {
      await session.send('Target.disposeBrowserContext', { browserContextId });
      await session.detach();
    },
  };
}
