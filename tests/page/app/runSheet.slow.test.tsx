import { readFileSync } from 'node:fs';
import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import RunSheetPage from '#page/app/pages/run-sheet/RunSheetPage.tsx';
import { getLessonSteps } from '#page/features/lessons/lessonSteps.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { preset } from '../features/session/testSession.tsx';

async function openSheet(id: string) {
  const { main } = getLessonPath(await getLessonSteps(lessons.find((lesson) => lesson.id === id)!).load());
  render(<RunSheetPage id={id} query={new URLSearchParams()} />);
  await screen.findByText('Break.');
  const getRow = (step: string) => document.querySelector(`table a[href$="step=${step}"]`)!.closest('tr')!.textContent;
  return {
    main,
    getRow,
    minutes: [...document.querySelectorAll('tbody th')].map((cell) => cell.textContent.split('–').map(Number)),
  };
}

test('the run sheet gives the answer to each bet, goal and exercise', async () => {
  const { main, getRow } = await openSheet('04-consensus');
  const { question, answers } = preset(main.find(({ step }) => step.id === 'kill-the-leader')!.step.preset);
  expect(getRow('kill-the-leader')).toContain(question);
  expect(getRow('kill-the-leader')).toContain(answers!.find(({ right }) => right)!.text);
  expect(getRow('stale-read')).toMatch(/Make client 1 read an old value\.Solution.{20}/);
  expect(getRow('grant-vote')).toMatch(/Version [A-D] passes every check/);
});

test('the run sheet gives the answer to each choice and question', async () => {
  const { main, getRow } = await openSheet('01-work-queues');
  for (const text of ['Give each job ten attempts', 'Share the jobs among eight workers', 'This works in this run.'])
    expect(getRow('exponential')).toContain(text);
  const answered = main.filter(({ step }) => step.kind === 'ask' && step.answer);
  expect(answered).not.toHaveLength(0);
  for (const { step } of answered) expect(getRow(step.id)).toMatch(/Answer.{20}/);
});

test('the break is in the middle third, and the steps after it start later', async () => {
  const { minutes } = await openSheet('01-work-queues');
  expect(minutes.slice(1).map(([from]) => from)).toEqual(minutes.slice(0, -1).map(([, to]) => to));
  const breakMinute = Number.parseInt(screen.getByText('Break.').closest('tr')!.textContent, 10);
  expect(Math.abs(breakMinute / minutes.at(-1)![1]! - 1 / 2)).toBeLessThan(1 / 6);
});

test.each(lessons.map(({ id }) => id))('the run sheet of %s shows no raw markup', async (id) => {
  await openSheet(id);
  const prose = screen.getByRole('article').cloneNode(true) as HTMLElement;
  for (const code of prose.querySelectorAll('code, pre')) code.remove();
  expect(prose.textContent.match(/.{0,20}[*`].{0,20}/g)).toBeNull();
});

test('the run sheet says what to bring, and names a Node version that the package supports', async () => {
  await openSheet('02-sharing-work');
  screen.getByText(/a laptop for the exercise/);
  const [, version] = /Node ([\d.]+)/.exec(screen.getByText(/For C#.*\.NET SDK/).textContent)!;
  expect(JSON.parse(readFileSync('package.json', 'utf8')).engines.node).toContain(`>=${version}`);
});
