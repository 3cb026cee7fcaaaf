import { setTimeout as sleep } from 'node:timers/promises';
import { WAIT_TIMEOUT_MS } from './waitTimeout.ts';

/* The few commands of W3C WebDriver that our tests need. Playwright can't drive the system's WebKit and Firefox. */

/** The property that holds an element's id in the protocol. */
const ELEMENT_KEY = 'element-6066-11e4-a52e-4f735466cecf';
const POLL_INTERVAL_MS = 100;

/** WebDriver's codes for keys that have no character. */
export const Key = { control: '\uE009', pageDown: '\uE00F' } as const;

type ElementReference = { readonly [ELEMENT_KEY]: string };
export type Point = { readonly x: number; readonly y: number };
type Size = { readonly width: number; readonly height: number };

async function send<T>(method: 'GET' | 'POST' | 'DELETE', url: string, body?: object): Promise<T> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(url, { method, headers, body: body && JSON.stringify(body) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`WebDriver: ${value.error}: ${value.message}`);
  return value;
}

/** Polls until `read` returns a truthy value. An error, such as that of a crashed tab, ends the wait at once. */
export async function waitUntil<T>(description: string, read: () => Promise<T | false | null | undefined>): Promise<T> {
  const deadline = performance.now() + WAIT_TIMEOUT_MS;
  while (performance.now() < deadline) {
    const value = await read();
    if (value) return value;
    await sleep(POLL_INTERVAL_MS);
  }
  throw new Error(`Timed out waiting for ${description}.`);
}

/** Runs in the page. Returns the first rendered, enabled element whose label or text matches. */
function findElement(selector: string, pattern: string): Element | undefined {
  return [...document.querySelectorAll(selector)].find(
    (element) =>
      element.getClientRects().length > 0 &&
      !element.matches(':disabled') &&
      [element.getAttribute('aria-label'), element.textContent].some(
        (text) => text !== null && new RegExp(pattern).test(text.trim()),
      ),
  );
}

/** One browser window. */
export class WebDriverSession {
  private readonly url: string;

  private constructor(url: string) {
    this.url = url;
  }

  static async create(driverUrl: string, capabilities: object): Promise<WebDriverSession> {
    const { sessionId } = await send<{ sessionId: string }>('POST', `${driverUrl}/session`, {
      capabilities: { alwaysMatch: { ...capabilities, timeouts: { script: WAIT_TIMEOUT_MS } } },
    });
    return new WebDriverSession(`${driverUrl}/session/${sessionId}`);
  }

  /** Loads the URL afresh, even if only its fragment differs from the current one. */
  async goto(url: string): Promise<void> {
    for (const next of ['about:blank', url]) await send('POST', `${this.url}/url`, { url: next });
  }

  async reload(): Promise<void> {
    await send('POST', `${this.url}/refresh`, {});
  }

  /** Runs a function in the page. It can't use variables from outside, and its arguments and result travel as JSON. */
  evaluate<Args extends unknown[], T>(run: (...args: Args) => T, ...args: Args): Promise<Awaited<T>> {
    return this.execute(run.toString(), args);
  }

  /** Waits for an element that matches the CSS selector, and whose label or text matches `text`. */
  waitFor(selector: string, text = /(?:)/): Promise<ElementReference> {
    return waitUntil(`${selector} with ${text}`, () =>
      this.execute<ElementReference | null>(findElement.toString(), [selector, text.source]),
    );
  }

  async click(selector: string, text?: RegExp): Promise<void> {
    const element = await this.waitFor(selector, text);
    await send('POST', `${this.url}/element/${element[ELEMENT_KEY]}/click`, {});
  }

  /** Presses the mouse at the first point of the viewport, moves it through the others, and releases it. One point is a click. */
  async drag(...[start, ...rest]: readonly [Point, ...Point[]]): Promise<void> {
    const moveTo = ({ x, y }: Point) => ({ type: 'pointerMove', x: Math.round(x), y: Math.round(y) });
    const actions = [
      moveTo(start),
      { type: 'pointerDown', button: 0 },
      ...rest.map(moveTo),
      { type: 'pointerUp', button: 0 },
    ];
    await send('POST', `${this.url}/actions`, { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }

  /** Types into an element. A modifier stays down until the end of the text. */
  async type(selector: string, text: string): Promise<void> {
    const element = await this.waitFor(selector);
    await send('POST', `${this.url}/element/${element[ELEMENT_KEY]}/value`, { text });
  }

  /** Resizes the window. A browser may enforce a minimum size. */
  async resize(size: Size): Promise<void> {
    await send('POST', `${this.url}/window/rect`, size);
  }

  async screenshot(): Promise<Buffer> {
    return Buffer.from(await send<string>('GET', `${this.url}/screenshot`), 'base64');
  }

  async close(): Promise<void> {
    await send('DELETE', this.url);
  }

  private execute<T>(source: string, args: readonly unknown[]): Promise<T> {
    return send('POST', `${this.url}/execute/sync`, { script: `return (${source})(...arguments);`, args });
  }
}
