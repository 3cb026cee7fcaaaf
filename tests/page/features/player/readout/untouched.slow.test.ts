import { expect, it } from 'vitest';
import { findRaisedAlarm } from '#page/features/session/score/alarmReading.ts';
import type { MetricSample } from '#runs/playback/metricSamples.ts';
import { PLAYGROUND_RESTARTED } from '#runs/playback/restart.ts';
import { readAmount, takeSample } from '#runs/playback/scoreboard.ts';
import { openPlayground, type PlaygroundDriver, SETUP_IDS } from '../../../../support/playground/driver.ts';

/** It shares no period with the worlds' timers, so the samples fall into all their phases. */
const SAMPLE_SECONDS = 0.73;

/** A whole reading replays the run, so the samples between two of them check only what could make it warn. */
const SAMPLES_PER_READING = 100;

function listWarnings(
  { session, playground: { outcomes, alarms }, state }: PlaygroundDriver,
  opening: MetricSample,
): readonly string[] {
  const sample = takeSample(state.world, outcomes, session.history().frontier);
  const harms = outcomes.filter(({ describe, kind }) => describe !== undefined && kind !== 'done');
  const condition = findRaisedAlarm(alarms, state);
  return [
    ...harms.filter((harm) => readAmount(harm, { from: opening, to: sample }) >= (harm.limit ?? 1)).map(({ id }) => id),
    ...state.frame.invariants.filter(({ verdict }) => verdict.kind === 'broken').map(({ id }) => id),
    ...(condition ? [condition.text] : []),
  ];
}

it.each(SETUP_IDS)('the untouched set-up %s plays past its restart without a warning or a violation', (preset) => {
  const player = openPlayground(preset, 0);
  const opening = player.read().periods.all.from;
  for (let count = 0; count * SAMPLE_SECONDS < 31 * 60; count++) {
    expect([listWarnings(player, opening), player.state.playing], `at sample ${count}`).toEqual([[], true]);
    if (count % SAMPLES_PER_READING === 0) expect(player.status).toBe('');
    player.state.advance(SAMPLE_SECONDS * 1_000);
  }
  expect(player.state.notice).toBe(PLAYGROUND_RESTARTED);
  expect(player.read().tone).toBe('calm');
});
