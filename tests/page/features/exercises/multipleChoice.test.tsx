import { fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { MultipleChoice } from '#page/features/exercises/MultipleChoice.tsx';
import { getRuleDraft, readSavedRule } from '#page/features/exercises/savedRule.ts';
import { LessonHostContext } from '#page/features/lessons/lessonContext.ts';
import { type StepTask, StepTaskContext } from '#page/features/lessons/stepTask.ts';
import type { RuleVersion } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

/** Renders an exercise with its step's button. */
function renderExercise(id: string) {
  const exercise = exercises.find((one) => one.id === id)!;
  const opened: Scenario[] = [];
  function Step() {
    const [task, setTask] = useState<StepTask>();
    return (
      <StepTaskContext value={setTask}>
        <MultipleChoice exercise={exercise} />
        <button type="button" disabled={task?.isDisabled} onClick={task?.onPress}>
          {task?.label}
        </button>
      </StepTaskContext>
    );
  }
  renderWithSession(
    createTestSession('paused-zombie'),
    <LessonHostContext value={{ onOpen: (scenario) => opened.push(scenario) }}>
      <Step />
    </LessonHostContext>,
  );
  return { exercise, opened, versions: screen.getAllByRole('button', { pressed: false }) };
}

const runChecks = () => screen.getByRole('button', { name: 'Run checks' });

it('grades the selected version, and offers its failing run from shortly before the failure', async () => {
  const { exercise, opened, versions } = renderExercise('accept');
  const getVersion = ({ id }: { readonly id: string }) => versions[exercise.multipleChoiceIds.indexOf(id)]!;
  const wrong = exercise.wrong.find(({ id }) => id === 'by-time')!;
  expect(runChecks()).toBeDisabled();
  await userEvent.click(getVersion(wrong));
  await userEvent.click(runChecks());
  const card = within(getVersion(wrong).closest('li')!);
  const [watch] = await card.findAllByRole('button', { name: 'See it happen' });
  expect(opened).toEqual([]);
  await userEvent.click(watch!);
  const [run] = opened;
  expect(run).toMatchObject({ rule: { name: exercise.rule }, code: wrong.code });
  expect(run!.opensAtMs).toBeGreaterThan(0);

  await userEvent.click(getVersion(exercise.solution));
  await userEvent.click(runChecks());
  await screen.findByText(/^This one meets every guarantee/);
  await screen.findByRole('button', { name: 'Stress-test with 100 runs' });
  expect(readSavedRule(exercise).passedVersion).toBe(exercise.solution.id);
});

it('grades only the version checked last', () => {
  for (const version of renderExercise('admit').versions.slice(0, 2)) {
    fireEvent.click(version);
    fireEvent.click(runChecks());
  }
  expect(screen.getAllByText('Trying it …')).toHaveLength(1);
});

it.each([
  ['this release, beside own code', 'save', ({ id }: RuleVersion) => ({ code: '// Mine.', passedVersion: id })],
  ['an earlier release', 'on-result', ({ code }: RuleVersion) => ({ code, hasPassed: true })],
])('is solved after a reload, as stored by %s', async (_, id, getStored) => {
  const exercise = exercises.find((one) => one.id === id)!;
  const stored = getStored(exercise.solution);
  localStorage.setItem(`lockstep.rule.${id}`, JSON.stringify(stored));
  renderExercise(id);
  await screen.findByRole('button', { name: 'Stress-test with 100 runs' });
  expect({ ...readSavedRule(exercise), code: getRuleDraft(exercise).read() }).toMatchObject(stored);
});

it('shows the saved choice after a reload, and doesn’t call it passed because another one did', async () => {
  const exercise = exercises.find(({ id }) => id === 'after-failure')!;
  const wrong = exercise.wrong.find(({ id }) => exercise.multipleChoiceIds.includes(id))!;
  const stored = { code: wrong.code, version: wrong.id, passedVersion: exercise.solution.id, hasPassed: true };
  localStorage.setItem('lockstep.rule.after-failure', JSON.stringify(stored));
  renderExercise(exercise.id);
  const letter = 'ABCD'[exercise.multipleChoiceIds.indexOf(wrong.id)]!;
  expect(screen.getByRole('button', { pressed: true }).textContent).toMatch(new RegExp(`^${letter}`));
  await expect.poll(() => readSavedRule(exercise).hasPassed).toBe(false);
  expect(getRuleDraft(exercise).read()).toBe(wrong.code);
});

it('restores a rule that came in a work file', async () => {
  const versions = [{ code: '// From the file', savedAtMs: 1, keptFrom: 'file' }];
  localStorage.setItem('lockstep.rule.grant-vote.versions', JSON.stringify(versions));
  localStorage.setItem('lockstep.rule.grant-vote.code', '"// Mine"');
  const { exercise } = renderExercise('grant-vote');
  await userEvent.click(screen.getByRole('button', { name: 'Versions' }));
  await userEvent.click(screen.getByRole('button', { name: 'Restore' }));
  expect(getRuleDraft(exercise).read()).toBe('// From the file');
  expect(screen.getByText('// From the file')).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Versions' }));
  expect(within(screen.getByRole('dialog')).getByText('// Mine')).toBeVisible();
});
