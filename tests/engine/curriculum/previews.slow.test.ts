import { describe, expect, it } from 'vitest';
import { getPreviewInput } from '#engine/curriculum/preview.ts';
import type { Step } from '#engine/curriculum/step.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { playInLoop } from '#runs/playback/loop.ts';
import { createSession } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPreset, getPresetWorld } from './support/library.ts';
import { workshops } from './support/workshops.ts';

const firstSteps = workshops.map(({ main }) => main[0]!.step);

function openPreview({ preset, preview }: Step) {
  const checked = checkScenario(getPreviewInput(getPreset(preset), preview!), catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return createSession({ world: getPresetWorld(preset), scenario: checked.value, now: () => 0 });
}

function playToEnd(step: Step) {
  const session = openPreview(step);
  session.getState().seek(session.getState().untilMicros);
  return session.getState();
}

// In a goal, the learner makes the first move.
describe.for(firstSteps.filter((step) => !('goal' in step)))('the preview of $id', (step) => {
  it('violates no guarantee', () => {
    const { frame } = playToEnd(step);
    expect(frame.invariants.filter(({ verdict }) => verdict.kind === 'broken').map(({ id }) => id)).toEqual([]);
  });

  it('starts again at its opening moment, until it is paused', () => {
    const session = openPreview(step);
    const { viewMicros, untilMicros, seek, advance } = session.getState();
    seek(untilMicros - 1);
    const pause = playInLoop(session);
    advance(100);
    expect(session.getState()).toMatchObject({ playing: true, viewMicros });
    pause();
    expect(session.getState().playing).toBe(false);
  });
});

it('doesn’t show what becomes of a processed record, which the first bet on streams asks', () => {
  const { frame } = playToEnd(firstSteps.find(({ id }) => id === 'log')!);
  expect(frame.metrics.get('completions')).toMatchObject({ value: 0 });
});
