import type { Page } from 'playwright';
import { expect } from './journey.ts';

/** At 1280 × 720. */
const MIN_CODE_PX = 18;
const STEP_TEXT_PX = 26;

/** The last is the SQL in Workshop 6's picture. */
const CODE = 'code, pre, .cm-line, dt[translate="no"], svg text:text-matches("^(BEGIN|SELECT|UPDATE|COMMIT)")';
const STEP_TEXT = [
  '[data-exercise] > div > p',
  '[data-exercise] [data-wide] > p:first-child',
  '[aria-label="Task and code"] header:has(h2) ~ p',
  '[aria-label="Task and code"] p[class*="brief"]',
  '[data-brief] > div > p:first-child',
].join();

const listFontSizes = (page: Page, selector: string) =>
  page
    .locator(selector)
    .evaluateAll((elements) =>
      elements
        .filter((element) => element.checkVisibility())
        .map((element) => ({ text: element.textContent, px: Number.parseFloat(getComputedStyle(element).fontSize) })),
    );

/** The editor's lines that the room can see, without anyone scrolling. */
export const listVisibleLines = (page: Page): Promise<string[]> =>
  page.locator('.cm-line').evaluateAll((lines) =>
    lines
      .filter((line) => {
        const { left, top, bottom } = line.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => line.contains(document.elementFromPoint(left + 2, y)));
      })
      .map((line) => line.textContent),
  );

/** Checks the sizes of the code and of the step's text on a projector, and that enough of the code is in view. */
export async function expectLegibleCode(page: Page, name: string, { minLines = 8 } = {}): Promise<void> {
  // Text of 1 px is for screen readers.
  const smallCode = (await listFontSizes(page, CODE)).filter(({ px }) => px > 1 && px < MIN_CODE_PX);
  expect.soft(smallCode, name).toEqual([]);
  const smallText = (await listFontSizes(page, STEP_TEXT)).filter(({ px }) => Math.round(px) < STEP_TEXT_PX);
  expect.soft(smallText, name).toEqual([]);
  const wantedLines = Math.min(minLines, await page.locator('.cm-line').count());
  expect.soft((await listVisibleLines(page)).length, `lines in view in ${name}`).toBeGreaterThanOrEqual(wantedLines);
}
