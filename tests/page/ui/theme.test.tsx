import { beforeEach, describe, expect, it, vi } from 'vitest';
import { applyTheme, readThemeChoice, resolveTheme, storeThemeChoice } from '#page/ui/theme.ts';

beforeEach(() => localStorage.clear());

describe('themes', () => {
  it('prefers the URL, then the stored choice, then the system setting', () => {
    expect(resolveTheme({ link: 'projector', stored: 'dark', prefersDark: false })).toBe('projector');
    expect(resolveTheme({ link: null, stored: 'light', prefersDark: true })).toBe('light');
    expect(resolveTheme({ stored: 'system', prefersDark: true })).toBe('dark');
    expect(resolveTheme({ prefersDark: false })).toBe('light');
  });

  it('ignores invalid values', () => {
    expect(resolveTheme({ link: 'neon', stored: 'dark', prefersDark: false })).toBe('dark');
    expect(resolveTheme({ link: '__proto__', stored: 'toString', prefersDark: false })).toBe('light');
  });

  it('stores a choice, and removes it for "system"', () => {
    storeThemeChoice('projector');
    expect(readThemeChoice()).toBe('projector');
    storeThemeChoice('system');
    expect(readThemeChoice()).toBe('system');
    expect(localStorage).toHaveLength(0);
  });

  it('works without storage', () => {
    const broken = vi.spyOn(Storage.prototype, 'getItem').mockImplementation(() => {
      throw new DOMException('denied', 'SecurityError');
    });
    expect(readThemeChoice()).toBe('system');
    broken.mockRestore();
  });

  it('sets `data-theme` on the root element', () => {
    applyTheme('dark');
    expect(document.documentElement.dataset.theme).toBe('dark');
  });
});
