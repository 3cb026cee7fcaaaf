import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { createStore } from 'zustand';
import { FileHint } from '#page/features/programs/Hint.tsx';
import { programModules } from '#page/features/programs/programModules.ts';
import type { ProgramStore } from '#page/features/programs/programStore.ts';
import { RuleWarnings } from '#page/features/programs/RuleWarnings.tsx';
import { Task } from '#page/features/programs/Task.tsx';

const level = { id: 'first', brief: 'Its brief.', goal: 'Its goal.', idea: '', hint: 'Its hint.', teaches: ['taught'] };
const program = { ...(await programModules.get('worker')!.load()), levels: [level] };

const createStoreWith = (state: object) =>
  Object.assign(
    createStore(() => ({ level, stagedLevel: level, code: '', ...state })),
    { program },
  ) as unknown as ProgramStore;

const DIAGNOSIS = 'What happened.';
const CAUSE = 'The cause.';

function createRun(code = 'other code', cause?: string) {
  const harm = { atMicros: 0, sentence: DIAGNOSIS, cause: cause && { id: cause, sentence: CAUSE } };
  return { scenario: { code }, calls: [], harms: [harm] };
}

const run = createRun();
const asking = { ...level, opening: { goal: level.goal, brief: level.brief } };
const { brief, goal, hint } = level;

test.each([
  { name: 'a failure', state: { run }, shown: [DIAGNOSIS, brief, hint] },
  { name: 'a folded failure', state: { run }, isFolded: true, shown: [DIAGNOSIS, hint] },
  { name: 'a taught cause', state: { run: createRun('', 'taught') }, shown: [DIAGNOSIS, brief, hint] },
  { name: 'another cause', state: { run: createRun('', 'other') }, shown: [DIAGNOSIS, brief, CAUSE] },
  { name: 'the starter', state: { run: createRun(program.starter) }, shown: [brief, hint] },
  { name: 'a folded pass', state: { run: { ...run, harms: [] } }, isFolded: true, shown: [goal, hint] },
  { name: 'another level’s run', state: { run, stagedLevel: undefined }, shown: [brief, hint] },
  { name: 'an example', state: { run, isExample: true }, shown: [brief, hint] },
  { name: 'a run before an error', state: { run, mistake: { sentence: '' } }, shown: [brief, hint] },
  { name: 'a question', state: { run, level: asking, stagedLevel: asking, revealedLevels: [] }, shown: [brief, hint] },
])('$name shows $shown, in that order', async ({ state, isFolded = false, shown }) => {
  const store = createStoreWith(state);
  render(
    <Task store={store} hasBrief fold={{ isFolded, keepsRules: false, toggle() {}, makeRoom() {} }}>
      <FileHint store={store} />
    </Task>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Hint' }));
  const anyText = new RegExp([DIAGNOSIS, CAUSE, brief, goal, hint].join('|'), 'g');
  expect(document.body.textContent.match(anyText)).toEqual(shown);
});

test('each caller of a helper gets its own warning', () => {
  const first = [20, 30, 20].map((caller) => ({ rule: 'keep-vote', line: 9, caller, sentence: '' }));
  render(<RuleWarnings store={createStoreWith({ results: { first: 'passed' }, warnings: { first } })} />);
  const lines = screen.getAllByRole('listitem').map(({ textContent }) => textContent.match(/\d+/g));
  expect(lines).toEqual([
    ['9', '20'],
    ['9', '30'],
  ]);
});
