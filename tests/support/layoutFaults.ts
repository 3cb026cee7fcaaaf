import type { Page } from 'playwright';
import { panel } from './journey.ts';

/** Text that its box or the window cuts off, and buttons that something covers. Scrolling out of view is neither. */
export const findClippedContent = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const faults: string[] = [];
    for (const element of document.querySelectorAll<HTMLElement>('body :not(svg, svg *, :empty)')) {
      const { x, y, width, height, right } = element.getBoundingClientRect();
      const { fontSize, overflowX, textOverflow, webkitLineClamp } = getComputedStyle(element);
      // Hidden, or only for screen readers.
      if (width <= 1 || fontSize === '1px') continue;
      const hasText = [...element.childNodes].some((child) => child instanceof Text);
      const isWide =
        element.scrollWidth > element.clientWidth &&
        (textOverflow === 'ellipsis' || (hasText && overflowX === 'hidden'));
      const isTall = element.scrollHeight > element.clientHeight + 2 && webkitLineClamp !== 'none';
      if (isWide || isTall) faults.push(`truncated: ${element.textContent}`);
      if (!element.matches('header button, [role="status"] button, fieldset[aria-label] button')) continue;
      if (right > innerWidth) faults.push(`outside the window: ${element.textContent}`);
      else if (!element.contains(document.elementFromPoint(x + width / 2, y + height / 2)))
        faults.push(`covered: ${element.ariaLabel ?? element.textContent}`);
    }
    return faults;
  });

/**
 * What is wrong with the guide as it stands. Its text may scroll, but a verdict's result, a question's answers, a goal's
 * controls and the one primary button must be in view.
 */
export const findPanelFaults = (page: Page): Promise<string[]> =>
  panel(page).evaluate(async (section) => {
    // A new verdict ignores taps for a moment.
    const guards = section.lastElementChild!.getAnimations();
    await Promise.allSettled(guards.map(({ finished }) => finished));
    const content = section.querySelector('[data-panel-content]')!;
    // Below a card or *Why?*, a phone has its dock instead of the primary button.
    const play = document.querySelector('[data-covered] [aria-label="Playback"] button');
    const primary = play ?? section.querySelector('[data-primary]')!;
    const { x, y, width, height, bottom } = primary.getBoundingClientRect();
    const primaries = [...document.querySelectorAll('button, a')].filter(
      (control) => control.checkVisibility() && /primary/.test(control.className),
    );
    const isCutOff = (box: Element) =>
      box.scrollHeight > box.clientHeight + 1 && getComputedStyle(box).overflowY !== 'auto';
    const isOutOfView = (element: Element | null) => {
      if (!element?.checkVisibility()) return false;
      const box = element.getBoundingClientRect();
      return box.bottom > y || box.top < content.getBoundingClientRect().top;
    };
    const verdict = content.querySelector('[data-verdict]');
    const faults = [
      [content, content.parentElement!].some(isCutOff) && 'the text is cut off',
      isOutOfView(verdict) && 'the result is out of view',
      !verdict && isOutOfView(content.querySelector('[data-answers] > :last-child')) && 'an answer is out of view',
      isOutOfView(content.querySelector(':has(> [data-goal-row])')) && 'a control is out of view',
      content.scrollWidth > content.clientWidth + 1 && 'the text is too wide',
      bottom > innerHeight && 'the button is out of view',
      !primary.contains(document.elementFromPoint(x + width / 2, y + height / 2)) && 'the button is covered',
      primaries.length !== (play ? 0 : 1) && `${primaries.length} primary buttons`,
    ];
    return faults.filter((fault) => fault !== false);
  });
