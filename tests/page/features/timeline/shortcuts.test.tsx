import { afterEach, describe, expect, it } from 'vitest';
import { type KeyPress, matchShortcut, shortcuts } from '#page/features/timeline/shortcuts.ts';

const press = (code: string, more: Partial<KeyPress> = {}): KeyPress => ({
  code,
  shiftKey: false,
  altKey: false,
  ctrlKey: false,
  metaKey: false,
  target: document.body,
  ...more,
});

/** Renders HTML and returns the element marked `data-it`. */
function renderTarget(html: string): Element {
  document.body.innerHTML = html;
  const target = document.body.querySelector('[data-it]');
  if (target === null) throw new Error('nothing to press');
  return target;
}

afterEach(() => {
  document.body.innerHTML = '';
});

describe('keyboard shortcuts', () => {
  it('match physical key codes, so that other layouts work', () => {
    expect(matchShortcut(press('Space'))).toBe('playPause');
    expect(matchShortcut(press('KeyK'))).toBe('kill');
    expect(matchShortcut(press('ArrowRight'))).toBe('stepForward');
    expect(matchShortcut(press('ArrowRight', { shiftKey: true }))).toBe('nudgeForward');
    expect(matchShortcut(press('KeyR'))).toBe('restart');
  });

  it('ignore the browser’s own shortcuts', () => {
    expect(matchShortcut(press('KeyR', { ctrlKey: true }))).toBeUndefined();
    expect(matchShortcut(press('KeyL', { metaKey: true }))).toBeUndefined();
    expect(matchShortcut(press('ArrowLeft', { altKey: true }))).toBeUndefined();
  });

  it.each([
    ['a field', '<input data-it>'],
    ['a long field', '<textarea data-it></textarea>'],
    ['a list', '<select data-it></select>'],
    ['an editor', '<div contenteditable="true"><p data-it>code</p></div>'],
  ])('are ignored in %s', (_, html) => {
    const target = renderTarget(html);
    for (const { codes, alt, ctrl } of shortcuts) {
      const where = { target, ctrlKey: ctrl === true };
      if (alt === undefined) for (const code of codes) expect(matchShortcut(press(code, where))).toBeUndefined();
    }
  });

  it('leave Space to a focused button, and arrows to a tab', () => {
    const button = renderTarget('<button><svg data-it></svg></button>');
    expect(matchShortcut(press('Space', { target: button }))).toBeUndefined();
    expect(matchShortcut(press('KeyR', { target: button }))).toBe('restart');
    const tab = renderTarget('<div role="tab" data-it></div>');
    expect(matchShortcut(press('ArrowRight', { target: tab }))).toBeUndefined();
  });

  it('handle letters on a slider, radio button or checkbox, but not arrows or Space', () => {
    for (const type of ['range', 'radio', 'checkbox']) {
      const target = renderTarget(`<input type="${type}" data-it>`);
      expect(matchShortcut(press('KeyK', { target }))).toBe('kill');
      expect(matchShortcut(press('ArrowRight', { target }))).toBeUndefined();
      expect(matchShortcut(press('Space', { target }))).toBeUndefined();
    }
  });

  it('require Alt when single-key shortcuts are off', () => {
    expect(matchShortcut(press('KeyK'), false)).toBeUndefined();
    expect(matchShortcut(press('KeyK', { altKey: true }), false)).toBe('playPause');
  });

  it('have no duplicate bindings', () => {
    const names = shortcuts.flatMap(({ codes, shift, alt, ctrl }) =>
      codes.map((code) => `${ctrl ?? ''}|${alt ?? ''}|${shift ?? ''}|${code}`),
    );
    expect(new Set(names).size).toBe(names.length);
  });
});
