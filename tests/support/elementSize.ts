import { vi } from 'vitest';

/**
 * Gives all elements a size, because jsdom has no layout. It paints nothing either, so the body keeps its height of
 * zero, at which `afterPaint` doesn't wait. Returns a function that restores the sizes.
 */
export function mockElementSize(width: number, height: number): () => void {
  const spies = [
    vi.spyOn(Element.prototype, 'clientWidth', 'get').mockReturnValue(width),
    vi.spyOn(Element.prototype, 'clientHeight', 'get').mockImplementation(function (this: Element) {
      return this === document.body ? 0 : height;
    }),
  ];
  return () => {
    for (const spy of spies) spy.mockRestore();
  };
}
