import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { page } from 'vitest/browser';
import { type AnchorSide, Menu } from '#page/ui/index.ts';
import '#page/ui/tokens.css';
import '#page/ui/base.css';

const SIDES: readonly AnchorSide[] = ['right', 'left', 'bottom', 'top'];
let root: Root;
let anchor: HTMLElement;

beforeEach(async () => {
  await page.viewport(400, 600);
  const host = document.createElement('div');
  anchor = document.createElement('div');
  document.body.replaceChildren(host, anchor);
  root = createRoot(host);
});
afterEach(() => {
  root.unmount();
  document.body.replaceChildren();
});

async function openMenu(at: string, sides: readonly AnchorSide[] | undefined, length = 4) {
  anchor.style.cssText = `position: absolute; width: 40px; height: 40px; ${at}`;
  const onClose = vi.fn();
  const items = Array.from({ length }, (_, id) => ({ id: `${id}`, label: `Item ${id}`, onSelect() {} }));
  flushSync(() => root.render(<Menu key={at} label="Menu" {...{ items, anchor, sides, onClose }} />));
  const menu = document.querySelector('[role="menu"]')!;
  await expect.poll(() => menu.hasAttribute('data-placed'), { interval: 5 }).toBe(true);
  return { menu, onClose, getBox: () => menu.getBoundingClientRect() };
}

test.for([4, 40])('a menu of %i items stays within the window, and never covers its anchor', async (length) => {
  for (const left of [10, 120, 180, 350])
    for (const top of [10, 200, 280, 550]) {
      const at = `left: ${left}px; top: ${top}px`;
      const box = (await openMenu(at, SIDES, length)).getBox();
      const isApart = box.left >= left + 40 || box.right <= left || box.top >= top + 40 || box.bottom <= top;
      const isInside = box.left >= 0 && box.right <= 400 && box.top >= 0 && box.bottom <= 600;
      expect({ isApart, isInside }, at).toEqual({ isApart: true, isInside: true });
    }
});

test('a menu takes the first side that fits', async () => {
  expect((await openMenu('left: 20px; top: 20px', SIDES)).getBox()).toMatchObject({ left: 68, top: 20 });
  expect((await openMenu('left: 340px; top: 20px', SIDES)).getBox()).toMatchObject({ right: 332, top: 20 });
  expect((await openMenu('left: 30px; top: 20px', ['bottom', 'right'])).getBox()).toMatchObject({ left: 30, top: 68 });
});

test('a menu follows its anchor through a scroll and a resize, and keeps the focus', async () => {
  document.body.firstElementChild!.setAttribute('style', 'height: 2000px');
  const { menu, onClose, getBox } = await openMenu('left: 25vw; top: 200px', ['bottom']);
  scrollTo(0, 100);
  await expect.poll(() => getBox().top).toBe(148);
  await page.viewport(440, 601);
  await expect.poll(() => getBox().left).toBe(110);
  expect(onClose).not.toHaveBeenCalled();
  expect(menu.contains(document.activeElement)).toBe(true);
});

test('a menu that gets shorter keeps its focused item in view', async () => {
  const { menu } = await openMenu('left: 20px; top: 20px', ['bottom'], 40);
  const last = [...menu.querySelectorAll('button')].at(-1)!;
  last.focus();
  await page.viewport(400, 450);
  await expect.poll(() => last.getBoundingClientRect().bottom).toBeLessThan(450);
});

test('on a phone, a menu docks below its anchor, and at the right edge once the phone is turned', async () => {
  const { getBox } = await openMenu('left: 200px; top: 300px', undefined, 40);
  expect(getBox()).toMatchObject({ left: 8, top: 348, bottom: 592 });
  await page.viewport(844, 390);
  await expect.poll(getBox).toMatchObject({ right: 836, top: 8, bottom: 382 });
});
