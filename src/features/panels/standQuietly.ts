import type { Show } from './Stage/index.ts';

/** What tells where a card hides nobody on the picture. */
export type QuietShow = Pick<Show, 'quietPlace'>;

/** Puts a card on the stage where it hides nobody, as wide as there is room; `widths` in rem, the widest first. */
export function standQuietly(element: HTMLElement, show: QuietShow, widths: readonly number[]): void {
  const sizes = widths.map((width) => {
    element.style.cssText = `width: ${width}rem`;
    return { width: element.offsetWidth, height: element.offsetHeight };
  });
  const place = show.quietPlace(sizes);
  if (place === undefined) {
    element.style.cssText = '';
    return;
  }
  // Of an album or of logs, which fill from above, it hides the end.
  const least = sizes.find(({ width }) => width <= place.width) ?? sizes.at(-1)!;
  const y = place.y + place.height - least.height;
  const room = element.offsetParent!;
  // What comes later, as what would have helped, grows upwards.
  element.style.cssText = `inset: auto ${room.clientWidth - place.x - place.width}px ${room.clientHeight - y - least.height}px auto; width: ${least.width}px`;
}
