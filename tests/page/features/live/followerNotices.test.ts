import { expect, test } from 'vitest';
import { isRefusalCurrent } from '#page/features/live/followerNotices.ts';

test.each([
  { areActionsAllowed: false, isPlaying: false, expected: ['readOnly'] },
  { areActionsAllowed: false, isPlaying: true, expected: ['readOnly'] },
  { areActionsAllowed: true, isPlaying: false, expected: ['faultsOnly', 'paused'] },
  { areActionsAllowed: true, isPlaying: true, expected: ['faultsOnly'] },
])(
  'actions allowed: $areActionsAllowed, playing: $isPlaying keeps the refusals $expected',
  ({ expected, ...state }) => {
    const reasons = ['readOnly', 'faultsOnly', 'paused'] as const;
    expect(reasons.filter((reason) => isRefusalCurrent(reason, state))).toEqual(expected);
  },
);
