import { type RefObject, useLayoutEffect } from 'react';

const MIN_STEPS_PX = 56;
/** For the arrow that shows that there is more. */
const MARGIN_PX = 24;

/** Shortens the answer's list of steps, which then scrolls, until the first offer needs no scrolling. */
export function useFirstOfferInView(help: RefObject<HTMLElement | null>): void {
  // The steps and the offers arrive separately, so it runs after every render.
  useLayoutEffect(() => {
    const answer = help.current!.closest('[data-why]');
    const steps = answer?.querySelector('ol');
    const offer = answer?.querySelector('[data-offer]:has(button)');
    if (!answer || !steps || !offer) return;
    const scroller = answer.closest('[data-panel-content]') ?? answer;
    const fit = () => {
      const { scrollTop } = steps;
      steps.style.maxHeight = '';
      const offerBottom = offer.getBoundingClientRect().bottom + scroller.scrollTop;
      const hiddenPx = offerBottom + MARGIN_PX - scroller.getBoundingClientRect().bottom;
      if (hiddenPx > 0) steps.style.maxHeight = `${Math.max(MIN_STEPS_PX, steps.offsetHeight - hiddenPx)}px`;
      steps.scrollTop = scrollTop;
    };
    fit();
    window.addEventListener('resize', fit);
    return () => window.removeEventListener('resize', fit);
  });
}
