import { expect, test } from 'vitest';

test('browser tests run in real Chromium', () => {
  expect(navigator.userAgent).toContain('Chrome/');
  expect(getComputedStyle(document.body).display).toBe('block');
});
