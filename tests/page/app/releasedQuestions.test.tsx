import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { getOptions } from '#engine/curriculum/choice.ts';
import { isPlayed } from '#engine/curriculum/step.ts';
import { getChoicePoll, getGoalPoll } from '#page/features/lessons/polls.ts';
import { getQuestionKey } from '#page/features/room/questionKey.ts';
import { getAnswerKey } from '#page/state/answerKeys.ts';
import { isUnanswered, readBet, saveBet } from '#page/state/bets.ts';
import { getLoadedPreset, loadCatalogue } from '#page/state/catalogues.ts';
import { readChoice } from '#page/state/choices.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { readPins } from '../../../scripts/pins/store.ts';
import { workshops } from '../../engine/curriculum/support/workshops.ts';
import { REWORDINGS } from '../../released/rewordings.ts';
import { findMissingNames } from '../../support/releasedNames.ts';

/*
 * Bets and choices are stored as indexes, so the question and the options behind a released storage key must keep their meaning. If a
 * test here fails, list the new words in `tests/released/rewordings.ts`, or give a new meaning a new revision in
 * `src/page/state/migrations/questionRevisions.ts`.
 */

type Question = {
  readonly question: string;
  readonly options: readonly string[];
  /** The indexes of the right options. */
  readonly right: readonly number[];
};

const steps = workshops.flatMap((workshop) => workshop.steps).filter(isPlayed);

const bets = catalogue.presets.flatMap(({ preset, question, answers = [] }): [string, Question][] => {
  if (question === undefined) return [];
  const options = answers.map(({ text }) => text);
  const right = answers.flatMap((answer, index) => (answer.right ? [index] : []));
  return [[getAnswerKey('bet', preset!), { question, options, right }]];
});

const choices = steps.flatMap(({ preset, choice }): [string, Question][] => {
  if (choice === undefined) return [];
  const options = getOptions(choice).map(({ say }) => say);
  return [[getAnswerKey('choice', preset), { question: choice.question, options, right: [choice.rightAt] }]];
});

const current = new Map([...bets, ...choices]);

function parseKey(key: string): { readonly kind: 'bet' | 'choice'; readonly preset: string } {
  const [, kind, preset] = key.split('.');
  return { kind: kind === 'bet' ? 'bet' : 'choice', preset: preset! };
}

function getCurrentKey(key: string): string {
  const { kind, preset } = parseKey(key);
  return getAnswerKey(kind, preset);
}

const isRetired = (key: string): boolean => getCurrentKey(key) !== key;

/** A released question in today's words. */
function reword(key: string, { question, options, right }: Question): Question {
  const rewordText = (text: string) => REWORDINGS[key]?.find(({ released }) => released === text)?.current ?? text;
  return { question: rewordText(question), options: options.map(rewordText), right };
}

const releases = readPins<{ readonly [storageKey: string]: Question }>('questions');
const released = releases.flatMap(([version, questions]) =>
  Object.entries(questions).map(([key, question]) => ({ version, key, question })),
);
const releasedKeys = [...new Set(released.map(({ key }) => key))];

beforeAll(() => Promise.all(catalogue.worlds.map(({ id }) => loadCatalogue(id))));
afterEach(() => localStorage.clear());

test('no two questions share a storage key', () => {
  expect([...current]).toEqual([...bets, ...choices]);
});

test.each(releases)('every storage key of %s that is still read asks the same', (_, questions) => {
  const keys = Object.keys(questions).filter((key) => !isRetired(key));
  const byKey = (getQuestion: (key: string) => Question | undefined) =>
    Object.fromEntries(keys.map((key) => [key, getQuestion(key)]));
  expect(byKey((key) => current.get(key))).toEqual(byKey((key) => reword(key, questions[key]!)));
});

test('every listed rewording changes a released text', () => {
  const unused = Object.entries(REWORDINGS).flatMap(([key, rewordings]) => {
    const texts = released
      .filter((entry) => entry.key === key)
      .flatMap(({ question }) => [question.question, ...question.options]);
    return rewordings.filter((text) => !texts.includes(text.released) || text.released === text.current);
  });
  expect(unused).toEqual([]);
});

test('an answer under a released key is read, unless the key is retired', () => {
  const isRead = (key: string): boolean => {
    const { kind, preset } = parseKey(key);
    localStorage.clear();
    localStorage.setItem(key, kind === 'bet' ? '1' : '[1]');
    return (kind === 'bet' ? readBet(getLoadedPreset(preset)!) : readChoice(preset)[0]) === 1;
  };
  expect(releasedKeys.filter((key) => !isRead(key))).toEqual(releasedKeys.filter(isRetired));
});

test.each(['herd', 'defaults-consul', 'defaults-etcd', 'defaults-zookeeper'])(
  'a bet on %s that can’t be dated stays in storage, and the user is asked again',
  (preset) => {
    const scenario = getLoadedPreset(preset)!;
    localStorage.setItem(`lockstep.bet.${preset}`, '0');
    expect(isUnanswered(scenario, undefined)).toBe(true);
    saveBet(scenario, 1);
    expect(readBet(scenario)).toBe(1);
    const bets = Object.entries(localStorage).filter(([key]) => key.startsWith('lockstep.bet.'));
    expect(Object.fromEntries(bets)).toEqual({ [`lockstep.bet.${preset}`]: '0', [`lockstep.bet.${preset}.2`]: '1' });
  },
);

describe('in a live session', () => {
  // A room stores a bet under the text of its question. No later release reads what a room of 1.0.0 stored.
  test('a bet with a new meaning has a new question, not only new options', () => {
    const withSameQuestion = released
      .filter(({ version, key }) => version !== '1.0.0' && parseKey(key).kind === 'bet' && isRetired(key))
      .filter(({ key, question }) => current.get(getCurrentKey(key))?.question === question.question);
    expect(withSameQuestion.map(({ key }) => current.get(getCurrentKey(key)))).toEqual(
      withSameQuestion.map(({ key, question }) => reword(key, question)),
    );
  });

  // Up to 1.5.0, a rewording changed a room's key. Since then, the first words of a question stay its key.
  test('a reworded question keeps its key, through FORMER_QUESTIONS', () => {
    const stable = released.slice(released.findIndex(({ version }) => version === '1.5.0'));
    for (const [key] of bets) {
      const first = stable.find((entry) => entry.key === key);
      if (first === undefined) continue;
      const { preset } = parseKey(key);
      expect.soft(getQuestionKey(getLoadedPreset(preset)!)).toBe(`${preset} ${first.question.question}`);
    }
  });

  const pollKeys = steps.flatMap((step) => [
    ...(step.kind === 'run' && step.goal ? [getGoalPoll(step, step.goal).key] : []),
    ...(step.choice ? [getChoicePoll(step, step.choice).key] : []),
  ]);

  function isRetiredChoice(pollKey: string): boolean {
    const [kind, , questionId] = pollKey.split(' ');
    return kind === 'choice' && isRetired(`lockstep.choice.${questionId}`);
  }

  test.each(readPins<{ readonly polls?: readonly string[] }>('surface').filter(([, { polls }]) => polls))(
    'the goals and choices of %s keep their keys, unless a choice has a new meaning',
    (_, { polls = [] }) => {
      expect(findMissingNames(pollKeys, polls)).toEqual(polls.filter(isRetiredChoice));
    },
  );
});
