import type { Page } from 'playwright';

/** Writes a retry rule that passes all checks. */
export async function writeRule(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: /^Your rule/ }).press('Control+a');
  await page.keyboard.insertText(
    'export function afterFailure(failed) {\n  if (failed.attempt >= 8) return giveUp();\n  return retryAfter(Math.min(8000, 500 * 2 ** failed.attempt) * failed.random);\n}',
  );
  await page.getByText('All 4 pass.').waitFor();
}
