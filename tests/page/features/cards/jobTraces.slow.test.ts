import { test } from 'vitest';
import { loadWorldCards } from '#page/features/session/cards/worldCards.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import { library } from '#worlds/registry/library.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile } from '../../../programs/support.ts';
import { openSession } from '../../../support/librarySession.ts';
import { expectTracesToMatchMeters, openAt, openWithFaults } from './traceLaws.ts';

const MAX_MS = 60_000;

test.for(library)('the traces of $preset agree with the meters, also after a rewind', async ({ preset, untilMs }) => {
  const session = await openAt(preset!, Math.min(untilMs, MAX_MS));
  expectTracesToMatchMeters(session);
  session.getState().seek(Math.round(session.getState().viewMicros / 2));
  expectTracesToMatchMeters(session);
});

const setups = Object.values(PLAYGROUNDS).flatMap(({ setups }) => setups);

test.for(setups)('the traces of $preset agree with the meters after crashes and freezes', async ({ preset }) => {
  expectTracesToMatchMeters(await openWithFaults(preset, 'crash'));
  expectTracesToMatchMeters(await openWithFaults(preset, 'pause'));
});

test.for(programs)('the traces of a learner’s $id agree with the meters', async (program) => {
  await loadWorldCards(program.world);
  const level = program.levels.at(-1)!;
  for (const { solution } of [program.levels[0]!, level]) {
    const { scenario } = await runProgram(
      program,
      level,
      getLevelScenario(program, level, 1),
      compile(program, solution),
    );
    const session = openSession(scenario, { world: getProgramWorld(program) });
    session.getState().seek(Math.min(scenario.untilMs, MAX_MS) * 1_000);
    expectTracesToMatchMeters(session);
  }
});
