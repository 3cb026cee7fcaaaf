import { describe, expect, it } from 'vitest';
import { readQuestion } from '../../../../src/features/player/readout/scoreQuestion.ts';
import { createScoreReader } from '../../../../src/features/player/readout/scoreReading.ts';
import type { PlaygroundRun } from '../../../../src/forks/playgroundRun.ts';
import { complete } from '../../../../src/forks/task.ts';
import { Twin } from '../../../../src/forks/twin/twin.ts';
import { readMetrics } from '../../../../src/playback/metricSamples.ts';
import type { Session } from '../../../../src/playback/session.ts';
import type { Outcome } from '../../../../src/worlds/shared/picture/outcome.ts';
import { createFakeRun, type Formula, SECOND } from '../../../support/playground/fakeRun.ts';
import {
  BACKLOG,
  DONE,
  LATE,
  LOST,
  MOVED,
  SPLIT,
  type Values,
  WAIT,
} from '../../../support/playground/sampleOutcomes.ts';

/* Every run is paused at 70 s. */

const NOW = 70 * SECOND;
const FAULT = 'bug=1@1';

function toSession(run: PlaygroundRun, invariants: object[] = [], trace: object[] = []): Session {
  const values = [...readMetrics(run.world, run.history.peek(NOW))];
  const frame = { metrics: new Map(values.map(([id, value]) => [id, { value }])), invariants };
  const history = { ...run.history, replay: (_from: number, _to: number, visit: () => void) => trace.forEach(visit) };
  return { getState: () => ({ ...run, frame, viewMicros: NOW }), history: () => history } as unknown as Session;
}

function read(run: PlaygroundRun, invariants?: object[]) {
  const twin = Twin.of(run, NOW);
  if (twin) complete(twin.catchUp(NOW));
  return createScoreReader(toSession(run, invariants), run.playground)(twin?.read(NOW));
}

const always =
  (values: Values): Formula =>
  () =>
    values;
const at =
  (second: number, values: Values, otherwise: Values = {}): Formula =>
  ({ t }) => ({ ...otherwise, ...(t === second && values) });
const from =
  (second: number, values: Values, before: Values = {}): Formula =>
  ({ t }) =>
    t >= second ? values : before;
const backlog = (before: number, second: number, after: number) =>
  from(second, { backlog: after }, { backlog: before });

it.each<[string, number, Record<string, number>]>([
  ['', 0, { all: 0, earlier: 30, full: 60, harm: 60, work: 60, quiet: 60, growing: 65, serving: 65, latest: 67 }],
  ['', 68, { all: 68, earlier: 68, full: 68, harm: 68, work: 60, quiet: 68, growing: 68, serving: 65, latest: 67 }],
  ['keys=1@67.1', 0, { harm: 60, work: 60, quiet: 60, growing: 65 }],
  ['keys=1@67', 0, { full: 60, harm: 66.999999, work: 66.999999, quiet: 67, growing: 67 }],
  ['keys=1@54.2', 0, { harm: 60, quiet: 62, growing: 66 }],
])('the windows of “%s”, opened at %i s', (script, opening, starts) => {
  const { periods } = read(createFakeRun(script, undefined, { scenario: { opensAtMs: opening * 1_000 } }));
  for (const [name, second] of Object.entries(starts))
    expect(periods).toHaveProperty(`${name}.from.atMicros`, Math.round(second * SECOND));
});

it.each<[string, string, Formula, string?]>([
  ['calm', '…', always({ backlog: 9 })],
  ['alarm', '1 job lost just now. …', at(68, { lost: 1 })],
  ['alarm', '2 jobs lost, the latest just now. …', at(68, { lost: 2 })],
  ['alarm', '3 jobs lost so far. …', at(66, { lost: 3 })],
  ['open', '… Earlier: 3 jobs lost.', at(65, { lost: 3 })],
  ['open', '2 jobs lost, none in the last 5 s. …', at(61, { lost: 2 })],
  ['open', '… Earlier: 1 job moved.', at(65, { moved: 1 })],
  ['calm', '… Earlier: 2 jobs lost.', at(60, { lost: 2 })],
  ['calm', '… Earlier: 1 job lost.', at(31, { lost: 1, twice: 9 })],
  ['calm', '…', at(30, { lost: 1 })],
  ['open', '2 still parked. …', at(5, { parked: 2 })],
  ['alarm', '10 waiting. …', always({ backlog: 10 })],
  ['alarm', '18 waiting, and falling. …', backlog(20, 66, 18)],
  ['alarm', '19 waiting. …', backlog(20, 66, 19)],
  ['alarm', '18 waiting. …', backlog(20, 65, 18)],
  ['open', '6 waiting, up from 4. …', backlog(4, 67, 6)],
  ['calm', '…', backlog(4, 67, 6), ''],
  ['calm', '…', backlog(5, 67, 6)],
  ['calm', '…', backlog(3, 67, 5)],
  ['calm', '…', backlog(4, 68, 6)],
  ['calm', '…', backlog(4, 65, 6)],
  ['open', '…', from(67, { wait: 75 }, { wait: 45 })],
  ['calm', '…', from(67, { wait: 74 }, { wait: 44 })],
  ['calm', '…', from(67, { wait: 75 }, { wait: 46 })],
  ['open', '10 jobs done in the last 10 s.', from(66, { done: 0 })],
  ['calm', '12 jobs done in the last 10 s.', from(67, { done: 0 })],
  ['alarm', '10 waiting. Earlier: 1 job lost. …', at(40, { lost: 1 }, { backlog: 10 })],
  ['alarm', '10 waiting. …', at(40, { moved: 1 }, { backlog: 10 })],
  ['alarm', 'Two leaders. Earlier: 1 job lost. …', at(40, { lost: 1 }, { split: 1 })],
  ['alarm', 'Two leaders. 10 waiting. …', always({ split: 1, backlog: 10 })],
  ['alarm', '1 job lost just now. Two leaders. …', at(70, { split: 1, lost: 1 })],
  ['alarm', 'The queue is down. 1 job lost just now. …', at(70, { split: 1, stalled: 1, lost: 1 })],
])('status %# is %s, with “%s” around the work done', (tone, text, formula, script = FAULT) => {
  const reading = read(createFakeRun(script, formula));
  expect([reading.tone, reading.facts.join(' ')]).toEqual([tone, text.replace('…', '20 jobs done in the last 10 s.')]);
});

it.each<[string, Formula, string]>([
  ['the worse kind', always({ refused: 1, late: 1 }), 'late refused'],
  ['the faster growth', always({ lost: 1, refused: 3 }), 'refused lost'],
  ['a cause before its consequence', always({ lost: 1, twice: 9, late: 2 }), 'lost twice late'],
  ['a cause that has just stopped', at(61, { lost: 9 }, { twice: 1 }), 'lost twice'],
  ['a steady harm before a past burst', at(66, { lost: 90 }, { refused: 1 }), 'refused lost'],
  ['one refusal before a steady wait', at(70, { refused: 1 }, { backlog: 90, moved: 1 }), 'refused backlog moved'],
  ['a backlog’s growth at half a refusal', at(70, { backlog: 10, refused: 4, late: 3 }), 'late backlog refused'],
  ['a wait’s growth at a quarter', at(70, { wait: 200, refused: 4, late: 3 }), 'late wait refused'],
  ['all waits as the first', at(70, { wait: 900, refused: 1 }, { backlog: 10 }), 'refused backlog wait'],
])('the troubles rank %s', (_, formula, expected) => {
  const ids = read(createFakeRun(FAULT, formula)).troubles.map(({ id }) => id);
  expect(ids.join(' ')).toBe(expected);
});

it.each<[string, Formula, boolean, string | undefined]>([
  ['an outage before a loss', always({ stalled: 1, lost: 1 }), true, 'lost'],
  ['wrong results before an outage', always({ stalled: 1, twice: 1 }), false, 'twice'],
  ['lasting damage before an outage', always({ stalled: 1, parked: 1 }), false, 'parked'],
  ['an outage that has stopped the work', from(68, { stalled: 1, twice: 1, refused: 1, done: 0 }), true, 'refused'],
  ['a state before a wait', at(70, { split: 1, wait: 900 }), true, 'moved'],
  ['a state that serves nobody', always({ split: 1, wait: 900, done: 0 }), true, 'wait'],
  ['a growing backlog before a state', at(70, { split: 1, backlog: 10, wait: 900 }), false, 'backlog'],
  ['a felt harm before an internal one', always({ moved: 900, backlog: 10 }), false, 'backlog'],
  ['a current harm before a remaining one', at(5, { parked: 1 }, { moved: 1 }), false, 'moved'],
  ['a backlog that builds up', backlog(4, 67, 6), false, 'backlog'],
  ['a past harm', at(40, { lost: 1 }), false, 'lost'],
  ['nothing', always({}), false, undefined],
])('the status is about %s', (_, formula, isStateFirst, askedId) => {
  const reading = read(createFakeRun(FAULT, formula));
  expect([reading.isStateFirst, reading.asked?.id]).toEqual([isStateFirst, askedId]);
});

it.each<[string, object, number, string]>([
  ['an alarm before its limit', { alarms: [{ ...SPLIT, isState: undefined, metricId: 'backlog' }] }, 1, 'open'],
  ['no sentence', { outcomes: [DONE, { ...BACKLOG, kind: 'internal', describe: undefined }] }, 9, 'calm'],
  ['its limit reached', {}, 10, 'alarm'],
])('a rising level with %s is not building up', (_, playground, level, tone) => {
  expect(read(createFakeRun(FAULT, backlog(0, 67, level), { playground }))).toMatchObject({ tone, growing: undefined });
});

it.each([
  [60, 'calm'],
  [61, 'open'],
])('after a violation at %i s, the status is %s', (second, tone) => {
  const invariants = [{ verdict: { kind: 'kept' } }, { verdict: { kind: 'broken', atMicros: second * SECOND } }];
  expect(read(createFakeRun(FAULT), invariants).tone).toBe(tone);
});

describe('the win', () => {
  /** Jobs are late without a limit. */
  const limited =
    (formula: Formula): Formula =>
    (now) =>
      now.limit ? formula(now) : { late: 2 };
  const cured = limited(always({}));
  const movesLess =
    (values: Values): Formula =>
    ({ keys }) => ({ ...values, moved: 1 - keys });

  it.each<[string, string, string, Formula]>([
    ['no jobs late instead of 8', 'calm', 'limit=1@66.1', cured],
    ['too early to tell', 'open', 'keys=1@65.1', always({})],
    ['no clear gain so far', 'calm', 'keys=1@65', always({})],
    ['no jobs moved instead of 20', 'calm', 'keys=1@50.5', movesLess({})],
    ['no clear gain for the clients', 'alarm', 'keys=1@50', movesLess({ lost: 1, backlog: 10 })],
    ['no clear gain so far; Lost jobs stay lost.', 'calm', 'retries=1@50', at(5, { lost: 1 })],
    ['no clear gain so far', 'calm', 'retries=1@50', at(5, { late: 1 })],
    ['no jobs lost instead of 20', 'calm', 'retries=1@50.5', ({ retries }) => ({ lost: 1 - retries })],
  ])('reads “%s”, and is %s, after %s', (text, expectedTone, script, formula) => {
    const { win, tone } = read(createFakeRun(script, formula));
    expect([[win!.result, ...win!.details].join('; '), tone]).toEqual([text, expectedTone]);
  });

  it.each<[string, boolean, string, Formula]>([
    ['a gain', true, 'limit=1@50', cured],
    ['no gain yet', true, 'keys=1@68', always({})],
    ['no gain', false, 'keys=1@50', always({})],
    ['a harm that ended at the fix', true, 'limit=1@68.5', cured],
    ['a harm that goes on', false, 'limit=1@50', limited(always({ late: 1, moved: 1 }))],
    ['a harm that rests', true, 'limit=1@50', limited(at(65, { lost: 1 }))],
    ['an internal harm', true, 'limit=1@50', limited(always({ moved: 1 }))],
    ['intended refusals', true, 'limit=2@50', limited(always({ refused: 3 }))],
    ['refusals that cancel the gain', false, 'limit=2@50', limited(always({ refused: 4 }))],
    ['unintended refusals', false, 'limit=1@50', limited(always({ refused: 1 }))],
    ['an intended backlog', true, 'limit=1@50', limited(at(70, { backlog: 19 }))],
    ['one of twice the limit', false, 'limit=1@50', limited(at(70, { backlog: 20 }))],
    ['a steady backlog', true, 'limit=2@50', limited(always({ backlog: 20 }))],
    ['a steady wait', false, 'limit=2@50', limited(always({ wait: 200 }))],
    ['a falling wait', true, 'limit=2@50', limited(at(70, { wait: 180 }, { wait: 200 }))],
    ['a harmless state', true, 'limit=1@50 bug=1@71', limited(always({ split: 1 }))],
    ['a state after a new action', false, 'limit=1@50 bug=1@70', limited(always({ split: 1 }))],
    ['a state and no gain yet', false, 'keys=1@68', always({ split: 1 })],
    ['an outage', false, 'limit=1@50', limited(always({ stalled: 1 }))],
  ])('with %s comes first: %s', (_, isFirst, script, formula) => {
    expect(read(createFakeRun(script, formula)).win!.isFirst).toBe(isFirst);
  });

  it('replaces the earlier harm, whose meter shows 20 s of both runs', () => {
    const { facts, meters } = read(createFakeRun('limit=1@40.5', cured));
    const { line, twinLine, gain } = meters.find(({ outcome }) => outcome === LATE)!;
    expect(facts).toEqual(['20 jobs done in the last 10 s.']);
    expect([line.at(-1), twinLine[0], twinLine.at(-1), gain]).toEqual([[1, 80], [0, 100], [1, 140], 60]);
  });
});

it.each<[string, boolean | undefined, Formula]>([
  ['twice', undefined, always({})],
  ['twice', false, at(5, { twice: 1 })],
  ['twice', true, at(70, { twice: 1 })],
  ['lost', false, always({})],
  ['parked', true, at(5, { parked: 1 })],
])('the meter “%s”, if shown, is in trouble: %s', (id, isTrouble, formula) => {
  const { meters } = read(createFakeRun(FAULT, formula));
  expect(meters.find(({ outcome }) => outcome.id === id)?.isTrouble).toBe(isTrouble);
});

describe('Why?', () => {
  function ask(formula: Formula, chosen?: Outcome, trace?: object[], playground = {}) {
    const run = createFakeRun(FAULT, formula, { playground });
    return readQuestion(toSession(run, [], trace), run.playground, chosen);
  }

  it.each<[string, string, Formula, Outcome?]>([
    ['a healthy run', 'flow, backlog', always({})],
    ['the work done', 'flow, backlog', always({ lost: 1 }), DONE],
    ['a backlog', 'flow, backlog', always({}), BACKLOG],
    ['a wait', 'flow, age', always({}), WAIT],
    ['an internal level', 'case', always({}), { ...MOVED, limit: 2 }],
    ['a loss', 'case', always({ lost: 1, backlog: 10 })],
    ['timeouts', 'flow, case', always({ late: 1 })],
    ['timeouts behind a queue', 'flow, age', always({ late: 1, backlog: 10 })],
    ['past timeouts', 'case', at(40, { late: 1 })],
    ['an outage', 'flow, outage', always({ stalled: 1 })],
    ['a state', 'state', always({ split: 1, backlog: 10 })],
    ['a state’s meter', 'state', always({ split: 1 }), MOVED],
    ['another meter in a state', 'case', always({ split: 1 }), LOST],
  ])('explains %s by: %s', (_, expected, formula, chosen) => {
    const { kind, hasFlow } = ask(formula, chosen).meter;
    expect(hasFlow ? `flow, ${kind}` : kind).toBe(expected);
  });

  it.each([
    [9, { kind: 'state', hasFlow: false }],
    [10, { kind: 'backlog', hasFlow: true }],
  ])('explains a state without a meter, and %i waiting jobs, by %j', (backlog, meter) => {
    const alarms = [{ ...SPLIT, outcomeId: undefined }];
    expect(ask(always({ split: 1, backlog }), undefined, [], { alarms })).toMatchObject({ meter });
  });

  it.each([
    ['its own case', { ...LOST, findSubject: () => ({ kind: 'address', id: 'own' }) as const }, { id: 'own' }],
    ['its alarm’s case', LOST, { id: 'worker-1' }],
    ['no other alarm’s case', LATE, undefined],
  ])('traces a harm by %s', (_, chosen, about) => {
    const alarms = [{ ...SPLIT, metricId: 'lost' }];
    expect(ask(always({ lost: 1, late: 1 }), chosen, [], { alarms })).toMatchObject({ about });
  });

  it.each<[string, boolean, string[], Formula, Outcome?]>([
    ['No jobs lost so far.', false, [], always({ moved: 1, backlog: 10 }), LOST],
    ['wait: 50 ms.', false, [], always({ wait: 50 }), WAIT],
    ['Earlier: 1 job lost.', true, ['late'], at(5, { lost: 1, late: 1 }), LOST],
    ['The queue is down.', true, ['lost'], always({ stalled: 1, lost: 1 })],
    ['Two leaders.', true, [], always({ split: 1 })],
  ])('begins with “%s”', (fact, isHarm, otherIds, formula, chosen) => {
    expect(ask(formula, chosen)).toMatchObject({ fact, isHarm, others: otherIds.map((id) => ({ id })) });
  });

  it.each([
    ['In the last 10 s: 20 jobs done.', 1, 'crashed'],
    ['In the last 10 s: 1 job arrived, 20 jobs done. 2 moves took time.', 2, 'itemCreated'],
  ])('measures the flow: %s', (flow, moved, kind) => {
    for (const chosen of [DONE, BACKLOG]) expect(ask(at(70, { moved }), chosen, [{ kind }]).flow).toBe(flow);
  });
});
