import { expect, test } from 'vitest';
import { choosePhoneLines, type PhoneMoment } from '#page/features/player/dares/phoneLines.ts';

const ATTEMPT: PhoneMoment = {
  isSolved: false,
  hasActed: true,
  news: undefined,
  hasCard: false,
  isCovered: false,
  hasInstruction: false,
  isReviewing: false,
};

test.for<[string, Partial<PhoneMoment>, string]>([
  ['before the first action', { hasActed: false }, 'prompt'],
  ['during an attempt', {}, 'need'],
  ['after a met step', { news: 'done' }, 'news'],
  ['after a step that was met from a process’s card', { news: 'done', isCovered: true }, 'news'],
  ['while the dare’s card has the need', { hasCard: true }, 'nothing'],
  ['while a tool warns of its fault', { hasActed: false, hasInstruction: true }, 'caption'],
  ['while the user looks back', { isReviewing: true }, 'caption'],
  ['once the dare is solved', { isSolved: true, news: 'done' }, 'caption'],
])('below the strip, %s', ([, moment, below]) => {
  expect(choosePhoneLines({ ...ATTEMPT, ...moment }).below).toBe(below);
});

test('a met step changes one line at a time, which leaves one change for the status line', () => {
  const moments = [
    [1, undefined],
    [2, 'done'],
    [2, 'on'],
    [2, undefined],
  ] as const;
  const screens = moments.map(([currentStep, news]) => {
    const { step, below } = choosePhoneLines({ ...ATTEMPT, news });
    return [step === 'met' ? currentStep - 1 : currentStep, below];
  });
  expect(screens).toEqual([
    [1, 'need'],
    [1, 'news'],
    [2, 'news'],
    [2, 'need'],
  ]);
});
