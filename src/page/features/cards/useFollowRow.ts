import { type RefObject, useEffect, useRef } from 'react';

/** Room below the row, for the buttons that follow it. */
const MARGIN_PX = 52;
/** Scroll offsets are rounded. */
const TOLERANCE_PX = 2;

function findScrollParent({ parentElement: parent }: Element): Element | undefined {
  if (parent === null) return undefined;
  return /auto|scroll/.test(getComputedStyle(parent).overflowY) ? parent : findScrollParent(parent);
}

/** How far down to scroll to show a row. */
function getHiddenPx(row: Element, scroller: Element): number {
  const overflowPx = row.getBoundingClientRect().bottom + MARGIN_PX - scroller.getBoundingClientRect().bottom;
  return Math.min(overflowPx, scroller.scrollHeight - scroller.clientHeight - scroller.scrollTop);
}

/**
 * Scrolls down to the row with the returned ref whenever `contentKey` changes. It stops while the user has scrolled up
 * from that row. Unlike `scrollIntoView`, it never moves the page around an embed.
 */
export function useFollowRow(contentKey: string): RefObject<HTMLLIElement | null> {
  const row = useRef<HTMLLIElement>(null);
  const isFollowing = useRef(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `contentKey` signals that the rows have changed.
  useEffect(() => {
    const element = row.current;
    const scroller = element && findScrollParent(element);
    if (!scroller) return;
    const hiddenPx = getHiddenPx(element, scroller);
    if (hiddenPx <= TOLERANCE_PX) isFollowing.current = true;
    else if (isFollowing.current) scroller.scrollTop += hiddenPx;
    let lastTop = scroller.scrollTop;
    const onScroll = () => {
      if (getHiddenPx(element, scroller) <= TOLERANCE_PX) isFollowing.current = true;
      else if (scroller.scrollTop < lastTop) isFollowing.current = false;
      lastTop = scroller.scrollTop;
    };
    scroller.addEventListener('scroll', onScroll, { passive: true });
    return () => scroller.removeEventListener('scroll', onScroll);
  }, [contentKey]);
  return row;
}
