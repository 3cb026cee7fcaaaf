import { stemmer } from 'stemmer';
import { expect, it } from 'vitest';
import { getOptions } from '#engine/curriculum/choice.ts';
import { isPlayed, type Step } from '#engine/curriculum/step.ts';
import { getPreset } from './support/library.ts';
import { workshops } from './support/workshops.ts';

type Question = { readonly text: string; readonly options: readonly { text: string; isRight: boolean }[] };

function findQuestion(step: Step): Question | undefined {
  if (!isPlayed(step) || step.skipsBet || (step.kind === 'run' && step.goal)) return undefined;
  if (step.choice) {
    const options = getOptions(step.choice).map(({ say, wrong }) => ({ text: say, isRight: wrong === undefined }));
    return { text: step.choice.question, options };
  }
  const { question, answers = [] } = getPreset(step.preset);
  const options = answers.map(({ text, right }) => ({ text, isRight: right === true }));
  return question === undefined ? undefined : { text: question, options };
}

const FILLERS = new Set('with that then they them this each only from what both when their after until'.split(' '));

const listStems = (text: string): readonly string[] =>
  (text.toLowerCase().match(/[a-z]{4,}/g) ?? []).filter((word) => !FILLERS.has(word)).map(stemmer);

it.each(workshops)('no right answer in $lesson.id is the only one that echoes its question', ({ placed }) => {
  for (const { step } of placed) {
    const question = findQuestion(step);
    if (question === undefined) continue;
    const asked = listStems(question.text);
    const echoes = question.options.filter(({ text }) => listStems(text).some((stem) => asked.includes(stem)));
    const isGivenAway = echoes.length === 1 && echoes[0]!.isRight;
    expect.soft(isGivenAway, step.id).toBe(false);
  }
});

const LINK_LABEL = /open “[^”]+”/g;

it.each(workshops)('the notes of $lesson.id never end a paragraph on an unanswered question', ({ placed }) => {
  for (const { step } of placed)
    for (const paragraph of step.notes?.replace(LINK_LABEL, '').split('\n\n') ?? [])
      expect.soft(paragraph, step.id).not.toMatch(/\?[*”]*\.?$/);
});
