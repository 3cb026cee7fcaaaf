import { File } from 'node:buffer';
import { readdirSync, readFileSync } from 'node:fs';
import { render, renderHook } from '@testing-library/react';
import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import type { Challenge } from '#engine/curriculum/challenge.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { getAuthorName } from '#page/features/authoring/authorName.ts';
import { getRuleDraft, readSavedRule } from '#page/features/exercises/savedRule.ts';
import { useChallengeSettings } from '#page/features/lessons/challengeSettings.ts';
import { RecalledGuess } from '#page/features/lessons/parts/Guess.tsx';
import { joinLiveSession } from '#page/features/live/join.tsx';
import { createParticipantClient } from '#page/features/live/participantClient.ts';
import { ParticipantClientContext, WaitingScreen } from '#page/features/live/participantComponents.tsx';
import { restorePosition } from '#page/features/live/presenterPosition.ts';
import { isStandaloneTab } from '#page/features/live/standaloneTab.ts';
import { WorkshopPicker } from '#page/features/live/WorkshopPicker.tsx';
import { createRecord, getRecordedPolls, getRecordedRuns, listRecords } from '#page/features/live/workshopRecord.ts';
import type { LiveNotes } from '#page/features/presenter/notesContext.ts';
import { getLessonClock } from '#page/features/presenter/projectorStore.ts';
import { useCodeWidth } from '#page/features/programs/codeWidth.ts';
import { openProgramDraft, openProjectorDraft } from '#page/features/programs/draft.ts';
import { readOwnFaults } from '#page/features/programs/ownFaults.ts';
import { readReloadedRun } from '#page/features/programs/reloadedRun.ts';
import { createServedStore } from '#page/features/programs/servedStore.ts';
import { useTechStack } from '#page/features/recipes/techStackStore.ts';
import { readHandRecord } from '#page/features/room/handRecord.ts';
import { getQuestionKey } from '#page/features/room/questionKey.ts';
import { getShiftResults } from '#page/features/room/shiftResults.ts';
import { areSingleKeysEnabled } from '#page/features/session/singleKeys.ts';
import { collectWork, importWork } from '#page/features/work/storedWork.ts';
import { extractWorkFile } from '#page/features/work/workPage.ts';
import { getAnswerKey } from '#page/state/answerKeys.ts';
import { readBet } from '#page/state/bets.ts';
import { readBookmark, type WorkId } from '#page/state/bookmarks.ts';
import { getLoadedPreset, loadCatalogue } from '#page/state/catalogues.ts';
import { readChoice } from '#page/state/choices.ts';
import { readLessonPlace } from '#page/state/customLessonPlace.ts';
import { isDraft, readSavedRuns } from '#page/state/drafts.ts';
import { readFileReport } from '#page/state/fileReports.ts';
import { readFileTabOrigin } from '#page/state/fileTabOrigin.ts';
import { useFinishedTours } from '#page/state/finishedTours.ts';
import { readHeldCode } from '#page/state/heldCode.ts';
import { getSavedViewMs } from '#page/state/historyEntries.ts';
import { getLessonPosition, useIsParticipantRun, useStepState } from '#page/state/lessonPosition.ts';
import { hasWorkshopWork } from '#page/state/migrations/outsideWork.ts';
import { readOwnTests } from '#page/state/ownTests.ts';
import { hasPlayed } from '#page/state/playedScenarios.ts';
import { readOpenLevel, readPassedLevels, readRevealedLevels } from '#page/state/programProgress.ts';
import { isFromLink, readLessons } from '#page/state/savedLessons.ts';
import { getStoryDraft, openSavedStory } from '#page/state/savedStories.ts';
import { readExperience, readFinishedShifts, useShiftProgress } from '#page/state/shifts.ts';
import { getSolvedDares, readChosenDare } from '#page/state/solvedDares.ts';
import { claimTabId, getTabId } from '#page/state/tabId.ts';
import { readSavedText } from '#page/state/texts/savedText.ts';
import {
  getGuessKey,
  getLessonTextKey,
  getProgramTextKey,
  getRuleKey,
  STORY_PREFIX,
} from '#page/state/texts/textKeys.ts';
import { readTourProgress } from '#page/state/tourProgress.ts';
import { loadUndoHistory } from '#page/state/undoStorage.ts';
import { useWorkshopPlaces } from '#page/state/workshopProgress.ts';
import { readThemeChoice } from '#page/ui/theme.ts';
import { collectPrograms, countPassed, countSolvedDares } from '#runs/live-protocol/submissions.ts';
import type { Deal, Experience } from '#runs/on-call/shift.ts';
import { readShiftLink } from '#runs/on-call/shiftLink.ts';
import type { UndoHistory } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { listDistinctCases } from '../../../scripts/pins/snapshots.ts';
import { readPins } from '../../../scripts/pins/store.ts';

/* What each release wrote to localStorage, sessionStorage and a work file must still load, with nothing lost. */

type Entries = { readonly [key: string]: string };
type Released = {
  readonly stored: Entries;
  readonly sessionStorage?: Entries;
  /** What the release loaded from `lockstep.steps`. Up to 1.4.0 that was the stored value itself, which now holds deltas. */
  readonly undoHistory?: UndoHistory;
  /** By preset: the indexes of its right answers. */
  readonly rightAnswers?: { readonly [preset: string]: readonly number[] };
  /** Since 1.12.0. By the id in a bet's key: a link with an author's own question. */
  readonly ownQuestions?: { readonly [id: string]: string };
};

const challenges = Object.values(
  import.meta.glob<Challenge>('../../../src/worlds/*/teaching/challenge.ts', { eager: true, import: 'challenge' }),
);

const worker = findProgram('worker')!;
const LAPTOP_WIDTH_PX = 1366;

/** The app's reader for each key `lockstep.build.<program>.<part>`. */
const PROGRAM_READERS: { readonly [part: string]: (id: string) => unknown } = {
  code: (id) => openProgramDraft(findProgram(id)!).read(),
  versions: (id) => readSavedText(getProgramTextKey(id)).versions,
  level: readOpenLevel,
  passed: readPassedLevels,
  revealed: readRevealedLevels,
  file: readFileReport,
  tests: (id) => readOwnTests(findProgram(id)!),
};

function getQuestionScenario(id: string) {
  const link = releases.at(-1)![1].ownQuestions![id];
  if (link === undefined) return getLoadedPreset(id)!;
  const opened = readLink(link, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  return opened.value.scenario;
}

function readRule(id: string, part: string | undefined): unknown {
  const code = getRuleDraft({ id }).read();
  const { versions } = readSavedText(getRuleKey(id));
  if (part === undefined) return { ...readSavedRule({ id }), code, before: versions[0]?.code };
  return part === 'code' ? code : versions;
}

function readStory(id: string, part: string): unknown {
  if (part === 'versions') return readSavedText(STORY_PREFIX + id).versions;
  const text = getStoryDraft(id).read();
  const { title, by, story, names, stops, question, answers, script } = JSON.parse(text!);
  const fields = Object.entries({ title, by, story, names, stops, question, answers, script });
  const scenario = Object.fromEntries(fields.filter(([, value]) => value !== undefined));
  expect(openSavedStory(text)).toMatchObject({ ok: true, value: { scenario } });
  return text;
}

function readDeals(shift: string): readonly Deal[] {
  const linked = readShiftLink(new URLSearchParams({ shift }))!;
  if (!linked.ok) throw new Error(linked.problem.sentence);
  return linked.value.deals;
}

function readShifts(): object {
  const shifts = Object.keys(JSON.parse(localStorage.getItem('lockstep.shifts')!));
  const readProgress = (deals: readonly Deal[]) => renderHook(() => useShiftProgress(deals)).result.current;
  return Object.fromEntries(shifts.map((shift) => [shift, readProgress(readDeals(shift))]));
}

/** The app's reader for each key `lockstep.<name>` or `lockstep.<name>.<id>` of localStorage. */
const LOCAL_READERS: { readonly [name: string]: (id: string, part: string) => unknown } = {
  build: (id, part) => PROGRAM_READERS[part]!(id),
  codeWidth: () => {
    vi.stubGlobal('innerWidth', LAPTOP_WIDTH_PX);
    return renderHook(useCodeWidth).result.current.codeRem;
  },
  outsideWorkshops: () => {
    restoreLocalStorage('1.8.0');
    return Object.keys(localStorage).filter((key) => key.startsWith('lockstep.guess.') && !hasWorkshopWork(key));
  },
  heldCode: readHeldCode,
  theme: readThemeChoice,
  singleKeys: areSingleKeysEnabled,
  author: getAuthorName,
  // Up to 1.5.0 the list holds copies too.
  drafts: () => readSavedRuns().toSorted((a, b) => b.savedAtMs - a.savedAtMs),
  copy: (id) => readSavedRuns().find((run) => run.key === id && !isDraft(run)),
  dares: getSolvedDares,
  tours: () => renderHook(useFinishedTours).result.current,
  // An own lesson is never evicted, so it needs no mark.
  lessons: () => readLessons().map((saved) => (isFromLink(saved) ? saved : { ...saved, isKept: true })),
  lesson: (id, part) =>
    part === 'versions'
      ? readSavedText(getLessonTextKey(id)).versions
      : JSON.stringify(readLessons().find(({ key }) => key === id)?.lesson),
  lessonOrder: () => {
    restoreLocalStorage('1.12.0');
    return readLessons().map(({ key }) => key);
  },
  story: readStory,
  bookmark: (id, part) => readBookmark((part === undefined ? id : `${id}.${part}`) as WorkId),
  shifts: (part) => (part === 'finished' ? readFinishedShifts() : readShifts()),
  incidents: (list) => readExperience()[list as keyof Experience],
  chosenDare: readChosenDare,
  tourProgress: readTourProgress,
  playedScenarios: () => catalogue.presets.map(({ preset }) => preset!).filter(hasPlayed),
  bet: (id) => readBet(getQuestionScenario(id)),
  choice: readChoice,
  stack: () => renderHook(useTechStack).result.current,
  chosen: (id) =>
    renderHook(() => useChallengeSettings(challenges.find(({ lesson }) => lesson === id)!)).result.current,
  rule: readRule,
  guess: (id, part) =>
    part === 'versions'
      ? readSavedText(getGuessKey(id)).versions
      : render(<RecalledGuess id={id} />).container.querySelector('blockquote')?.textContent,
  progress: (id) => renderHook(() => useWorkshopPlaces(workshops)).result.current[id]?.stage,
  place: (id) => renderHook(() => useWorkshopPlaces(workshops)).result.current[id],
  hands: readHandRecord,
  record: (id) => listRecords().find(({ workshop }) => workshop === id)?.record,
};

/** Replaces the network with a server that never answers. */
function stubFetch() {
  const fetch = vi.fn((_url: string, _options?: RequestInit) => new Promise<Response>(() => {}));
  vi.stubGlobal('fetch', fetch);
  return fetch;
}

/** Joins a live session as after a reload, and expects the stored key in the request to the server. */
async function expectToRejoin(workshop: string, key: string): Promise<void> {
  const fetch = stubFetch();
  await joinLiveSession(workshop, '', null);
  expect(fetch).toHaveBeenCalledWith(
    expect.stringContaining(`/live/${workshop}/news`),
    expect.objectContaining({ headers: { 'x-lockstep': key } }),
  );
}

function expectToRejoinWithSecret(text: string): Promise<void> {
  const [workshop, secret] = text.split(' ');
  return expectToRejoin(workshop!, secret!);
}

function expectPlayedRuns(text: string): void {
  const { workshop, played, polls = [], bets } = JSON.parse(text);
  const runs = played.map((run: { ask: string }) => ({ ...run, bets: bets[run.ask] ?? [] }));
  expect(createRecord(workshop).runs).toMatchObject(runs);
  const answered = polls.map((poll: { key: string }) => ({ ...poll, counts: bets[poll.key] }));
  expect(getRecordedPolls(createRecord(workshop))).toEqual(answered);
}

function expectSubmission(text: string): void {
  const { workshop, news } = JSON.parse(text);
  const { name, bet, sentences, tried, dares, programs, bets = { [bet.ask]: bet.place }, results = [tried] } = news;
  const fetch = stubFetch();
  expect(createParticipantClient(workshop, 'key').store.getState()).toMatchObject({ name, bets, sentences, tried });
  const [, request] = fetch.mock.calls.find(([url]) => url.endsWith('/say'))!;
  expect(JSON.parse(request!.body as string)).toMatchObject({
    name,
    bets,
    sentences,
    results,
    ...(dares && { dares }),
    ...(programs && { programs }),
    ...(news.shifts && { shifts: news.shifts }),
    ...(news.scores && { scores: news.scores, triedValues: news.triedValues }),
  });
}

/** The learner did `action`, and then reloaded the page. */
function expectReloadedRun(text: string, programId: string, action: object): void {
  const { page, own } = JSON.parse(text);
  history.replaceState(null, '', page);
  const run = readReloadedRun(findProgram(programId)!);
  expect(run?.scenario.script).toContainEqual(expect.objectContaining(action));
  expect(run?.own).toEqual(own);
}

/** Releases up to 1.2.0 stored a card instead of a clock: the fourth of Observe in Workshop 1, ten minutes after the start. */
const CARD_CLOCK = {
  lesson: '01-work-queues',
  step: 'exponential',
  startedAtMs: 1798276200000 - 600_000,
  stepSinceMs: 1798276200000,
};

type Check = (text: string, id: string) => void | Promise<void>;

/** For the names of localStorage that have no plain reader, a check that a live session restores their text. */
const LIVE_CHECKS: { readonly [name: string]: Check } = {
  played: expectPlayedRuns,
  said: expectSubmission,
  phone: (text) => expectToRejoin('any-workshop', JSON.parse(text)),
  lead: (text, workshop) => expectToRejoin(workshop, JSON.parse(text)),
  position: (text, workshop) => {
    const { hash, historyState, clock = CARD_CLOCK } = JSON.parse(text);
    history.replaceState(null, '', location.pathname);
    restorePosition(workshop);
    expect(location.hash).toBe(hash);
    expect(getLessonClock()).toEqual(clock);
    expect(getSavedViewMs()).toBe(historyState.viewMs);
    expect(getLessonPosition()).toEqual(historyState.lesson && expect.objectContaining(historyState.lesson));
    expect(renderHook(useStepState).result.current).toEqual(
      clock === CARD_CLOCK ? { id: clock.step } : historyState.step,
    );
    expect(renderHook(useIsParticipantRun).result.current).toBe(historyState.isParticipantRun ?? false);
  },
};

const isLiveEntry = ({ key }: { readonly key: string }) => key.split('.')[1]! in LIVE_CHECKS;

/** An answer to a question whose meaning has changed. `releasedQuestions.test.tsx` checks that it is kept, but not read. */
function isRetiredAnswer({ key }: { readonly key: string }): boolean {
  const [, name, preset] = key.split('.');
  return (name === 'bet' || name === 'choice') && getAnswerKey(name, preset!) !== key;
}

/** For each key of sessionStorage, a check that the app restores its text. */
const SESSION_CHECKS: { readonly [key: string]: (text: string, undoHistory?: UndoHistory) => void | Promise<void> } = {
  'lockstep.steps': (text, undoHistory) => {
    const { scenario, steps } = JSON.parse(text);
    const world = getWorld(scenario.world)!;
    // The page opens the run from its link, which gives it the parameters that were added since, and no `panels`.
    const withDefaults = (stored: unknown) =>
      JSON.parse(JSON.stringify(stored), (_, value) =>
        value?.format === 1
          ? { ...value, panels: undefined, parameters: { ...getDefaultParameters(world), ...value.parameters } }
          : value,
      );
    const expected = JSON.parse(JSON.stringify(undoHistory ?? steps).replaceAll('"hasDesk":', '"isPlayground":'));
    expect(loadUndoHistory(world, withDefaults(scenario))).toEqual(withDefaults(expected));
  },
  'lockstep.projected': async (text) => {
    // The module reads the storage when it loads.
    vi.resetModules();
    const { tab, clock = CARD_CLOCK } = JSON.parse(text);
    history.replaceState(null, '', '#/learn/01-work-queues?stage=observe&s=exponential');
    const reloaded = await import('#page/features/presenter/projectorStore.ts');
    expect(reloaded.getTabId()).toBe(tab);
    expect(reloaded.getLessonClock()).toEqual(clock);
    // Later releases keep the step in the history entry themselves.
    if (clock === CARD_CLOCK) expect(history.state.step).toEqual({ id: clock.step });
  },
  'lockstep.played': expectPlayedRuns,
  'lockstep.said': expectSubmission,
  'lockstep.joined': (workshop) => expect(isStandaloneTab(workshop, '#/concepts')).toBe(false),
  'lockstep.phone': (text) => expectToRejoin('any-workshop', text),
  'lockstep.lead': expectToRejoinWithSecret,
  'lockstep.notes': expectToRejoinWithSecret,
  'lockstep.tabId': (text) => {
    claimTabId();
    expect(getTabId()).toBe(JSON.parse(text));
  },
  'lockstep.detached': () => {
    stubFetch();
    expect(createParticipantClient('any-workshop', 'key').store.getState().isFollowing).toBe(false);
  },
  'lockstep.nameDraft': (text) => {
    stubFetch();
    const client = createParticipantClient('any-workshop', 'key');
    client.submit({ name: 'Otter' });
    const page = render(
      <ParticipantClientContext value={client}>
        <WaitingScreen />
      </ParticipantClientContext>,
    );
    expect(page.getByRole('textbox')).toHaveValue(text);
  },
  'lockstep.planDraft': (text) => {
    const notes = { getState: () => ({ lessons: [] }) } as unknown as LiveNotes;
    expect(render(<WorkshopPicker notes={notes} onDone={() => {}} />).getByRole('textbox')).toHaveValue(text);
  },
  'lockstep.build.client.unsaved': (text) =>
    expect(openProgramDraft(findProgram('client')!).read()).toBe(JSON.parse(text).code),
  'lockstep.build.worker.faults': (text) => expectReloadedRun(text, 'worker', { do: 'restart', target: 'worker-1' }),
  'lockstep.build.raft.faults': (text) => expectReloadedRun(text, 'raft', { do: 'crash', target: 'server-2' }),
  'lockstep.build.worker.level.mine.ts': (text) => {
    const file = { program: 'worker', name: 'mine.ts', language: 'typescript', code: '', results: {} } as const;
    const store = createServedStore(worker, null, {
      ...file,
      revision: 1,
      version: 1,
      status: 'grading',
      gradedRuns: 0,
    });
    expect(store.getState().level.id).toBe(JSON.parse(text));
  },
  'lockstep.fileTab': (text) => expect(readFileTabOrigin()).toBe(JSON.parse(text)),
  'lockstep.fileTab.program': async (text) => {
    restoreLocalStorage('1.9.0');
    vi.resetModules();
    const { fileTabStore } = await import('#page/state/fileTab.ts');
    expect(fileTabStore.getState().file).toMatchObject({ program: JSON.parse(text), name: 'mine.ts' });
  },
  'lockstep.build.wall': () => {
    restoreLocalStorage('1.7.0');
    expect(openProjectorDraft(worker, worker.starter).read()).toMatch(/^\/\/ On the wall/);
  },
};

beforeAll(async () => {
  await Promise.all(catalogue.worlds.map(({ id }) => loadCatalogue(id)));
});

afterEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

const releases = readPins<Released>('surface');
const localEntries = listDistinctCases(releases, ({ stored }) => Object.entries(stored)).map(
  ([version, [key, text]]) => ({ version, key, text }),
);

function restoreLocalStorage(version: string): void {
  for (const [key, text] of Object.entries(new Map(releases).get(version)!.stored)) localStorage.setItem(key, text);
}

/** It is stored as a link and loads as a scenario, so it has its own test. */
const OWN_FAULTS_KEY = 'lockstep.build.worker.faults.free-play';

/** The page reads only its step, so it has its own test. */
const LESSON_PLACE_KEY = 'lockstep.place.own-my8ji6x8-bjsy21';

const plainEntries = localEntries.filter(
  (entry) => !isLiveEntry(entry) && !isRetiredAnswer(entry) && ![OWN_FAULTS_KEY, LESSON_PLACE_KEY].includes(entry.key),
);
test.each(plainEntries)('localStorage of $version: $key loads completely', ({ key, text }) => {
  localStorage.setItem(key, text);
  const [, name, id, part] = key.split('.');
  const expected = name === 'theme' ? text : JSON.parse(text);
  const loaded = LOCAL_READERS[name!]!(id!, part!);
  if (typeof expected === 'object') expect(loaded).toMatchObject(expected);
  else expect(loaded).toBe(expected);
});

const savedRunEntries = localEntries.filter(({ key }) => key === 'lockstep.drafts' || key.startsWith('lockstep.copy.'));
test.each(savedRunEntries)('localStorage of $version: every link in $key opens', ({ key, text }) => {
  localStorage.setItem(key, text);
  expect(readSavedRuns()).not.toEqual([]);
  for (const { link } of readSavedRuns()) expect(readLink(link, catalogue), link).toMatchObject({ ok: true });
});

test('the record of a live session of 1.4.0 still counts its bets, met goals and votes', () => {
  restoreLocalStorage('1.4.0');
  const { record } = listRecords()[0]!;
  // A room's bet is stored under the text of its question, so this one can be dated.
  expect(getRecordedRuns(record)[0]).toMatchObject({ ask: getQuestionKey(getLoadedPreset('herd')!), bets: [0, 1, 1] });
  expect(getRecordedPolls(record)).toMatchObject([
    { key: 'goal retries at-least-once', counts: [1] },
    { key: 'choice idempotency-key exactly-once', counts: [0, 2] },
  ]);
});

test('the record of a live session of 1.5.0 still counts its bets, met goals and votes', () => {
  restoreLocalStorage('1.5.0');
  const { record } = listRecords()[0]!;
  expect(getRecordedRuns(record)[0]).toMatchObject({
    ask: getQuestionKey(getLoadedPreset('dotnet-auto-commit')!),
    bets: [1, 1],
  });
  expect(getRecordedPolls(record)).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ key: 'goal tune-timeout tune-timeout', counts: [1] }),
      expect.objectContaining({ key: 'choice idempotency-key exactly-once', counts: [0, 2] }),
    ]),
  );
});

test('the record of a live session of 1.6.0 still counts its bets and solved dares', () => {
  restoreLocalStorage('1.6.0');
  const { record } = listRecords()[0]!;
  expect(getRecordedRuns(record)[0]).toMatchObject({
    ask: getQuestionKey(getLoadedPreset('two-grab-one')!),
    bets: [0, 0, 1],
  });
  expect(countSolvedDares(Object.values(record.submissions))).toEqual(new Map([['sandbox-counter/lose-a-like', 1]]));
});

test('the record of a live session of 1.7.0 still counts its passed levels', () => {
  restoreLocalStorage('1.7.0');
  const programs = collectPrograms(Object.values(listRecords()[0]!.record.submissions));
  expect(['failures', 'poison'].map((level) => countPassed(programs, 'worker', level))).toEqual([1, 0]);
});

test('the record of a live session of 1.13.0 still has the score of its shift', () => {
  restoreLocalStorage('1.13.0');
  const submissions = Object.values(listRecords()[0]!.record.submissions);
  expect(getShiftResults(readDeals('3_stream-1.1_stream-5.1_stream-2.1'), submissions).scores).toEqual([260]);
});

test('the outage that a learner of 1.7.0 caused in free play is still their own fault', () => {
  restoreLocalStorage('1.7.0');
  expect(readOwnFaults(worker, worker.freePlay)).toMatchObject({ seed: 1, script: [{ atMs: 649.948, do: 'outage' }] });
});

test('a user of 1.12.0 continues their own lesson at its third step', () => {
  restoreLocalStorage('1.12.0');
  expect(readLessonPlace('my8ji6x8-bjsy21')).toBe('3');
});

test.each(releases.filter(([, { rightAnswers }]) => rightAnswers))(
  'the right answers of %s keep their positions, because a bet is stored as an index',
  (_, { rightAnswers }) => {
    const getRightIndexes = (id: string) =>
      getLoadedPreset(id)?.answers?.flatMap(({ right }, index) => (right ? [index] : []));
    expect(Object.fromEntries(Object.keys(rightAnswers!).map((id) => [id, getRightIndexes(id)]))).toEqual(rightAnswers);
  },
);

const WORK_FOLDER = 'tests/released/work';

describe.each(readdirSync(WORK_FOLDER))('the work file %s', (fileName) => {
  const bytes = readFileSync(`${WORK_FOLDER}/${fileName}`);
  const text = bytes.toString();
  const { version, work } = JSON.parse(fileName.endsWith('.html') ? extractWorkFile(text)! : text);
  const { 'lockstep.drafts': drafts = [], 'lockstep.lessons': lessons = [], ...others } = work;

  async function openWork(): Promise<void> {
    expect(await importWork(new File([bytes], fileName))).toMatchObject({ ok: true, value: { conflicts: [] } });
  }

  test('opens whole in an empty browser, where its drafts become copies', async () => {
    await openWork();
    const stored = new Map(collectWork().map(({ key, value }) => [key, value]));
    // Since version 4, a rule's code has entries of its own.
    const joinRule = (key: string) => ({
      ...(stored.get(key) as object),
      code: stored.get(`${key}.code`),
      before: (stored.get(`${key}.versions`) as readonly { code: string }[] | undefined)?.[0]?.code,
    });
    // An empty list isn't stored.
    const read = (key: string) =>
      version < 4 && key.startsWith('lockstep.rule.') ? joinRule(key) : (stored.get(key) ?? []);
    expect(Object.fromEntries(Object.keys(others).map((key) => [key, read(key)]))).toMatchObject(others);
    const ownLessonKeys = Object.keys(others).filter((key) => /^lockstep\.lesson\..+\.code$/.test(key));
    expect(readLessons()).toHaveLength(lessons.length + ownLessonKeys.length);
    for (const lesson of lessons) expect(readLessons()).toContainEqual(expect.objectContaining(lesson));
    for (const { title, link } of drafts)
      expect(readSavedRuns()).toContainEqual(expect.objectContaining({ title, link }));
  });

  test('gives the page its code, progress and notes', async () => {
    await openWork();
    // The reader of `outsideWorkshops` would overwrite the storage.
    const skipped = [OWN_FAULTS_KEY, LESSON_PLACE_KEY, 'lockstep.outsideWorkshops'];
    for (const [key, value] of Object.entries(others)) {
      if (skipped.includes(key) || isRetiredAnswer({ key })) continue;
      const [, name, id, part] = key.split('.');
      expect({ [key]: LOCAL_READERS[name!]!(id!, part!) }).toMatchObject({ [key]: value });
    }
    // A take-home has only its own workshop's program.
    expect(readHeldCode()).toContain(work['lockstep.build.raft.code'] ?? work['lockstep.build.worker.code']);
  });
});

// Joining a live session changes module state permanently, so these run last.
test.each(localEntries.filter(isLiveEntry))('live session of $version: $key is restored', async ({ key, text }) => {
  localStorage.setItem(key, text);
  const [, name, id] = key.split('.');
  await LIVE_CHECKS[name!]!(text, id!);
});

const sessionEntries = listDistinctCases(releases, (release) => Object.entries(release.sessionStorage ?? {})).map(
  ([version, [key, text]]) => ({ version, key, text }),
);
test.each(sessionEntries)('sessionStorage of $version: $key is restored', async ({ version, key, text }) => {
  sessionStorage.setItem(key, text);
  await SESSION_CHECKS[key]!(text, new Map(releases).get(version)!.undoHistory);
});
