import { describe, expect, test } from 'vitest';
import { glossary } from '#engine/curriculum/glossary.ts';
import { RECIPES } from '#engine/recipes/index.ts';
import { failurePages } from '#page/app/failurePages.prepared.ts';
import { TRANSIENT_REASON } from '#worlds/common/model/workItem.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { worlds } from '#worlds/registry/worlds.ts';
import { STORE_NO_ANSWER_REASON } from '#worlds/work-queue/model/protocol/worker.ts';
import { collectLabels, collectProse, type SourceText } from '../support/prose.ts';

/** Phrases that sound translated, each with advice on what to write instead. */
const AWKWARD_PHRASES: readonly (readonly [instead: string, phrase: RegExp])[] = [
  [
    'name who acts',
    /(?:^|[.!?:;] )(?:Who|Whoever|Whose|Whom) (?:(?!\b(?:is|are|does|did|would|will|can|has)\b)[^.!?:]){2,}[.!]/,
  ],
  ['you, not one', /\bone (?:must|may|has to|should|presses|wants|sees|needs|reads|does not|cannot)\b/i],
  ['because', /, for (?:it|its|he|she|they|their|the|a|an|no|each|every|nobody|who|that|there|this)\b/],
  ['what happens to', /\bwhat becomes of\b/i],
  ['so', /\b(?:Thus|Hence)\b/],
];

/** Symptoms and error texts are in the words of the people who search for them, and of other products. */
const searchTexts = new Set(
  failurePages.flatMap(({ symptoms, errorTexts }) => [
    ...symptoms,
    ...errorTexts.flatMap(({ text, source }) => [text, source]),
  ]),
);

const toLetters = (text: string) => text.replace(/[^a-z]/gi, '');
const recipeCode = new Set(Object.values(RECIPES).flatMap(({ blocks }) => blocks.map(({ code }) => toLetters(code))));

// Comments are for developers, and use the industry's terms. The two reasons are values in released traces.
const texts = collectProse('src').filter(
  ({ where, text, isComment }) =>
    !isComment &&
    !searchTexts.has(text) &&
    !recipeCode.has(toLetters(text)) &&
    text !== TRANSIENT_REASON &&
    text !== STORE_NO_ANSWER_REASON &&
    !where.startsWith('src/page/state/migrations/formerQuestions.ts') &&
    !where.startsWith('src/engine/curriculum/glossary.ts'),
);
const findMatches = (phrase: RegExp, candidates: readonly SourceText[]) =>
  candidates.flatMap(({ where, text }) => {
    const match = phrase.exec(text);
    return match === null ? [] : [`${where}: ${match[0]}`];
  });

/** The failures' pages speak of real products in their words, such as SQL Server's "sleeping" or Vault's dead servers. */
const isAboutRealSystems = ({ where }: SourceText) => /failures\/(?:texts\/|unsimulated\/|procedures\.ts)/.test(where);
/** Around a learner's code, this names a place in the code. */
const withoutCodeTerms = (source: SourceText): SourceText =>
  /\/(?:programs?|cli\/build|pages\/lab)\//.test(source.where)
    ? { ...source, text: source.text.replace(/\bin line\b/gi, '…') }
    : source;
/** READMEs in `src` use the code's terms, such as `Harm` and `counterfactual`. */
const isForDevelopers = ({ where }: SourceText) => where.includes('README.md');
/** With Kubernetes' terms or an author's names there are no photos, so the album needs another name. */
const isNeutralTerm = ({ where, text }: SourceText) =>
  /^src\/(?:worlds\/load-balancing\/world|engine\/simulation\/scenarios\/nouns)\.ts/.test(where) &&
  text === 'result store';
const simulationTexts = texts
  .filter((text) => !isAboutRealSystems(text) && !isForDevelopers(text) && !isNeutralTerm(text))
  .map(withoutCodeTerms);

test.each(glossary.filter(({ not }) => not))('user-facing text uses no synonym of "$term"', ({ not }) => {
  expect(findMatches(new RegExp(`\\b(?:${not!.join('|')})\\b`, 'i'), simulationTexts)).toEqual([]);
});

test.each(AWKWARD_PHRASES)('user-facing text is in plain English: %s', (_, phrase) => {
  expect(findMatches(phrase, texts)).toEqual([]);
});

type NameRule = {
  readonly say: string;
  readonly not: RegExp;
  /** Files in which the phrase may stand. An exception fails once it is obsolete. */
  readonly except?: readonly string[];
};

/** The code's name for the projected page. A wall clock is something else. */
const WALL = /\bwalls?\b(?![- ]clock)/i;

const NAME_RULES: readonly NameRule[] = [
  { say: 'Raft', not: /Replicated queue \(Raft\)/i },
  {
    say: 'playground',
    not: /\bsandbox(?:es)?\b(?![=-])/i,
    except: ['src/page/app/pages/CSharpPrograms.tsx', 'src/page/features/share/EmbedOption.tsx'],
  },
  // `preset` and `world` are fields of scenario files, and `worlds` is a command. Error messages name them.
  { say: 'scenario', not: /\b(?:a|the|this|each|another) preset\b/i },
  { say: 'the name of the simulation', not: /\b(?:in|for|of|the) (?:the|this) world\b(?! outside)|\bthe world “/i },
  { say: 'workshop, or step', not: /\bBack to the lesson\b/i },
  {
    say: 'Kill',
    not: /\b[Yy]ou crashed\b(?! the process)|(?:^|[.!?] |\*)Crash (?!the process)(?:a|an|the|it|one|any|\w+ \d)\b|\*Crash\*/,
  },
  {
    say: 'Freeze',
    not: /\b[Yy]ou paused\b|(?:^|[.!?] |\*)Pause (?:a|an|the|one|any) (?:worker|server|leader|consumer|coordinator|app)\b/,
  },
  { say: 'Failure rate; Message loss', not: /\*Fails\*|\bMessages lost\b/ },
  { say: 'Network partition', not: /\*Partition\*|^Cut (?:it )?off\b(?! from the majority)/ },
  { say: 'Troubleshoot; failure', not: /\bChallenges\b/ },
  { say: 'Import a log', not: /Drop a log here|Your own queue/ },
  { say: 'Home', not: /\bstart page\b/i },
  { say: 'the screen', not: WALL },
];

describe('each thing has one name', () => {
  test.each(NAME_RULES)('say: $say', ({ not, except = [] }) => {
    const matches = findMatches(not, simulationTexts);
    const isIn = (file: string, match: string) => match.startsWith(`${file}:`);
    expect(matches.filter((match) => !except.some((file) => isIn(file, match)))).toEqual([]);
    expect(except.filter((file) => !matches.some((match) => isIn(file, match)))).toEqual([]);
  });

  test('the docs for users say: the screen', () => {
    const userDocs = collectProse('docs').filter(({ where }) => !where.startsWith('docs/architecture.md'));
    expect(findMatches(WALL, userDocs)).toEqual([]);
  });

  test('no control has a former name', () => {
    const labels = collectLabels('src');
    const formerNames = /^(?:Crash|Fails|Messages lost|Cut off|Sandbox|Preset|World|Work queue)$/;
    expect(findMatches(formerNames, labels)).toEqual([]);
    // A card's table of a stream's partitions is no control.
    const fullLabels = labels.filter(
      ({ key, where }) => key !== 'shortLabel' && !where.includes('streams/explanations/processNotes'),
    );
    expect(findMatches(/^Partition$/, fullLabels)).toEqual([]);
    // Only the transport pauses, and it is not a part of any world.
    const faultLabels = labels.filter(({ where }) => /^src\/(?:worlds|engine\/simulation)\//.test(where));
    expect(findMatches(/^(?:Pause|Resume)\b/, faultLabels)).toEqual([]);
  });

  test('a world has the same name everywhere', () => {
    const names = ['Work queues', 'Load balancing', 'Leader election', 'Raft', 'Streams', 'Shared state', 'Web app'];
    expect(worlds.map(({ title }) => title).toSorted()).toEqual(names.toSorted());
    for (const { id, title } of worlds) expect(getForWorld(PLAYGROUNDS, id).name).toBe(title);
  });

  test.each([
    ['failureProbability', 'Failure rate'],
    ['messageLossProbability', 'Message loss'],
  ])('the setting %s and its sliders are called “%s”', (name, label) => {
    const settings = worlds.flatMap(({ parameters }) => parameters.filter((parameter) => parameter.name === name));
    const sliders = worlds.flatMap(({ actions }) =>
      actions.filter((action) => action.kind === 'parameter' && action.parameter === name),
    );
    expect(new Set([...settings, ...sliders].map((control) => control.label))).toEqual(new Set([label]));
  });
});
