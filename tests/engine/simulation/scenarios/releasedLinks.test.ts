import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CustomLesson, readLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { type LinkView, readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario, Side } from '#engine/simulation/scenarios/types.ts';
import { extractLinkFromPng } from '#page/features/share/pictureLink.ts';
import { parseRoute } from '#page/state/route.ts';
import { gradeVersion } from '#runs/grader/gradeVersion.ts';
import { importLog as importWholeLog } from '#tools/log-parser/importLog.ts';
import { createScenarioFromLog, inferSettings, readLog } from '#tools/log-parser/index.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { readReleases } from '../../../support/releasedNames.ts';

/*
 * Backward compatibility of shared links. Each file holds one release's new links, one per line, with the fields that
 * determine each run; texts may change. Never edit a released file: fix the code. Before a release,
 * `FREEZE_LINKS=<release> npx vitest run tests/engine/simulation/scenarios/releasedLinks.test.ts`
 * writes its file. `links/lessons` holds links to custom lessons, and `links/pictures` saved images with an embedded
 * link.
 */

const FOLDER = join(import.meta.dirname, 'links');

/** The presets that a correction gave new timing after a release. Their links must open with a notice. */
const RETIMED: { readonly [file: string]: readonly string[] } = {
  '1.2.0.jsonl': ['whole-batch'],
  '1.3.0.jsonl': ['delete-after'],
};

function withoutTiming({ world, seed, parameters }: Partial<Scenario>): object {
  const { visibilityTimeoutMs: _, ...others } = parameters ?? {};
  return { world, seed, parameters: others };
}

/**
 * Some presets listed their processes one by one, and now say "all" or "the others". This spells out the presets'
 * entries for the released number of processes, so that the released scripts can still be compared exactly.
 */
function spellOutGroups({ preset, parameters, script }: Scenario): Scenario['script'] {
  const list = (kind: string, first: number, last: unknown) =>
    Array.from({ length: Number(last) - first + 1 }, (_, index) => `${kind}-${first + index}`);
  return script.flatMap((entry) => {
    if (entry.do === 'stopAll' && entry.forMs !== undefined)
      return list('consumer', 1, parameters.consumers).map((target) => ({ ...entry, do: 'terminate', target }));
    if (entry.to === 'other-coordinators')
      return list('coordinator', 2, parameters.coordinators).map((to) => ({ ...entry, to }));
    if (preset !== 'bully' || entry.do !== 'partition') return entry;
    const high = list('coordinator', 4, parameters.coordinators);
    const sides = (entry.sides as string[][]).map((side) => (side.join() === 'other-coordinators' ? high : side));
    return { ...entry, sides };
  });
}

type Released = {
  readonly link: string;
  readonly view: LinkView;
  readonly opens: object;
  /** Text by the link's author. Unlike the library's text, it must never change. */
  readonly authored?: object;
};

/** The fields that determine a run. Parameters added later take their defaults, and are not compared. */
function getRunFields(scenario: Scenario): object {
  const { world, seed, untilMs, parameters, start, rule, compare } = scenario;
  const script = spellOutGroups(scenario);
  const ofSide = ({ seed, parameters, script }: Side) => ({ seed, parameters, script });
  const sides = compare && { first: ofSide(compare.first), second: ofSide(compare.second) };
  return { world, seed, untilMs, parameters, script, start, rule, compare: sides };
}

const createScenario = (input: object): Scenario => {
  const checked = checkScenario({ format: 1, ...input }, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
};

/** The scenario that the page builds from an imported log. */
function importLog(file: string, keepNames: boolean, folder = 'cases/own'): Scenario {
  const reading = readLog(readFileSync(join(import.meta.dirname, '../../..', folder, file)));
  if (!reading.ok) throw new Error(reading.problem.sentence);
  return createScenario(
    createScenarioFromLog(reading.log, inferSettings(reading.log), {
      title: file,
      keepNames,
      hasDeadLetters: keepNames,
    }),
  );
}

/** The same, with the mark that a part of the log was left out. */
function importIncompleteLog(file: string): Scenario {
  const imported = importWholeLog(readFileSync(join(FOLDER, file)));
  if (!imported.ok) throw new Error(imported.problem.sentence);
  const { played } = imported;
  const options = { title: file, keepNames: false, hasDeadLetters: false };
  return createScenario(createScenarioFromLog(played, inferSettings(played), options));
}

const AUTHORED = {
  title: 'Wer räumt auf?',
  by: 'Zoë',
  lang: 'de',
  question: 'Was geschieht mit dem Auftrag?',
  answers: [{ text: 'Er geht verloren' }, { text: 'Er kommt zurück', right: true, because: 'Die Frist läuft ab.' }],
  stops: [
    { when: { atMs: 3_000 }, why: 'Dieser Worker hält den Auftrag.', at: ['worker-1', 'broker'] },
    { when: { atMs: 9_000 }, why: 'Jetzt ist er wieder sichtbar.', stale: true },
  ],
};

const STORY = {
  title: 'INC-412: payments ran twice',
  by: 'Dana',
  story: { endMs: 20_000 },
  names: { job: { one: 'payment', many: 'payments' }, 'photo-store': { one: 'payments database' } },
  question: 'Do they all succeed?',
  answers: [{ text: 'They do' }, { text: 'Some fail', right: true, stale: true }],
  stops: [
    { when: { atMs: 5_000 }, why: 'All was quiet. '.repeat(25).trim(), at: ['worker-2'] },
    { when: { atMs: 7_000 }, why: 'Worker 1 crashes.', drafted: true },
    { when: { atMs: 18_000 }, why: 'Still failing.', stale: true },
  ],
};

const EXPLAINED_STORY = {
  title: 'INC-518: payments ran twice',
  by: 'Noor',
  story: {
    endMs: 20_000,
    outcomeId: 'duplicates',
    why: { text: 'Our store was <b>slow</b>.\nNobody knew {why}.' },
    help: { text: 'Renew the timeout.', stale: true },
  },
};

const TABULATED_STORY = {
  title: 'INC-731: the shop went down',
  by: 'Ines',
  story: {
    endMs: 30_000,
    rows: [{ servers: 6 }, { bulkhead: 2, dropsExpired: true }],
    removedRows: ['fix:async-waiting'],
  },
};

/** By playground: a process to kill, and what one of its controls does. */
const PLAYGROUND_ACTIONS = {
  'sandbox-queue': ['worker-1', { do: 'set', parameter: 'failureProbability', value: 0.05 }],
  'sandbox-balancer': ['worker-2', { do: 'set', parameter: 'dispatchPolicy', value: 'leastBusy' }],
  'sandbox-leader': ['coordinator-1', { do: 'set', parameter: 'leaderStopsAtDeadline', value: true }],
  'sandbox-raft': ['server-2', { do: 'partition', sides: [['server-5', 'client-1'], ['rest']] }],
  'sandbox-stream': ['consumer-1', { do: 'set', parameter: 'poisonItems', value: [19] }],
  'sandbox-database': ['app-1', { do: 'set', parameter: 'apps', value: 3 }],
  'sandbox-retries': ['worker-1', { do: 'set', parameter: 'retryStrategy', value: 'exponential' }],
  'sandbox-uneven': ['worker-2', { do: 'set', parameter: 'dispatchPolicy', value: 'leastBusy' }],
  'sandbox-overload': ['worker-2', { do: 'set', parameter: 'openJobsLimit', value: 2 }],
  'sandbox-reads': ['server-2', { do: 'cut', from: 'server-1', to: 'server-3', bothWays: true }],
  'sandbox-exactly-once': ['server-2', { do: 'set', parameter: 'delivery', value: 'exactlyOnce' }],
  'sandbox-counter': ['app-1', { do: 'set', parameter: 'counting', value: 'atomic' }],
  'sandbox-outbox': ['database', { do: 'set', parameter: 'publishing', value: 'outbox' }],
  'sandbox-slow-store': ['worker-1', { do: 'set', parameter: 'idempotent', value: true }],
  'sandbox-web-app': ['server-2', { do: 'restartCache', forMs: 8_000 }],
} as const;

/** Each playground after two actions, which fit a readable link, and after so many that the link is packed. */
function createPlayedPlaygrounds(): readonly Scenario[] {
  return Object.entries(PLAYGROUND_ACTIONS).flatMap(([preset, [target, control]]) => {
    const commands = [
      { do: 'crash', target },
      control,
      { do: 'restart', target },
      { do: 'pause', target },
      { do: 'resume', target },
    ];
    const script = commands.map((command, index) => ({ atMs: 1_000.5 + index * 200, ...command }));
    return [
      createScenario({ preset, script: script.slice(0, 2), untilMs: 120_000 }),
      createScenario({ preset, script }),
    ];
  });
}

/** One link of each kind that this release can write. */
function createCurrentLinks(): readonly string[] {
  const withActions = (preset: string, count: number): Scenario => {
    const actions = [
      { atMs: 1_000.5, do: 'pause', target: 'any-worker', forMs: 2_000 },
      { atMs: 15_000, do: 'crash', target: 'busy-worker' },
      { atMs: 16_000, do: 'set', parameter: 'retryStrategy', value: 'exponential' },
      { atMs: 17_000, do: 'partition', sides: [['worker-1', 'broker'], ['rest']], id: 'split' },
      { atMs: 18_000, do: 'heal', id: 'split' },
    ];
    const script = [...createScenario({ preset }).script, ...actions.slice(0, count)].sort((a, b) => a.atMs - b.atMs);
    return createScenario({ preset, script, seed: 4_294_967_295 });
  };
  const { preset: _, ...custom } = withActions('dead-letters', 5);
  const withBreaker = createScenario({
    preset: 'sandbox-uneven',
    parameters: { dispatchPolicy: 'leastBusy', tieBreak: 'leastRecentlyUsed' },
    script: [
      { atMs: 8_000, do: 'set', parameter: 'breakerFailures', value: 2 },
      { atMs: 8_000, do: 'set', parameter: 'breakerTimeoutMs', value: 3_000 },
      { atMs: 9_000, do: 'crash', target: 'worker-2', processOnly: true },
    ],
  });
  const withMessageFaults = createScenario({
    preset: 'sandbox-raft',
    script: [
      { atMs: 800, do: 'delay', message: 250, byMs: 100 },
      { atMs: 850, do: 'drop', message: 250 },
    ],
  });
  const links: (readonly [Scenario, LinkView])[] = [
    ...catalogue.presets.map((preset) => [preset, {}] as const),
    [withActions('naive', 3), { viewMs: 12_345.678, selection: { kind: 'item', id: 4 }, panel: 'log' }],
    [withActions('herd', 5), { selection: { kind: 'address', id: 'worker-2' }, theme: 'projector' }],
    [createScenario({ preset: 'poison', untilMs: 60_000, parameters: { poisonItems: [3, 5], idempotent: true } }), {}],
    [createScenario({ format: 1, world: custom.world, ...getRunFields(custom), title: 'Our own: “größer”' }), {}],
    [createScenario({ preset: 'worker-dies', ...AUTHORED }), {}],
    [
      createScenario({ preset: 'kill-the-leader', script: [{ atMs: 900, do: 'crash', target: 'leader' }] }),
      { ui: 'stage' },
    ],
    [createScenario({ preset: 'deploy-mid-job', seed: 9 }), { stageView: 'states' }],
    [
      createScenario({
        preset: 'naive',
        script: [
          { atMs: 900, do: 'terminate', target: 'worker-1' },
          { atMs: 2_000, do: 'deploy' },
        ],
      }),
      { stageView: 'messages' },
    ],
    ...createPlayedPlaygrounds().map((scenario) => [scenario, { viewMs: 2_500 }] as const),
    [
      createScenario({
        preset: 'sandbox-counter',
        parameters: { replicaLagMs: 500 },
        script: [{ atMs: 5_000, do: 'failover' }],
      }),
      {},
    ],
    [withActions('naive', 2), { panel: 'desk' }],
    [createScenario({ preset: 'sandbox-counter' }), { dare: 'two-fixes' }],
    [createScenario({ preset: 'sandbox-uneven', seed: 9 }), {}],
    [withBreaker, { viewMs: 30_000, tried: { atMs: 8_000, keptUntilMs: 20_000 }, dare: 'one-slow-worker' }],
    [withBreaker, { tried: { atMs: 8_000, keptUntilMs: 8_000 } }],
    [createScenario({ preset: 'sandbox-raft', seed: 11 }), {}],
    [createScenario({ preset: 'sandbox-exactly-once', script: [{ atMs: 900, do: 'submit', at: 'server-2' }] }), {}],
    [createScenario({ preset: 'claim-too-short' }), { selectedSide: 'second', showsBoth: true }],
    [createScenario({ preset: 'one-queue-or-four' }), { showsBoth: false }],
    [importLog('csharp-naive.jsonl', false), {}],
    [importLog('bullmq-outage.csv', false), { viewMs: 5_000 }],
    [importLog('rabbitmq-opentelemetry.jsonl', true), {}],
    [importLog('ran-twice.csv', false, 'tools/log-parser/diagnoses'), {}],
    [importLog('one-class-fails.log', true, 'tools/log-parser/diagnoses'), {}],
    [importLog('pushed-back.log', false, 'tools/log-parser/diagnoses'), {}],
    [importLog('error-burst.log', false, 'tools/log-parser/diagnoses'), {}],
    [importLog('same-bug-every-retry.log', true, 'tools/log-parser/diagnoses'), {}],
    [withMessageFaults, { viewMs: 2_000, card: { kind: 'process', address: 'server-2' } }],
    [createScenario({ preset: 'exponential', seed: 13 }), {}],
    [createScenario({ preset: 'exponential' }), { viewMs: 9_000, card: { kind: 'job', id: 13 } }],
    [createScenario({ preset: 'sandbox-raft' }), { viewMs: 2_000, card: { kind: 'logEntry', index: 7, term: 1 } }],
    [withActions('herd', 5), { viewMs: 4_050, card: { kind: 'step' }, event: 40 }],
    [withMessageFaults, { viewMs: 900, card: { kind: 'message', id: 250 } }],
    [createScenario({ preset: 'exponential', seed: 15 }), {}],
    [withActions('naive', 5), { viewMs: 4_000, why: 'job;2@5000' }],
    [
      createScenario({
        preset: 'sandbox-raft',
        script: [{ atMs: 900, do: 'write', client: 'client-1', key: 'x', value: 1, at: 'server-2' }],
      }),
      { viewMs: 2_000, card: { kind: 'election', id: 20 } },
    ],
    [createScenario({ preset: 'sandbox-slow-store', ...STORY }), { viewMs: 20_000 }],
    [
      createScenario({ preset: 'sandbox-raft', script: [{ atMs: 900, do: 'crash', target: 'leader' }] }),
      { viewMs: 100, card: { kind: 'election', id: 20, shownEvent: 40 }, ranMs: 2_000 },
    ],
    [importLog('discarded-jobs.csv', false, 'engine/simulation/scenarios/links'), {}],
    [createScenario({ preset: 'sandbox-slow-store', ...EXPLAINED_STORY }), { viewMs: 20_000 }],
    [createScenario({ preset: 'sandbox-uneven', script: [{ atMs: 9_000, do: 'crash', target: 'worker-2' }] }), {}],
    [createScenario({ preset: 'aws-2015', seed: 13 }), {}],
    [importIncompleteLog('unreadable-row.csv'), {}],
    [
      createScenario({
        preset: 'sandbox-web-app',
        script: [{ atMs: 9_000, do: 'slow', target: 'payments', factor: 100 }],
        ...TABULATED_STORY,
      }),
      { viewMs: 30_000 },
    ],
    [
      withBreaker,
      {
        tried: {
          atMs: 8_000,
          keptUntilMs: 8_000,
          replaced: [{ atMs: 12_000, do: 'set', parameter: 'breakerFailures', value: 5 }],
        },
      },
    ],
    ...exercises.map((exercise) => {
      const [tried] = gradeVersion({ exercise: exercise.id, version: exercise.solution.id });
      return [tried!.scenario, {}] as const;
    }),
  ];
  return links.map(([scenario, view]) => writeLink(scenario, view, catalogue));
}

const listFiles = () => readdirSync(FOLDER).filter((file) => file.endsWith('.jsonl'));

const readLinks = (file: string): readonly Released[] =>
  readFileSync(join(FOLDER, file), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

/** Leaves out the readable links that another release has frozen exactly, apart from their engine version. */
function omitFrozenLinks(links: readonly string[], ownFile: string): readonly string[] {
  const withoutEngine = (link: string) => link.replace(/&e=\d+$/, '');
  const listExactLinks = (file: string) =>
    readLinks(file).filter(({ link }) => !RETIMED[file]?.includes(parseRoute(link).query.get('s') ?? ''));
  const otherFiles = listFiles().filter((file) => file !== ownFile);
  const frozen = new Set(otherFiles.flatMap(listExactLinks).map(({ link }) => withoutEngine(link)));
  return links.filter((link) => !frozen.has(withoutEngine(link)));
}

const release = process.env.FREEZE_LINKS;
if (release !== undefined) {
  const lines = omitFrozenLinks(createCurrentLinks(), `${release}.jsonl`).map((link) => {
    const opened = readLink(link, catalogue);
    if (!opened.ok) throw new Error(opened.problem.sentence);
    const { view, scenario } = opened.value;
    const authored = [AUTHORED, STORY, EXPLAINED_STORY, TABULATED_STORY].find(({ by }) => by === scenario.by);
    return JSON.stringify({ link, view, opens: getRunFields(scenario), authored });
  });
  writeFileSync(join(FOLDER, `${release}.jsonl`), `${lines.join('\n')}\n`);
}

describe.each(listFiles())('%s', (file) => {
  const links = readLinks(file);

  test('covers preset links, links with actions, and blob links', () => {
    for (const part of [/\?s=[\w-]+&r=\d+&e=\d+$/, /&do=/, /[?&]d=1\./])
      expect(links.some(({ link }) => part.test(link))).toBe(true);
  });

  test.each(links.map((one) => [one.link.slice(0, 70), one] as const))('%s opens the same run', (_, one) => {
    const opened = readLink(one.link, catalogue);
    if (!opened.ok) throw new Error(opened.problem.sentence);
    expect(opened.value.view).toEqual(one.view);
    const { scenario, notice } = opened.value;
    const isRetimed = RETIMED[file]?.includes(scenario.preset ?? '');
    if (isRetimed) expect(notice).toContain('This version corrected something');
    expect(JSON.parse(JSON.stringify(getRunFields(scenario)))).toMatchObject(
      isRetimed ? withoutTiming(one.opens) : one.opens,
    );
    if (one.authored) expect(opened.value.scenario).toMatchObject(one.authored);
  });
});

type ReleasedLesson = { readonly link: string; readonly lesson: CustomLesson; readonly runs: readonly object[] };

describe.each(readReleases<readonly ReleasedLesson[]>('engine/simulation/scenarios/links/lessons'))(
  'lessons of %s',
  (_, lessons) => {
    test.each(lessons)('$lesson.title opens with the same cards and runs', ({ link, lesson, runs }) => {
      const { page, query } = parseRoute(link);
      expect(page).toBe('own-lesson');
      expect(readLesson(query)).toEqual({ ok: true, value: lesson });
      const opened = lesson.cards.flatMap((card) =>
        typeof card === 'object' && card.run ? [createScenario(card.run)] : [],
      );
      expect(JSON.parse(JSON.stringify(opened.map(getRunFields)))).toMatchObject(runs);
    });
  },
);

describe.each(readReleases<Released>('engine/simulation/scenarios/links/pictures'))(
  'the picture of %s',
  (file, { link, view, opens }) => {
    test('opens the same run at the same moment', () => {
      const embedded = extractLinkFromPng(readFileSync(join(FOLDER, 'pictures', file.replace(/json$/, 'png'))));
      expect(embedded).toBe(link);
      const opened = readLink(embedded, catalogue);
      if (!opened.ok) throw new Error(opened.problem.sentence);
      expect(opened.value.view).toMatchObject(view);
      expect({ ...opened.value.scenario, script: spellOutGroups(opened.value.scenario) }).toMatchObject(opens);
    });
  },
);
