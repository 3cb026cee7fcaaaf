import { describe, expect, test } from 'vitest';
import { placeRing } from '#engine/scene/ring.ts';
import type { LayoutGroup } from '#engine/scene/sceneDescription.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { getToolEffect } from '#page/features/stage/tools/tools.ts';
import { getWorldModule } from '#page/state/worldModules.ts';
import { startRun } from '#runs/analysis/run.ts';
import { formatCard, getEvidence } from '#runs/grader/programs/evidenceCards.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { getLogsProps } from '#worlds/raft/picture/logProps.ts';
import { getMessageAppearance } from '#worlds/raft/picture/messages.ts';
import { getRingGroup } from '#worlds/raft/picture/stage.ts';
import { EXACTLY_ONCE, FAILOVER, STALE_READ, STARTER } from '#worlds/raft/teaching/program/solutions.ts';
import { failureTextsByWorld } from '#worlds/registry/failureTexts.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

const program = findProgram('client')!;

async function run(levelId: string, code?: string) {
  const level = program.levels.find(({ id }) => id === levelId)!;
  const open = compile(program, code ?? level.solution);
  const result = await runProgram(program, level, getLevelScenario(program, level, 1), open);
  const harm = result.harms.find(Boolean)!;
  return { ...result, level, harm, evidence: harm && getEvidence(result.calls, harm, String) };
}

function getContext(scenario: Scenario, atMicros: number) {
  const simulation = startRun(scenario, getProgramWorld(program));
  simulation.runUntil(atMicros);
  const fold = <S>(id: string) => simulation.foldState(id) as S;
  return { view: simulation.view as RaftView, fold, ruleName: scenario.rule!.name };
}

function getCellLabels(scenario: Scenario, atMicros: number, indexes: readonly string[]) {
  const { entries, firstIndex } = getLogsProps(getContext(scenario, atMicros)).sides[0]![0]!;
  return indexes.map((index) => entries[Number(index) - firstIndex]?.label);
}

describe('a repeated job', () => {
  test('marks both sends with their entries, around the restart', async () => {
    const { harm, evidence, scenario } = await run('exactly-once', FAILOVER.solution);
    const [, job, ...indexes] = /^Job (\d+) .* entries (\d+) and (\d+)/.exec(harm.sentence)!;
    expect(getCellLabels(scenario, harm.atMicros, indexes)).toEqual([`job ${job}`, `job ${job}`]);
    expect(evidence.cards.filter(({ note, kind }) => note || kind === 'killed').map(formatCard)).toEqual([
      expect.stringMatching(`threw Timeout.*took effect: entry ${indexes[0]}$`),
      'killed',
      expect.stringMatching(`id: ${job},.*after restart`),
      expect.stringMatching(`ok: true.*took effect: entry ${indexes[1]}$`),
    ]);
  });

  test('is named beside a server where the logs have no room', async () => {
    const { harm, scenario } = await run('exactly-once', FAILOVER.solution);
    const [, job, ...indexes] = /^Job (\d+) .* entries (\d+) and (\d+)/.exec(harm.sentence)!;
    const context = { ...getContext(scenario, harm.atMicros), sentence: harm.sentence, isPlaced: () => false };
    expect(getRingGroup(context.view).getProps('server-1', context)).toMatchObject({
      number: expect.arrayContaining([`entries ${indexes.join(', ')}: job ${job}`]),
    });
  });

  test('is drawn as a retry if it has the same key', async () => {
    const { pattern, scenario } = await run('exactly-once');
    const [, job, ...indexes] = /job (\d+) again after its restart.*entry (\d+).*entry (\d+)/.exec(pattern!.sentence)!;
    expect(getCellLabels(scenario, 12_000_000, indexes)).toEqual([`job ${job}`, 'retry']);
  });
});

test.each([
  [1_250_000, ['job 1', 'job 2']],
  [1_350_000, ['refused', 'refused']],
])('the first messages are labelled in the level’s words at %i µs', async (atMicros, labels) => {
  const { view } = getContext((await run('find-leader')).scenario, atMicros);
  expect(view.inFlight().map(({ message }) => getMessageAppearance(message, view).label)).toEqual(labels);
});

test('a stale read names its server, and both clients are drawn', async () => {
  const { harm, scenario } = await run('stale-read', EXACTLY_ONCE.solution);
  const { view } = getContext(scenario, harm.atMicros);
  const { sides } = view.rules().find((rule) => rule.kind === 'partition')!;
  const box = { x: 0, y: 0, width: 500, height: 350 };
  const { guests } = placeRing(getRingGroup(view) as LayoutGroup, box, sides, { unit: 1, labelUnit: 1 });
  expect(guests.map(({ address }) => address)).toEqual(['client-1', 'client-2']);
  expect(harm.sentence).toContain(`${sides[0]![0]!.replace('server-', 'Server ')} had no quorum`);
});

test('a click kills a client, and its menu offers no job', async () => {
  await getWorldModule(program.world).load();
  const { view } = getContext((await run('find-leader')).scenario, 0);
  const state = { world: getProgramWorld(program), frame: { view } } as unknown as SessionState;
  expect(getToolEffect('kill', state, 'client-1')?.verb).toBe('Kill');
  expect(getNodeActions(state.world, state.frame.view, 'client-1').map((action) => action.do)).not.toContain('submit');
});

test('time without a quorum is added to the limit', async () => {
  const { harm, evidence } = await run('bad-day', STALE_READ.solution);
  expect(harm.atMicros - evidence.cards[0]!.atMicros).toBe((25 + 70) * 1_000_000);
});

test('a crash right after a false confirmation is not blamed for it', async () => {
  const { evidence } = await run('find-leader', STARTER.replace('value);', "value); throw new Error('late');"));
  expect(evidence.cards.at(-1)!.kind).toBe('exited');
  expect(evidence.crash).toBeUndefined();
});

test.each([
  ['find-leader', 'Leader discovery', 'refusals'],
  ['failover', 'Client failover', 'crashed'],
  ['exactly-once', 'Idempotency key', 'same key'],
  ['stale-read', 'Linearizable read', 'unanswered'],
  ['bad-day', 'Consistency over availability', 'without a quorum'],
])('the solution of %s ends early, and is called “%s” with a link to a page', async (id, name, words) => {
  const { pattern, scenario, level } = await run(id);
  const links = Object.entries(failureTextsByWorld['replicated-queue'].failures)
    .filter(([, { page }]) => typeof page === 'object')
    .map(([failure]) => `#/failures/replicated-queue/${failure}`);
  expect(pattern).toMatchObject({ name, sentence: expect.stringContaining(words) });
  expect(links).toContain(pattern!.link);
  expect(scenario.untilMs).toBeLessThan(level.untilMs);
});

test.each([
  ['null, request', 'not null.'],
  ['server, request.id', 'not 1.'],
  ['server, request, 1500', 'not 1500.'],
  ['server, request, { timeout: 5 }', 'not {"timeout":5}.'],
  ['server, request, { timeoutMs: "2s" }', 'not "2s".'],
])('send(%s) is refused with its value', async (args, ending) => {
  await expect(run('find-leader', STARTER.replace('server, request', args))).rejects.toThrow(ending);
});
