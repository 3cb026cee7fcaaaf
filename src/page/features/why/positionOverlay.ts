import type { SceneController } from '../stage/index.ts';

/** A view that can find free space for an overlay. */
export type OverlayHost = Pick<SceneController, 'findFreeArea'>;

/**
 * Positions a card on the stage where it covers no node, as wide as space allows. `widths` are in rem, widest first.
 */
export function positionOverlay(element: HTMLElement, host: OverlayHost, widths: readonly number[]): void {
  const sizes = widths.map((width) => {
    element.style.cssText = `width: ${width}rem`;
    return { width: element.offsetWidth, height: element.offsetHeight };
  });
  const area = host.findFreeArea(sizes);
  if (area === undefined) {
    element.style.cssText = '';
    return;
  }
  // Align to the bottom: albums and logs fill from the top, so the card covers only their end.
  const fitting = sizes.find(({ width }) => width <= area.width) ?? sizes.at(-1)!;
  const y = area.y + area.height - fitting.height;
  const container = element.offsetParent!;
  // Anchor the bottom edge, so that content added later (such as what would have helped) grows upwards.
  element.style.cssText = `inset: auto ${container.clientWidth - area.x - area.width}px ${container.clientHeight - y - fitting.height}px auto; width: ${fitting.width}px`;
}
