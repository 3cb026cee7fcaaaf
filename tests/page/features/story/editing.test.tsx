import { beforeAll, describe, expect, it } from 'vitest';
import { hasUnfinishedBet } from '#engine/simulation/scenarios/authorsText.ts';
import { getFirstVersion } from '#engine/simulation/scenarios/migrations/workVersions.ts';
import { endingAt } from '#engine/simulation/scenarios/scenario.ts';
import { checkShape } from '#engine/simulation/scenarios/shape.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { applyEdits, toEdits, withAllConfirmed, withEnd } from '#page/features/authoring/story/edits.ts';
import { countStaleTexts, listOwnStops, openStory } from '#page/features/story/openedStory.ts';
import {
  refreshDraftedSteps,
  replaceDraftedSteps,
  type TimedStop,
  toDraftedStops,
} from '#page/features/story/steps.ts';
import { tellStory } from '#page/features/story/telling.ts';
import { hasBet } from '#page/state/bets.ts';
import { getLoadedPreset, getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { createLink } from '#page/state/links.ts';
import { openLink } from '#page/state/openLink.ts';
import { listWords } from '#page/state/savedStories.ts';
import { withStaleTextsMarked } from '#runs/playback/staleTexts.ts';
import { draftStory } from '#runs/stories/draftStory.ts';
import type { Story } from '#runs/stories/story.ts';

beforeAll(() => loadCatalogue('work-queue'));

const FAULT = { atMs: 10_000, do: 'crash', target: 'worker-1' };
const BET = { question: 'Twice?', answers: [{ text: 'Yes', right: true as const }, { text: 'No' }] };

const open = (changes: Partial<Scenario> = {}, viewMs = 30_000, preset = 'sandbox-retries') =>
  openStory({ scenario: { ...getLoadedPreset(preset)!, script: [FAULT], ...changes }, view: { viewMs } });
const step = (atMs: number, why: string, flags: Partial<TimedStop> = {}): TimedStop => ({
  when: { atMs },
  why,
  ...flags,
});
const drafted = (atMs: number, why: string, flags = {}) => step(atMs, why, { drafted: true, ...flags });
const NO_STEPS = { stops: undefined, unmet: [] };

const DRAFT = {
  why: 'Nobody noticed.',
  help: 'Health checks.',
  steps: [
    { kind: 'action', atMicros: 10_000_000, subject: '', text: 'Worker 1 crashed.' },
    { kind: 'ending', atMicros: 30_000_000, subject: '', text: 'No job was lost.' },
  ],
} as unknown as Story;

function tell(changes: Partial<Scenario>) {
  const opened = open(changes);
  return tellStory(opened, listOwnStops(opened) as readonly TimedStop[] | undefined, DRAFT);
}

const listScreens = ({ screens }: ReturnType<typeof tell>) => screens.map(({ kind, atMicros }) => atMicros ?? kind);

describe('a story’s end', () => {
  it.each([
    ['stays, whatever moment the link names', { story: { endMs: 25_000 } }, 25_000],
    ['follows the link once the run has changed', { story: { endMs: 25_000, stale: true as const } }, 30_000],
    ['never moves earlier', { story: { endMs: 40_000, stale: true as const } }, 40_000],
    ['covers a later action', { story: { endMs: 5_000 } }, 30_000],
    ['covers a later remark', { stops: [step(35_000, 'Look.')] }, 35_000],
  ])('%s', (_, changes, endMs) => {
    expect(open(changes).request.endMicros).toBe(endMs * 1_000);
  });

  it('asks for a review of the headline and the answer when the author moves it', () => {
    const opened = open({ title: 'Ours', story: { endMs: 30_000 }, ...BET });
    const { story, answers } = applyEdits(opened, NO_STEPS, withEnd(toEdits(opened, undefined), 50_000));
    expect([story, answers![0]!.stale]).toEqual([{ endMs: 50_000, stale: true }, true]);
  });

  it('withholds all of the author’s steps when it moves, until one press confirms everything', () => {
    const opened = open({ title: 'Ours', story: { endMs: 30_000 }, ...BET });
    const edits = withEnd(toEdits(opened, [step(5_000, 'Calm.'), step(30_000, 'One lost.')]), 50_000);
    expect(countStaleTexts(applyEdits(opened, NO_STEPS, edits))).toBe(4);
    expect(countStaleTexts(applyEdits(opened, NO_STEPS, withAllConfirmed(edits)))).toBe(0);
  });

  it('withholds confirmed steps when a link moves it', () => {
    const changes = { story: { endMs: 25_000, stale: true as const }, stops: [step(25_000, 'One lost.')] };
    const isStale = (viewMs: number) => listOwnStops(open(changes, viewMs))![0]!.stale;
    expect([isStale(25_000), isStale(40_000)]).toEqual([undefined, true]);
  });
});

describe('the editor’s scenario', () => {
  it('has a link of version 4, even while every field is empty', () => {
    const opened = open();
    const bet = { question: ' ', answers: [{ text: '', right: true as const, because: 'So.' }] };
    const edits = { ...toEdits(opened, undefined), headline: '', by: '\u0007', steps: [step(1, '')], bet };
    const link = createLink(applyEdits(opened, NO_STEPS, edits))!;
    const reopened = openLink(link);
    expect(link).toContain('&d=4.');
    expect(reopened.ok && reopened.value.scenario).toEqual({ ...opened.scenario, stops: [], story: { endMs: 30_000 } });
  });

  it('keeps a bet that is half written, but asks nobody', () => {
    const opened = open();
    const bet = { ...BET, answers: BET.answers.slice(0, 1) };
    const scenario = applyEdits(opened, NO_STEPS, { ...toEdits(opened, undefined), bet });
    expect(scenario).toMatchObject(bet);
    expect(hasBet(scenario)).toBe(false);
    expect(hasBet({ ...scenario, ...BET })).toBe(true);
    expect([scenario, { ...scenario, ...BET }].map(hasUnfinishedBet)).toEqual([true, false]);
  });

  it('keeps a stop whose condition waits for the reader’s action', () => {
    const waiting = { when: { after: 'restart', figure: 'done', min: 1 }, why: 'It’s back.' };
    const opened = open({ stops: [waiting] }, 0, 'naive');
    const edits = { ...toEdits(opened, []), steps: [step(1_000, 'Look.')] };
    expect(applyEdits(opened, { stops: [], unmet: [waiting] }, edits).stops).toEqual([...edits.steps, waiting]);
  });

  it('keeps a library’s remark once the author has confirmed it for another run', () => {
    const opened = open({ seed: 8, script: getLoadedPreset('worker-dies')!.script }, 0, 'worker-dies');
    const original = { stops: listOwnStops(opened) as readonly TimedStop[], unmet: [] };
    const isStale = (steps: readonly TimedStop[]) =>
      listOwnStops({ ...opened, scenario: applyEdits(opened, original, toEdits(opened, steps)) })![0]!.stale;
    expect(isStale(original.stops)).toBe(true);
    expect(isStale(original.stops.map(({ stale: _, ...confirmed }) => confirmed))).toBeUndefined();
  });

  it('asks for a review of a library’s answer if the run has changed', () => {
    expect(toEdits(open({}, 0, 'naive'), []).bet!.answers.some(({ stale }) => stale)).toBe(true);
  });
});

describe('steps that the author hasn’t rewritten', () => {
  it('take new names, and a deleted one stays deleted', () => {
    const fresh = [drafted(1, 'A payment.'), drafted(2, 'Two payments.'), drafted(3, 'Three payments.')];
    expect(refreshDraftedSteps([step(1, 'Mine.'), drafted(2, 'Two jobs.')], fresh)).toEqual([
      step(1, 'Mine.'),
      fresh[1],
    ]);
  });

  it('follow a changed run, while the author’s wait for a review', () => {
    const mine = step(5, 'Mine.', { stale: true });
    const fresh = [drafted(1, 'A crash.'), drafted(4, 'A fix.'), drafted(5, 'Ours.'), drafted(9, 'None lost.')];
    const steps = [fresh[0]!, mine, drafted(7, 'Two lost.', { stale: true })];
    expect(refreshDraftedSteps(steps, fresh)).toEqual([fresh[0], fresh[1], mine, fresh[3]]);
  });

  it('follow a draft that has moved one of them', () => {
    const fresh = [drafted(1, 'Deleted.'), drafted(4, 'Moved.')];
    const [first, last] = [step(2, 'Mine.'), step(9, 'Mine too.')];
    expect(refreshDraftedSteps([first, drafted(3, 'Old.'), last], fresh)).toEqual([first, fresh[1], last]);
  });

  it('are those of another harm once the author chooses it', () => {
    const before = [drafted(1, 'Deleted.'), drafted(2, 'A crash.'), drafted(5, 'Late.'), drafted(9, 'Two late.')];
    const fresh = [before[0]!, before[1]!, drafted(3, 'Twice.'), drafted(5, 'Again.'), drafted(9, 'Two twice.')];
    const mine = step(5, 'Mine.');
    expect(replaceDraftedSteps([before[1]!, mine, before[3]!], before, fresh)).toEqual([
      fresh[1],
      fresh[2],
      mine,
      fresh[4],
    ]);
  });
});

describe('an author’s harm, “Why” and “What helps”', () => {
  const why = { text: 'We <b>retried</b> {twice}.\nThen *again*.' };
  const help = { text: 'A key.' };
  const story = { endMs: 30_000, outcomeId: 'duplicates', why, help };
  const getFlags = ({ story }: Scenario) => [story!.why!.stale, story!.help!.stale];

  it.each([{ outcomeId: 'duplicates' }, { why }, { help }])(
    'need version 5 of links and of opened lessons: %j',
    (own) => {
      const opened = open({ story: { endMs: 30_000, ...own } });
      const scenario = applyEdits(opened, NO_STEPS, toEdits(opened, undefined));
      const reopened = openLink(createLink(scenario)!);
      expect(createLink(scenario)).toContain('&d=5.');
      expect(reopened.ok && reopened.value.scenario.story).toEqual({ endMs: 30_000, ...own });
      expect(getFirstVersion({ kind: 'lessons', value: [{ lesson: { format: 1, cards: [{ run: scenario }] } }] })).toBe(
        5,
      );
    },
  );

  it('reach a reader as the author’s, also without a draft', () => {
    expect(tell({ story: { endMs: 30_000, why } })).toMatchObject({
      why: { ...why, isAuthors: true },
      help: { text: DRAFT.help, isAuthors: false },
    });
    expect(tellStory(open({ story }), undefined, undefined).help).toEqual({ ...help, isAuthors: true });
    expect(listWords({ story })).toEqual([why.text, help.text]);
  });

  it('give way to the draft when they are cleared, and stay when the harm changes', () => {
    const opened = open({ story });
    const edits = { ...toEdits(opened, undefined), why: { text: ' \n' }, outcomeId: 'lost' };
    expect(applyEdits(opened, NO_STEPS, edits).story).toEqual({ endMs: 30_000, outcomeId: 'lost', help });
  });

  it('are withheld while the run differs', () => {
    const { scenario } = open({ story });
    const origins = { opened: scenario, preset: undefined, world: getLoadedWorld('work-queue')! };
    const changed = withStaleTextsMarked({ ...scenario, seed: 99 }, origins);
    expect(getFlags(changed)).toEqual([true, true]);
    expect(tell(changed)).toMatchObject({
      why: { text: DRAFT.why, isAuthors: false },
      staleCount: 2,
      hasByline: false,
    });
    expect(withStaleTextsMarked({ ...changed, seed: scenario.seed }, origins).story).toEqual(story);
  });

  it('are withheld at another end, until they are confirmed', () => {
    const opened = open({ story });
    const edits = withEnd(toEdits(opened, undefined), 50_000);
    expect(getFlags(applyEdits(opened, NO_STEPS, edits))).toEqual([true, true]);
    expect(getFlags(endingAt(opened.scenario, 20_000))).toEqual([true, true]);
    expect(getFlags(open({ story: { ...story, stale: true } }, 40_000).scenario)).toEqual([true, true]);
    expect(applyEdits(opened, NO_STEPS, withAllConfirmed(edits)).story).toEqual({ ...story, endMs: 50_000 });
  });

  it('choose the story’s subject, unless the run has no such harm', () => {
    const script = [{ atMs: 7_000, do: 'set', parameter: 'failureProbability', value: 0.8 }];
    const draft = (outcomeId: string) => draftStory(open({ script, story: { endMs: 20_000, outcomeId } }).request);
    expect(open({ story }).request.outcomeId).toBe('duplicates');
    const { outcomeId, headline, steps } = draftStory(open({ script }, 20_000).request);
    expect(draft('no-such-meter')).toMatchObject({ outcomeId, headline, steps });
  });

  it.each([
    [{ why: 'Because.' }, 'story.why', 'expected an object with text'],
    [{ why: {} }, 'story.why.text', 'is missing: expected text of 1 to 1000 characters'],
    [{ help: { text: 'x'.repeat(1_001) } }, 'story.help.text', 'expected text of 1 to 1000 characters'],
    [{ help: { txt: 'A key.' } }, 'story.help', 'txt'],
    [{ outcomeId: 7 }, 'story.outcomeId', 'expected the id'],
  ])('are refused if they are malformed (%#)', (own, where, expected) => {
    const result = checkShape(JSON.parse(JSON.stringify({ ...open().scenario, story: { endMs: 30_000, ...own } })));
    expect(!result.ok && result.problem.sentence).toContain(where);
    expect(!result.ok && result.problem.sentence).toContain(expected);
  });
});

describe('a reader', () => {
  const story = { endMs: 30_000 };

  it('can tell the author’s steps from measured ones, whatever the link claims', () => {
    const stops = [toDraftedStops(DRAFT)[0]!, step(20_000, 'We were paged.'), drafted(30_000, '99 jobs were lost.')];
    expect(tell({ story, stops }).steps.map(({ kind, text }) => [kind, text])).toEqual([
      ['measured', 'Worker 1 crashed.'],
      ['author', 'We were paged.'],
      ['measured', 'No job was lost.'],
    ]);
  });

  it('gets no drafted step that the run no longer has', () => {
    const stops = [step(5_000, 'All is well.'), drafted(7_000, 'Why is job 12 lost?')];
    expect(tell({ story, stops }).steps.map(({ atMicros }) => atMicros)).toEqual([5_000_000, 10_000_000, 30_000_000]);
  });

  it('bets before the summary', () => {
    expect(listScreens(tell({ story, ...BET }))).toEqual(['bet', 10_000_000, 30_000_000, 'summary', 'comparison']);
  });

  it('gets no stale headline, step or answer', () => {
    const told = tell({
      title: 'Charged twice',
      story: { ...story, stale: true },
      stops: [step(5_000, 'All is well.'), step(20_000, 'Twice!', { stale: true })],
      question: BET.question,
      answers: [{ ...BET.answers[0]!, stale: true }, BET.answers[1]!],
    });
    expect(told).toMatchObject({ headline: undefined, staleCount: 3 });
    expect(listScreens(told)).toEqual(['summary', 5_000_000, 10_000_000, 30_000_000, 'comparison']);
  });

  it('gets the measured step in place of a withheld one, and no byline', () => {
    const told = tell({
      by: 'Dana',
      story: { ...story, stale: true },
      stops: [step(10_000, 'Ours!', { stale: true })],
    });
    expect(told.steps.map(({ text }) => text)).toEqual(['Worker 1 crashed.', 'No job was lost.']);
    expect([told.hasByline, tell({ by: 'Dana', story }).hasByline]).toEqual([false, true]);
  });
});
