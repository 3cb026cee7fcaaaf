import { expect, it } from 'vitest';
import {
  type CaptionLine,
  type CaptionQueue,
  EMPTY_CAPTION_QUEUE,
  isHeld,
  nextCaption,
} from '../../../src/app/playground/overlay/nextCaption.ts';

const news = (text: string): CaptionLine => ({ id: text, text, isAnnouncement: true });
const getShownText = (captions: CaptionQueue) => captions.shown?.text;

it('queued captions are shown in order, each long enough to read, and none is skipped', () => {
  let captions = nextCaption(EMPTY_CAPTION_QUEUE, [news('a')], 10_000);
  captions = nextCaption(captions, [news('b'), news('c')], 10_100);
  expect(getShownText(captions)).toBe('a');
  captions = nextCaption(captions, [], 15_000);
  expect(getShownText(captions)).toBe('b');
  expect(isHeld(captions, 19_900)).toBe(true);
  captions = nextCaption(captions, [], 20_000);
  expect(getShownText(captions)).toBe('c');
  expect(isHeld(captions, 25_000)).toBe(false);
});
