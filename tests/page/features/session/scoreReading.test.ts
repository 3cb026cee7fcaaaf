import { describe, expect, it } from 'vitest';
import { readQuestion } from '#page/features/session/score/scoreQuestion.ts';
import { createScoreReader } from '#page/features/session/score/scoreReading.ts';
import { Counterfactual } from '#runs/forks/counterfactual/counterfactual.ts';
import type { PlaygroundRun } from '#runs/forks/playgroundRun.ts';
import { complete } from '#runs/forks/task.ts';
import { readMetrics } from '#runs/playback/metricSamples.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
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
  const frame = {
    metrics: new Map(values.map(([id, value]) => [id, { value }])),
    invariants,
    view: run.history.peek(NOW).view,
  };
  const history = { ...run.history, replay: (_from: number, _to: number, visit: () => void) => trace.forEach(visit) };
  return { getState: () => ({ ...run, frame, viewMicros: NOW }), history: () => history } as unknown as Session;
}

function read(run: PlaygroundRun, invariants?: object[]) {
  const counterfactual = Counterfactual.of(run, NOW);
  if (counterfactual) complete(counterfactual.catchUp(NOW));
  return createScoreReader(toSession(run, invariants), run.playground)(counterfactual?.read(NOW));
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

it.each<[string, string | undefined, Formula]>([
  ['calm', undefined, always({ backlog: 9 })],
  ['alarm', '1 job lost.', at(68, { lost: 1 })],
  ['alarm', '3 jobs lost.', at(66, { lost: 3 })],
  ['open', 'Earlier, there were 2 lost jobs.', at(61, { lost: 2 })],
  ['open', 'Earlier, there were 3 lost jobs.', at(65, { lost: 3 })],
  ['open', 'Earlier, there was 1 moved job.', at(65, { moved: 1 })],
  ['open', 'Earlier, there were 2 lost jobs.', at(60, { lost: 2 })],
  ['open', 'Earlier, there was 1 lost job.', at(31, { lost: 1, twice: 9 })],
  ['calm', undefined, at(30, { lost: 1 })],
  ['open', '6 jobs lost so far.', ({ t }) => (t % 20 === 0 && t > 0 ? { lost: 2 } : {})],
  ['open', '2 still parked.', at(5, { parked: 2 })],
  ['alarm', '10 waiting.', always({ backlog: 10 })],
  ['alarm', '18 waiting.', backlog(20, 66, 18)],
  ['open', '6 waiting, and the backlog is growing.', backlog(4, 67, 6)],
  ['open', undefined, backlog(5, 67, 6)],
  ['open', undefined, backlog(3, 67, 5)],
  ['calm', undefined, backlog(2, 67, 4)],
  ['open', undefined, backlog(4, 68, 6)],
  ['open', undefined, backlog(4, 65, 6)],
  ['open', undefined, from(67, { wait: 75 }, { wait: 45 })],
  ['calm', undefined, from(67, { wait: 74 }, { wait: 44 })],
  ['calm', undefined, from(67, { wait: 75 }, { wait: 46 })],
  ['open', undefined, from(66, { done: 0 })],
  ['calm', undefined, from(67, { done: 0 })],
  ['alarm', '10 waiting.', at(40, { lost: 1 }, { backlog: 10 })],
  ['alarm', 'Two leaders.', always({ split: 1, backlog: 10 })],
  ['alarm', 'Two leaders.', at(70, { split: 1, lost: 1 })],
  ['alarm', '1 job twice.', at(70, { split: 1, twice: 1 })],
  ['alarm', 'The queue is down.', at(70, { split: 1, stalled: 1, lost: 1 })],
])('status %# is %s, with the news “%s”', (expectedTone, news, formula) => {
  const { tone, now, hasNews } = read(createFakeRun(FAULT, formula));
  expect([tone, hasNews ? now : undefined]).toEqual([expectedTone, news]);
});

it.each([
  { name: 'rises', levels: [5, 6, 7, 8, 9], isGrowing: true },
  { name: 'dips by one on its way up', levels: [5, 6, 8, 9, 8], isGrowing: true },
  { name: 'drains', levels: [12, 11, 10, 9, 8], isGrowing: false },
  { name: 'has just turned', levels: [5, 6, 9, 8, 7], isGrowing: false },
])('a backlog that $name is growing: $isGrowing', ({ levels, isGrowing }) => {
  const { buildingUp } = read(createFakeRun(FAULT, ({ t }) => ({ backlog: levels[t - 66] ?? 2 })));
  expect(buildingUp).toBe(isGrowing ? BACKLOG : undefined);
});

it.each([
  { name: 'an untouched run', script: '', values: {}, isSummary: true },
  { name: 'a run rewound to before its first action', script: 'bug=1@80', values: {}, isSummary: true },
  { name: 'a harmless action', script: FAULT, values: {}, isSummary: false },
  { name: 'a harm without an action', script: '', values: { lost: 1 }, isSummary: false },
])('the status of $name is the summary: $isSummary', ({ script, values, isSummary }) => {
  const run = createFakeRun(script, always(values));
  expect(read(run).now === run.playground.summary).toBe(isSummary);
});

it('counts the work done, as its meter does, while there is no news', () => {
  expect(read(createFakeRun(FAULT)).now).toBe('140 jobs done.');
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
  ['newly orphaned work before an outage', always({ stalled: 1, parked: 1 }), false, 'parked'],
  ['an outage before remaining cases', at(5, { parked: 1 }, { stalled: 1 }), true, undefined],
  ['a state before a wait', at(70, { split: 1, wait: 900 }), true, 'moved'],
  ['a state before a growing backlog', at(70, { split: 1, backlog: 10, wait: 900 }), true, 'moved'],
  ['a state that serves nobody', always({ split: 1, wait: 900, done: 0 }), true, 'wait'],
  ['a state that harms no client', always({ split: 1 }), true, 'moved'],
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
  ['no sentence', { outcomes: [DONE, { ...BACKLOG, kind: 'internal', describe: undefined }] }, 9, 'calm'],
  ['its limit reached', {}, 10, 'alarm'],
])('a rising level with %s has its tone', (_, playground, level, tone) => {
  expect(read(createFakeRun(FAULT, backlog(0, 67, level), { playground }))).toMatchObject({ tone });
});

it.each([
  [60, 'calm'],
  [61, 'open'],
])('after a violation at %i s, the status is %s', (second, tone) => {
  const invariants = [{ verdict: { kind: 'kept' } }, { verdict: { kind: 'broken', atMicros: second * SECOND } }];
  expect(read(createFakeRun(FAULT), invariants).tone).toBe(tone);
});

describe('the win', () => {
  const NO_VERDICT = {};
  /** Jobs are late without a limit. */
  const limited =
    (formula: Formula): Formula =>
    (now) =>
      now.limit ? formula(now) : { late: 2 };
  const cured = limited(always({}));
  const movesLess =
    (values: Values): Formula =>
    ({ keys }) => ({ ...values, moved: 1 - keys });

  const retried =
    (own: Values, without: Values): Formula =>
    ({ retries }) =>
      retries ? own : without;

  it.each<[string, string, Formula, object]>([
    ['a gain', 'limit=1@66.1', cured, { kind: 'helped', gain: 'late' }],
    [
      'a gain with a cost',
      'limit=2@50',
      limited(always({ refused: 3, done: 2.5 })),
      { kind: 'helped', gain: 'late', cost: 'refused' },
    ],
    [
      'more harm than good',
      'limit=2@50',
      limited(always({ refused: 5, done: 2.5 })),
      { kind: 'hurt', gain: 'late', cost: 'refused' },
    ],
    [
      'the worst of several losses',
      'limit=2@50',
      ({ limit }) => ({ refused: limit, twice: limit }),
      { kind: 'hurt', cost: 'twice' },
    ],
    ['timeouts that only became refusals', 'limit=2@50', limited(always({ refused: 2 })), NO_VERDICT],
    ['a fresh change', 'keys=1@65.1', always({}), NO_VERDICT],
    ['intended refusals before their gain', 'limit=2@67', ({ limit }) => ({ late: 2, refused: limit }), NO_VERDICT],
    ['no difference', 'keys=1@65', always({}), NO_VERDICT],
    ['an internal gain', 'keys=1@50.5', movesLess({}), { kind: 'helped', gain: 'moved' }],
    ['an internal gain while clients suffer', 'keys=1@50', movesLess({ lost: 1 }), NO_VERDICT],
    ['a repair without a gain', 'crash:worker-1@1 restart:worker-1@50', always({}), NO_VERDICT],
    [
      'another harm that goes on',
      'retries=1@50',
      retried({ late: 1 }, { late: 1, lost: 1 }),
      { kind: 'helped', gain: 'lost' },
    ],
    [
      'a repair that uncovers a harm',
      'bug=1@1 bug=0@50',
      ({ bug }) => (bug ? { lost: 1 } : { twice: 1 }),
      { kind: 'helped', gain: 'lost' },
    ],
  ])('judges %s', (_, script, formula, expected) => {
    const { win } = read(createFakeRun(script, formula));
    expect({ kind: win?.kind, gain: win?.gain?.outcome.id, cost: win?.cost?.outcome.id }).toEqual(expected);
  });

  it.each<[string, string, Formula, string]>([
    ['the refusals that a fix is meant to make', 'limit=2@50', limited(always({ refused: 3, done: 2.5 })), 'open'],
    ['unintended refusals', 'limit=1@50', limited(always({ refused: 1 })), 'alarm'],
    ['refusals that outweigh the gain', 'limit=2@50', limited(always({ refused: 5, done: 2.5 })), 'alarm'],
    ['a harm that goes on', 'limit=1@50', limited(always({ late: 1 })), 'alarm'],
  ])('with %s has the right tone', (_, script, formula, tone) => {
    expect(read(createFakeRun(script, formula))).toMatchObject({ tone, hasNews: tone === 'alarm' });
  });

  it('replaces the earlier harm, whose meter shows 20 s of both runs', () => {
    const { hasNews, meters } = read(createFakeRun('limit=1@40.5', cured));
    const { line, counterfactualLine, gain } = meters.find(({ outcome }) => outcome === LATE)!;
    expect(hasNews).toBe(false);
    expect([line.at(-1), counterfactualLine[0], counterfactualLine.at(-1), gain]).toEqual([
      [1, 80],
      [0, 100],
      [1, 140],
      60,
    ]);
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
    ['a healthy run', 'faults', always({})],
    ['the work done', 'flow, backlog', always({ lost: 1 }), DONE],
    ['a backlog', 'backlog', always({}), BACKLOG],
    ['a wait', 'age', always({}), WAIT],
    ['an internal level', 'case', always({}), { ...MOVED, limit: 2 }],
    ['a loss', 'case', always({ lost: 1, backlog: 10 })],
    ['timeouts', 'case', always({ late: 1 })],
    ['timeouts behind a queue', 'case', always({ late: 1, backlog: 10 })],
    ['past timeouts', 'case', at(40, { late: 1 })],
    ['an outage', 'outage', always({ stalled: 1 })],
    ['a state', 'state', always({ split: 1, backlog: 10 })],
    ['a state’s meter', 'state', always({ split: 1 }), MOVED],
    ['another meter in a state', 'case', always({ split: 1 }), LOST],
  ])('explains %s by: %s', (_, expected, formula, chosen) => {
    const { kind, hasFlow } = ask(formula, chosen).meter;
    expect(hasFlow ? `flow, ${kind}` : kind).toBe(expected);
  });

  it.each([
    [9, { kind: 'state', hasFlow: false }],
    [10, { kind: 'backlog', hasFlow: false }],
  ])('explains a state without a meter, and %i waiting jobs, by %j', (backlog, meter) => {
    const alarms = [{ ...SPLIT, outcomeId: undefined }];
    expect(ask(always({ split: 1, backlog }), undefined, [], { alarms })).toMatchObject({ meter });
  });

  it.each([
    ['its own case', { ...LOST, findSubject: () => ({ kind: 'address', id: 'own' }) as const }, { id: 'own' }],
    ['its world’s case', LOST, { id: 'worker-1' }],
    ['no other outcome’s case', LATE, undefined],
  ])('traces a harm by %s', (_, chosen, about) => {
    const caseFinders = { lost: () => ({ kind: 'address', id: 'worker-1' }) };
    expect(ask(always({ lost: 1, late: 1 }), chosen, [], { caseFinders })).toMatchObject({ about });
  });

  it.each<[string, boolean, Formula, Outcome?]>([
    ['lost: 0.', false, always({ moved: 1, backlog: 10 }), LOST],
    ['wait: 50 ms.', false, always({ wait: 50 }), WAIT],
    ['Earlier, there was 1 lost job.', true, at(5, { lost: 1, late: 1 }), LOST],
    ['The queue is down.', true, always({ stalled: 1, lost: 1 })],
    ['Two leaders.', true, always({ split: 1 })],
  ])('begins with “%s”', (fact, isHarm, formula, chosen) => {
    expect(ask(formula, chosen)).toMatchObject({ fact, isHarm });
  });

  it.each<[string, boolean, string, Formula]>([
    ['a recent fault without a harm', true, 'bug=1@60', always({})],
    ['a backlog that has cleared', false, 'bug=1@55', at(58, { backlog: 20 })],
    ['a fault that is older than the samples', false, FAULT, always({})],
    ['a fix without a fault', false, 'keys=1@60', always({})],
  ])('after %s, says that the faults have hurt nobody yet: %s', (_, expected, script, formula) => {
    const run = createFakeRun(script, formula);
    expect(/yet/.test(readQuestion(toSession(run), run.playground).fact)).toBe(expected);
  });

  it.each([
    ['In the last 10 s: 20 jobs done.', 'crashed'],
    ['In the last 10 s: 1 job arrived, 20 jobs done.', 'itemCreated'],
  ])('measures the flow only for the work done: %s', (flow, kind) => {
    expect([DONE, BACKLOG].map((chosen) => ask(always({}), chosen, [{ kind }]).flow)).toEqual([flow, undefined]);
  });
});
