import {
  autoUpdate,
  computePosition,
  flip,
  limitShift,
  offset,
  type ReferenceElement,
  type Side,
  shift,
  size,
} from '@floating-ui/dom';

/** What a floating element is positioned against: an element, or a virtual one for an area within an element. */
export type Anchor = ReferenceElement;
export type AnchorSide = Side;
/** The sides to try, in order. A phone has no space beside the anchor, so CSS docks the element at the screen's edge. */
export type Placement = readonly AnchorSide[] | 'docked';

/** The distance to the anchor, and to the window's edges. */
const GAP_PX = 8;
const MIN_HEIGHT_PX = 96;

const limitHeight = size({
  padding: GAP_PX,
  apply({ availableHeight, elements }) {
    const height = Math.max(Math.floor(availableHeight), MIN_HEIGHT_PX);
    elements.floating.style.setProperty('--available-height', `${height}px`);
  },
});

/** Keeps an element next to its anchor while the page scrolls or resizes. Returns a function that stops it. */
export function followAnchor(element: HTMLElement, anchor: Anchor, placement: Placement): () => void {
  let height = 0;
  async function update(): Promise<void> {
    if (anchor instanceof Element && !anchor.isConnected) return;
    if (placement === 'docked') await fitBelow(element, anchor);
    else await placeBeside(element, anchor, placement);
    element.dataset.placed = '';
    if (element.clientHeight !== height) element.querySelector(':focus')?.scrollIntoView({ block: 'nearest' });
    height = element.clientHeight;
  }
  // The picture moves its nodes a moment after a resize. Other anchors move with playback, which would pull a menu away
  // from the pointer.
  const stop = autoUpdate(anchor, element, update, { layoutShift: anchor instanceof SVGElement });
  return () => {
    stop();
    element.style.inset = '';
  };
}

const fitBelow = (element: HTMLElement, anchor: Anchor) =>
  computePosition(anchor, element, { strategy: 'fixed', middleware: [offset(GAP_PX), limitHeight] });

async function placeBeside(element: HTMLElement, anchor: Anchor, sides: readonly AnchorSide[]): Promise<void> {
  // An element that is too tall scrolls, but one that is too wide would be cut off.
  const { left, right } = anchor.getBoundingClientRect();
  const widths = { left, right: document.documentElement.clientWidth - right, top: Infinity, bottom: Infinity };
  const [placement, ...fallbackPlacements] = sides
    .filter((side) => widths[side] >= element.offsetWidth + 2 * GAP_PX)
    .map((side) => `${side}-start` as const);
  const { x, y } = await computePosition(anchor, element, {
    strategy: 'fixed',
    placement,
    middleware: [
      offset(GAP_PX),
      flip({ fallbackPlacements, crossAxis: false, padding: GAP_PX }),
      shift({ padding: GAP_PX, limiter: limitShift() }),
      limitHeight,
    ],
  });
  element.style.inset = `${y}px auto auto ${x}px`;
}
