import { expect, it } from 'vitest';
import { PLAYGROUND_RESTARTED } from '../../../../src/playback/restart.ts';
import { openPlayground, SETUP_IDS } from '../../../support/playground/driver.ts';

/** It shares no period with the worlds' timers, so the samples fall into all their phases. */
const SAMPLE_SECONDS = 0.73;

it.each(SETUP_IDS)('the untouched set-up %s plays past its restart without an alarm or a violation', (preset) => {
  const player = openPlayground(preset, 0);
  for (let seconds = 0; seconds < 31 * 60; seconds += SAMPLE_SECONDS) {
    const violated = player.state.frame.invariants.filter(({ verdict }) => verdict.kind === 'broken');
    expect([player.status, violated, player.state.playing], `after ${seconds} s`).toEqual(['', [], true]);
    player.wait(SAMPLE_SECONDS);
  }
  expect(player.state.notice).toBe(PLAYGROUND_RESTARTED);
});
