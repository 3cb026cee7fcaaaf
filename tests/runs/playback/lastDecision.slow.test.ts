import { describe, expect, test } from 'vitest';
import type { StepRules } from '#engine/narration/stepRules.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import { createDecisionReader, type Decision, isStepOf } from '#runs/playback/lastDecision.ts';
import type { Session, SessionOptions } from '#runs/playback/session.ts';
import { readDecision, readStep } from '#runs/playback/steps.ts';
import { cardLoaders } from '#worlds/registry/cards.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile } from '../../programs/support.ts';
import { openSession } from '../../support/librarySession.ts';

const SETUPS = [
  { preset: 'sandbox-retries', target: 'worker-1', micros: 12_000_000 },
  { preset: 'sandbox-overload', target: 'worker-1', micros: 12_000_000 },
  { preset: 'sandbox-leader', target: 'coordinator-1', micros: 12_000_000 },
  { preset: 'sandbox-exactly-once', target: 'server-3', micros: 2_000_000 },
  { preset: 'sandbox-stream', target: 'consumer-1', micros: 12_000_000 },
  { preset: 'sandbox-outbox', target: 'web-app', micros: 12_000_000 },
];

const loadRules = async (session: Session): Promise<StepRules> =>
  (await cardLoaders[session.getState().world.id as keyof typeof cardLoaders]()).stepRules;

function finishSeek(session: Session): void {
  while (session.getState().pendingSeekMicros !== undefined) session.getState().advance(0);
}

async function openAt(preset: string, micros: number, options?: Partial<SessionOptions>) {
  const session = openSession(preset, options);
  session.getState().seek(micros);
  finishSeek(session);
  return { session, rules: await loadRules(session), addresses: session.getState().frame.view.addresses() };
}

/** Every reading takes time, so budgets run out and keyframes are close together. */
function createSlowClock(): () => number {
  let ms = 0;
  return () => (ms += 0.25);
}

function finishSearch(read: ReturnType<typeof createDecisionReader>): Decision | undefined {
  for (let calls = 0; calls < 10_000; calls++) {
    const result = read();
    if (result !== 'searching') return result;
  }
  throw new Error('The search never ends.');
}

const listEvents = (session: Session) =>
  Array.from({ length: session.getState().frame.eventCount }, (_, index) => index + 1);

const findByBruteForce = (session: Session, rules: StepRules, address: Address) =>
  [0, ...listEvents(session)].flatMap((event) => readDecision(session, rules, event, address) ?? []).at(-1);

describe.for(SETUPS)('in $preset', ({ preset, target, micros }) => {
  test('a reader agrees with a brute-force search after seeks, steps, edits and undo', async () => {
    const { session, rules, addresses } = await openAt(preset, 0, { now: createSlowClock() });
    const { seek, stepEvent, perform, undo, setSeed } = session.getState();
    const moves = [
      () => seek(0),
      () => seek(micros),
      () => stepEvent(-1),
      () => seek(micros / 2),
      () => seek(micros / 4),
      () => perform({ do: 'crash', target }),
      () => seek(micros * 2),
      () => undo(),
      () => seek(micros / 3),
      () => seek(micros / 2),
      () => setSeed(99),
      () => seek(micros),
      () => seek(micros * 1.1),
    ];
    const readers = addresses.map((address) => {
      const create = () => createDecisionReader(session, rules, address);
      return { address, steady: create(), interrupted: create(), occasional: create() };
    });
    for (const [index, move] of moves.entries()) {
      move();
      finishSeek(session);
      for (const { address, steady, interrupted, occasional } of readers) {
        const expected = findByBruteForce(session, rules, address);
        expect(expected?.atMicros ?? 0).toBeLessThanOrEqual(session.getState().viewMicros);
        interrupted();
        for (const read of index % 3 === 0 ? [steady, interrupted, occasional] : [steady])
          expect(finishSearch(read), `${address} after move ${index}`).toEqual(expected);
      }
    }
  });

  test('every process that takes part has a decision', async () => {
    const { session, rules, addresses } = await openAt(preset, micros);
    const undecided = addresses.filter((address) => !createDecisionReader(session, rules, address)());
    expect(undecided).toEqual(preset === 'sandbox-retries' ? ['dead-letter-queue'] : []);
  });

  test.for(['crash', 'pause'])('a %s is a step of the process, but not its decision', async (verb) => {
    const { session, rules } = await openAt(preset, micros);
    const read = createDecisionReader(session, rules, target);
    const before = read();
    session.getState().perform({ do: verb, target });
    session.getState().seek(micros + 1);
    expect(session.getState().frame.view.process(target)!.status).not.toBe('up');
    expect(read()).toEqual(before);
    expect(isStepOf(readStep(session, rules, session.getState().frame.eventCount), target)).toBe(true);
  });

  test('reading never changes the run or the frame in view', async () => {
    const { session, rules, addresses } = await openAt(preset, 0, { hash: true });
    for (const share of [0.5, 0.25, 1]) {
      session.getState().seek(micros * share);
      const state = session.getState();
      for (const address of addresses) createDecisionReader(session, rules, address)();
      expect(session.getState()).toBe(state);
      expect(state.frame.view.nowMicros).toBe(micros * share);
    }
    const unread = await openAt(preset, micros, { hash: true });
    expect(session.history().frontier.hash()).toBe(unread.session.history().frontier.hash());
  });
});

test.for([
  { preset: 'sandbox-counter', kind: 'statementExecuted', field: 'by' },
  { preset: 'sandbox-outbox', kind: 'jobQueued', field: 'by' },
  { preset: 'sandbox-stream', kind: 'offsetsCommitted', field: 'consumer' },
  { preset: 'sandbox-stream', kind: 'memberJoined', field: 'consumer' },
])('$kind is the decision of the process that asked for it', async ({ preset, kind, field }) => {
  const { session, rules } = await openAt(preset, 12_000_000);
  const steps = listEvents(session).map((event) => readStep(session, rules, event));
  const step = steps.findLast(({ entries }) => entries.some((entry) => entry.kind === kind))!;
  const { address, data } = step.entries.find((entry) => entry.kind === kind)!;
  const requester = String(data[field]);
  const event = steps.indexOf(step) + 1;
  const [sentence] = readDecision(session, rules, event, requester)!.sentences;
  expect(step.sentences).toContain(sentence);
  expect(readDecision(session, rules, event, address)?.sentences ?? []).not.toContain(sentence);
  expect(isStepOf(step, requester)).toBe(true);
});

test('an old decision takes several calls to find, and only one to keep up to date', async () => {
  const { session, rules } = await openAt('sandbox-leader', 60_000_000, { now: createSlowClock() });
  const read = createDecisionReader(session, rules, 'coordinator-2');
  expect(read()).toBe('searching');
  const decision = finishSearch(read)!;
  // A standby only tries for the lease at the start.
  expect(decision.atMicros).toBeLessThan(1_000_000);
  session.getState().stepEvent(1);
  finishSeek(session);
  expect(read()).toBe(decision);
});

test.for(programs)('a process that runs a learner’s $id has decisions', async (program) => {
  const level = program.levels[0]!;
  const { scenario } = await runProgram(
    program,
    level,
    getLevelScenario(program, level, 1),
    compile(program, level.solution),
  );
  const session = openSession(scenario, { world: getProgramWorld(program) });
  session.getState().seek(Math.min(scenario.untilMs, 5_000) * 1_000);
  const rules = await loadRules(session);
  const { address } = session.history().eventLog.entries.findLast(({ kind }) => kind === 'programCalled')!;
  const decision = createDecisionReader(session, rules, address)();
  expect(decision).toBeDefined();
  expect(decision).toEqual(findByBruteForce(session, rules, address));
});
