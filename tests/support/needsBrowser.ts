import { findBrowser } from '../../scripts/browser.mjs';

/** Global setup: fails early, with a clear message, if no Chromium is installed. */
export default function setup(): void {
  findBrowser();
}
