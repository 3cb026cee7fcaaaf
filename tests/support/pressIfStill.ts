import type { Page } from 'playwright';

/**
 * Presses the primary button if it still has this label. It reads and clicks in one task, because a verdict can replace
 * the button at any moment. A locator would take several round trips, during which a playing run paints its frames.
 */
export const pressIfStill = (page: Page, label: string): Promise<void> =>
  page.evaluate((text) => {
    const primary = document.querySelector<HTMLElement>('[data-primary]');
    if (primary?.textContent === text) primary.click();
  }, label);
