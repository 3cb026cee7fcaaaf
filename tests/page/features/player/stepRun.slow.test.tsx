import { act, renderHook, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getStepIds } from '#engine/curriculum/step.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { differsFromStep } from '#page/features/lessons/stepVersion.ts';
import { getLoadedPreset, loadCatalogue } from '#page/state/catalogues.ts';
import { parseLessonQuery } from '#page/state/lessonQuery.ts';
import { createLink } from '#page/state/links.ts';
import { useWorkshopPlaces } from '#page/state/workshopProgress.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import {
  finishSeek,
  getPanel,
  getRun,
  heading,
  open,
  panel,
  press,
  pressPrimary,
  reload,
  setUpPlayer,
} from './player.tsx';

beforeAll(() =>
  Promise.all([
    loadCatalogue('work-queue'),
    loadCatalogue('streams'),
    import('#page/features/player/lessonComponents.ts'),
    import('#page/features/exercises/exerciseComponents.ts'),
  ]),
);
setUpPlayer();

const NOTICE = /text is hidden/;
const WORKSHOP = 'lesson=01-work-queues';
const LINKED_CODE = `// From a colleague.\n${afterFailure.solution.code}`;

const withRule = (run: Scenario): Scenario => ({
  ...run,
  rule: { name: afterFailure.rule, decisions: [] },
  code: LINKED_CODE,
});
const toQuery = (run: Scenario): string => createLink(run)!.split('?')[1]!;

describe('a link to a step that names no scenario', () => {
  it('applies its keys to the step’s preset', async () => {
    open('lesson=05-streams&step=rebalance-loop&t=23500');
    await panel().findAllByRole('heading');
    expect(getRun().opened.preset).toBe('rebalance-loop');
    expect(getRun().pendingSeekMicros ?? getRun().viewMicros).toBe(23_500_000);
  });

  it.each(lessons)('does so for every step of $id, whichever stage it names', async ({ id, world }) => {
    for (const { step } of getLessonPath((await getLoaders(world).workshop()).workshop).all.values())
      for (const linked of getStepIds(step)) {
        const query = new URLSearchParams({ lesson: id, stage: 'reflect', step: linked, t: '1' });
        expect(parseLessonQuery(query)?.defaultPreset, linked).toBe(step.preset);
      }
  });
});

it('saves the step that the learner goes to, also an earlier one, but nothing for a link', async () => {
  const getPlace = () => renderHook(() => useWorkshopPlaces(workshops)).result.current['01-work-queues'];
  open(`${WORKSHOP}&step=naive`);
  await heading('Where is wedding-1.jpg?');
  expect(getPlace()).toBeUndefined();
  open(`${WORKSHOP}&step=poison`);
  await heading('A job that always fails');
  await userEvent.click(screen.getByRole('button', { name: /^Steps/ }));
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Skip this step' }));
  await waitFor(() => expect(getPlace()).toMatchObject({ stage: 'implement', step: 'your-worker', isFinished: false }));
  await userEvent.click(await screen.findByRole('button', { name: 'Previous step' }));
  await waitFor(() => expect(getPlace()).toMatchObject({ stage: 'discuss', step: 'poison' }));
});

describe('a run differs from its step’s', () => {
  const crash = { atMs: 1_000, do: 'crash', target: 'worker-1' };
  const change = (update: (run: Scenario) => object) => {
    const run = getLoadedPreset('exponential')!;
    return [run, { ...run, ...update(run) } as Scenario] as const;
  };

  it.each<[string, (run: Scenario) => object]>([
    ['preset', () => ({ preset: 'poison' })],
    ['seed', ({ seed }) => ({ seed: seed + 1 })],
    ['setting', ({ parameters }) => ({ parameters: { ...parameters, workers: 9 } })],
    ['rule', withRule],
    ['action', ({ script }) => ({ script: [...script, crash] })],
  ])('with another %s', (_, update) => expect(differsFromStep(...change(update))).toBe(true));

  it('with other code for the same rule', () => {
    const run = withRule(getLoadedPreset('exponential')!);
    expect(differsFromStep(run, { ...run, code: afterFailure.starter.code })).toBe(true);
  });

  it('but not with the setting of one of the step’s sliders', () => {
    const runs = change(({ parameters }) => ({ parameters: { ...parameters, processingMs: 1_234 } }));
    expect(differsFromStep(...runs)).toBe(true);
    expect(differsFromStep(...runs, (command) => command.do === 'set' && command.parameter === 'processingMs')).toBe(
      false,
    );
  });

  it('but not with another length, or with the step’s own commands', () => {
    const runs = change(({ script, untilMs }) => ({ script: [...script, crash], untilMs: 2 * untilMs }));
    expect(differsFromStep(...runs, (command) => command.do === 'crash')).toBe(false);
  });
});

it('hides the text of a played step beside a changed run, and leads back', async () => {
  open(`${WORKSHOP}&step=poison&r=987`);
  await panel().findByText(NOTICE);
  expect(getPanel()).not.toHaveTextContent('corrupt');
  await press('Back to the step’s run');
  await panel().findByText(/corrupt/);
});

describe('a step that doesn’t play its run', () => {
  it('hides its text beside a linked rule, and leads back to its own run', async () => {
    open(`${WORKSHOP}&step=backoff-in-the-worker&${toQuery(withRule(getLoadedPreset('exponential')!))}`);
    await panel().findByText(NOTICE);
    expect(getPanel()).not.toHaveTextContent('Polly');
    await pressPrimary('Back to the step');
    await heading('Waiting in the worker');
    expect(getRun().scenario.code).toBeUndefined();
  });

  it('keeps its text after an action on the stage, but not with another seed', async () => {
    open(`${WORKSHOP}&step=backoff-in-the-worker`);
    await heading('Waiting in the worker');
    // A fault on the way to the step's moment would replace the script's outage.
    await finishSeek();
    expect(getRun().viewMicros).toBe(9_000_000);
    const worker = getRun()
      .frame.view.addresses()
      .find((address) => address.startsWith('worker'))!;
    act(() => void getRun().perform({ do: 'crash', target: worker }));
    expect(getRun().edited).toBe(true);
    expect(panel().queryByText(NOTICE)).toBeNull();
    open(`${WORKSHOP}&step=backoff-in-the-worker&r=987`);
    await panel().findByText(NOTICE);
  });

  it('keeps its table beside a run that the table has opened, also after a reload', async () => {
    open(`${WORKSHOP}&step=strategies`);
    await userEvent.click((await panel().findAllByRole('button', { pressed: false }))[0]!);
    reload();
    await panel().findByRole('table');
    expect(panel().queryByText(NOTICE)).toBeNull();
  });

  it('says when the run beside the editor has another rule', async () => {
    open(`${WORKSHOP}&step=rule&${toQuery(withRule(getLoadedPreset('exponential')!))}`);
    await panel().findByText(/a different rule/);
    expect(getRun().scenario.code).toBe(LINKED_CODE);
  });

  it('shows what the learner wrote beside the answer', async () => {
    const { all } = getLessonPath((await getLoaders('work-queue').workshop()).workshop);
    const { step } = [...all.values()].find(({ step }) => step.kind === 'ask' && step.field && step.answer)!;
    open(`${WORKSHOP}&step=${step.id}`);
    await userEvent.type(await panel().findByRole('textbox'), 'Twice');
    await pressPrimary('Show an answer');
    expect(panel().getByText('Twice')).toBeVisible();
    await press('Back to the question');
    expect(panel().getByRole('textbox')).toHaveValue('Twice');
  });
});
