// A browser tab without an attached debugger. In a Playwright page, Chromium records stack traces, which makes V8 parse
// the scripts twice. Real browsers don't do that work.

import { setTimeout as sleep } from 'node:timers/promises';

/** @typedef {{ width: number, height: number, isPhone?: boolean, pixelRatio?: number }} Device */

const POLL_TIMEOUT_MS = 180_000;
const KEY_CODES = { Escape: 27, Space: 32, Home: 36, ArrowRight: 39 };

/**
 * Opens a blank tab in its own browser context.
 * @param {import('playwright').Browser} browser
 * @param {Device} device
 */
export async function openTab(browser, { width, height, isPhone = false, pixelRatio = 1 }) {
  const session = await browser.newBrowserCDPSession();
  // Playwright only attaches to tabs in contexts that it made itself.
  const { browserContextId } = await session.send('Target.createBrowserContext');
  const { targetId } = await session.send('Target.createTarget', { url: 'about:blank', browserContextId });
  const { sessionId } = await session.send('Target.attachToTarget', { targetId, flatten: false });

  /** @type {Map<number, (answer: { result?: any, error?: { message: string } }) => void>} */
  const pending = new Map();
  session.on('Target.receivedMessageFromTarget', ({ message }) => {
    const answer = JSON.parse(message);
    pending.get(answer.id)?.(answer);
  });

  /**
   * Sends a DevTools protocol command (https://chromedevtools.github.io/devtools-protocol/).
   * @param {string} method
   * @returns {Promise<any>}
   */
  const send = (method, params = {}) =>
    new Promise((resolve, reject) => {
      const id = pending.size + 1;
      pending.set(id, ({ result, error }) =>
        error ? reject(new Error(`${method}: ${error.message}`)) : resolve(result),
      );
      const message = JSON.stringify({ id, method, params });
      session.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
    });

  await send('Page.enable');
  await send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: pixelRatio, mobile: isPhone });
  await send('Emulation.setTouchEmulationEnabled', { enabled: isPhone });
  await send('Emulation.setFocusEmulationEnabled', { enabled: true });

  return {
    send,
    /** @param {string} url */
    go: (url) => send('Page.navigate', { url }),
    /** @param {number} rate */
    slowDown: (rate) => send('Emulation.setCPUThrottlingRate', { rate }),
    /**
     * Polls a function in the page until it returns a truthy value.
     * @template Given, Answer
     * @param {(given: Given) => Answer} ask runs in the page
     * @param {Given} [given]
     * @returns {Promise<NonNullable<Answer>>}
     */
    async until(ask, given) {
      const expression = `(${ask})(${JSON.stringify(given)})`;
      for (const endMs = Date.now() + POLL_TIMEOUT_MS; Date.now() < endMs; await sleep(100)) {
        const { result } = await send('Runtime.evaluate', { expression, returnByValue: true });
        if (result.value) return result.value;
      }
      const { result } = await send('Runtime.evaluate', { expression: 'location.hash + document.body.innerText' });
      throw new Error(`The page never came to ${expression}. It shows:\n${result.value}`);
    },
    /** @param {{ x: number, y: number }} point */
    async tap(point) {
      await send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] });
      await send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    },
    /** @param {keyof typeof KEY_CODES} code */
    async press(code) {
      const key = { key: code === 'Space' ? ' ' : code, windowsVirtualKeyCode: KEY_CODES[code] };
      for (const type of ['keyDown', 'keyUp']) await send('Input.dispatchKeyEvent', { type, code, ...key });
    },
    /** @param {string} key one character */
    async type(key) {
      await send('Input.dispatchKeyEvent', { type: 'keyDown', key, text: key });
      await send('Input.dispatchKeyEvent', { type: 'keyUp', key });
    },
    async close() {
      await session.send('Target.disposeBrowserContext', { browserContextId });
      await session.detach();
    },
  };
}
