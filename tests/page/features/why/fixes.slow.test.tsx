import { act, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Diagnosis, Fix } from '#engine/narration/fix.ts';
import type { Answer } from '#engine/narration/why.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { sideBySide } from '#engine/simulation/scenarios/sideBySide.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { CanRevealAnswersContext } from '#page/features/session/answerReveal.ts';
import { askWhy } from '#page/features/session/askWhy.ts';
import { TroubleshootLink } from '#page/features/why/TroubleshootLink.tsx';
import { Why, type WhyProps } from '#page/features/why/Why.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { closeWhy, useWhyQuery } from '#page/state/sidePanel/sidePanel.ts';
import type { AnalysisRequest, AnalysisResponse } from '#runs/analysis/worker.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';

/* These tests script the workers' responses. `runAnalysis.slow.test.tsx` uses the real diagnosis. */

type ScriptedWorker = { request?: AnalysisRequest; isStopped: boolean; emit: (message: AnalysisResponse) => void };

let workers: ScriptedWorker[] = [];
const onOpen = vi.fn();

beforeAll(() => loadCatalogue('work-queue'));
beforeEach(() => {
  onOpen.mockClear();
  workers = [];
  setAnalysisWorkerFactory(() => {
    const worker: ScriptedWorker = { isStopped: false, emit: () => {} };
    workers.push(worker);
    return {
      post: (request) => Object.assign(worker, { request }),
      listen: (emit) => Object.assign(worker, { emit }),
      stop: () => Object.assign(worker, { isStopped: true }),
    };
  });
});
afterEach(() => {
  act(closeWhy);
});

const lastWorker = () => workers.at(-1)!;
const getRequestId = () => (lastWorker().request as { id: number }).id;

const naive = preset('naive');
const withWorkers = (count: number): Scenario => ({ ...naive, parameters: { ...naive.parameters, workers: count } });
const comparison = sideBySide(naive, withWorkers(7), { first: 'Few', second: 'Many' });

const createFix = (count: number, changes: Partial<Fix> = {}): Fix => ({
  kind: 'setting',
  title: `Use ${count} workers`,
  label: `Workers: ${count}`,
  description: `Change “Workers” from 4 to ${count}.`,
  changes: { workers: count },
  outcome: 'ends',
  effect: 'No lost jobs (was 9).',
  price: 'Jobs wait longer.',
  vendorKeys: [{ vendor: 'Celery', key: 'worker_concurrency', limit: 'at most 1' }],
  commands: [{ do: 'set', parameter: 'workers', value: count }],
  scenario: withWorkers(count),
  ...changes,
});
const restart = createFix(1, {
  kind: 'action',
  title: 'Restart worker 1',
  commands: [{ do: 'restart', target: 'worker-1' }],
});

const deadline = { fromMicros: 0, untilMicros: 2e6, text: 'Works if done within the first 2 s.', late: [] };

const createDiagnosis = (changes: Partial<Diagnosis> = {}): Diagnosis => ({
  world: 'work-queue',
  failure: { id: 'at-most-once', name: 'At-most-once delivery', pageId: 'work-queue/ack-before-work' },
  isOnlyPresent: false,
  harm: '9 jobs were lost.',
  cause: 'Nobody retries.',
  advice: undefined,
  fixes: [createFix(2), createFix(5)],
  foldedFixes: [],
  rejectedFixes: [],
  ...changes,
});

function Answers({ place }: Pick<WhyProps, 'place'>) {
  const why = useWhyQuery();
  return why && <Why query={why} place={place} onOpen={onOpen} />;
}

function renderAnswers(scenario = naive, canRevealAnswers = true, place: WhyProps['place'] = 'panel') {
  const session = createTestSession('naive', scenario);
  renderWithSession(
    session,
    <CanRevealAnswersContext value={() => canRevealAnswers}>
      <Answers place={place} />
    </CanRevealAnswersContext>,
  );
  act(() => session.getState().seek(5_000_000));
  return session;
}

const getTryButton = (count: number) => screen.getByRole('button', { description: `Use ${count} workers` });

const STEPS: Answer = {
  kind: 'trouble',
  question: 'Why were jobs lost?',
  steps: [{ text: 'Job 1 failed.', entryIds: [] }],
};

function sendAnswer(answer: Answer, worker = lastWorker(), isFinal = true): void {
  const { id } = worker.request as { id: number };
  act(() => worker.emit({ kind: 'explained', id, answer, isFinal }));
}

function show(failures: readonly Diagnosis[]): void {
  const session = renderAnswers();
  act(() => askWhy(session, { kind: 'run' }));
  sendAnswer(STEPS);
  sendAnswer({ ...STEPS, failures });
}

describe('numbers that don’t end at the playhead', () => {
  it('name their periods in “Why?”: the fixes always, and the harm after rewinding', async () => {
    const session = renderAnswers();
    act(() => askWhy(session, { kind: 'run' }));
    sendAnswer(STEPS);
    sendAnswer({ ...STEPS, failures: [createDiagnosis()] });
    expect(screen.getAllByText('Fixes, measured over the whole run of 40 s')[0]).toBeVisible();
    expect(screen.queryByText('In the first 5 s')).toBeNull();
    act(() => session.getState().seek(2_000_000));
    await screen.findByText('In the first 5 s');
  });
});

describe('the diagnosis', () => {
  it('gives a fix’s settings, effect and price, and the vendor’s key with its limit but no value', () => {
    show([createDiagnosis()]);
    expect(getTryButton(2).parentElement!.textContent.trim()).toBe(
      [
        'Try itUse 2 workers',
        'Change “Workers” from 4 to 2.',
        'No lost jobs (was 9).',
        'The cost Jobs wait longer.',
        'Celery: worker_concurrency (at most 1)',
      ].join(''),
    );
  });

  it('links to the failure’s page', () => {
    show([createDiagnosis()]);
    const link = screen.getByRole('link', { name: 'At-most-once delivery' });
    expect(link).toHaveAttribute('href', '#/failures/work-queue/ack-before-work');
  });

  it('names a failure that has no page without a link', () => {
    show([createDiagnosis({ failure: { id: 'large-jobs', name: 'Large jobs', pageId: undefined } })]);
    screen.getByRole('heading', { name: 'Large jobs' });
    expect(screen.queryByRole('link')).toBeNull();
  });

  it('says when the failure is only a possibility', () => {
    show([createDiagnosis({ isOnlyPresent: true, fixes: [] })]);
    screen.getByRole('heading', { name: 'Possibly: At-most-once delivery' });
  });

  it('has no name if no failure fits', () => {
    show([createDiagnosis({ failure: undefined, cause: 'Lockstep knows no standard fix for this.', fixes: [] })]);
    expect(screen.getAllByRole('heading')).toHaveLength(1);
    screen.getByText('9 jobs were lost. Lockstep knows no standard fix for this.');
  });

  it('shows a second failure with its own fixes', () => {
    const second = createDiagnosis({
      failure: { id: 'poison', name: 'Poison message', pageId: undefined },
      fixes: [createFix(9)],
    });
    show([createDiagnosis(), second]);
    const block = screen.getByRole('heading', { name: 'Poison message' }).parentElement!;
    expect(block).toContainElement(getTryButton(9));
    expect(block).not.toContainElement(getTryButton(2));
  });

  it('has weaker and rejected fixes one press away, and compares a fix with the run', async () => {
    const rejectedFixes = [{ title: 'Retry at once', reason: 'It backfires.' }];
    show([createDiagnosis({ foldedFixes: [createFix(8)], rejectedFixes })]);
    expect(getTryButton(8)).not.toBeVisible();
    expect(screen.getByText('It backfires.')).not.toBeVisible();
    await userEvent.click(screen.getByText('More'));
    expect(screen.getByText('It backfires.')).toBeVisible();

    await userEvent.click(getTryButton(8));
    const [opened, viewMicros] = onOpen.mock.lastCall!;
    expect(getSideScenario(opened, 'first').parameters).toEqual(naive.parameters);
    expect(opened.compare.second).toEqual({ label: 'Workers: 8', parameters: { workers: 8 } });
    expect(viewMicros).toBe(5_000_000);
  });
});

describe('Why?', () => {
  const full: Answer = { ...STEPS, failures: [createDiagnosis({ advice: 'Retry them.' })], action: restart };
  function ask(...options: Parameters<typeof renderAnswers>) {
    const session = renderAnswers(...options);
    act(() => askWhy(session, { kind: 'run' }));
    sendAnswer(STEPS);
    return session;
  }

  it('gets only its steps from the shared worker, and ends the other worker when it closes', async () => {
    ask();
    screen.getByText('Job 1 failed.');
    expect(workers.map(({ request }) => request?.kind === 'explain' && request.stepsOnly)).toEqual([true, undefined]);
    await userEvent.keyboard('{Escape}');
    expect(workers.map(({ isStopped }) => isStopped)).toEqual([false, true]);
  });

  it('shows the name, the steps and the first fix, and has the rest one press away', async () => {
    ask();
    const rejectedFixes = [{ title: 'Retry at once', reason: 'It backfires.' }];
    const second = createDiagnosis({ failure: undefined, harm: 'Jobs waited.', cause: '', fixes: [createFix(9)] });
    sendAnswer({ ...full, failures: [createDiagnosis({ foldedFixes: [createFix(8)], rejectedFixes }), second] });
    const shown = [screen.getByRole('link'), getTryButton(2)];
    const folded = [
      ...[/Nobody retries/, 'It backfires.', 'Do it now'].map((text) => screen.getByText(text)),
      ...[5, 8, 9].map(getTryButton),
    ];
    for (const element of shown) expect(element).toBeVisible();
    for (const element of folded) expect(element).not.toBeVisible();
    await userEvent.click(screen.getByText('More'));
    for (const element of folded) expect(element).toBeVisible();
  });

  it('shows the advice and the action if there is no fix', () => {
    ask();
    sendAnswer({ ...full, failures: [createDiagnosis({ advice: 'Retry them.', fixes: [] })] });
    for (const text of ['Retry them.', 'Do it now']) expect(screen.getByText(text)).toBeVisible();
  });

  it('folds the advice beside a fix', () => {
    ask();
    sendAnswer(full);
    expect(screen.getByText('Retry them.')).not.toBeVisible();
  });

  it('shows the cause if there are no steps', () => {
    ask();
    sendAnswer({ ...full, steps: [] });
    expect(screen.getByText(/Nobody retries/)).toBeVisible();
  });

  it('in a playground, asks only for the steps, and keeps the minimal repro', () => {
    const session = renderAnswers();
    act(() => session.getState().open(naive, { isPlayground: true, viewMicros: session.getState().viewMicros }));
    act(() => askWhy(session, { kind: 'run' }));
    sendAnswer({ ...STEPS, invariantId: 'noJobLost' });
    expect(workers).toMatchObject([{ request: { stepsOnly: true, question: { prefersLatest: true } } }]);
    screen.getByRole('button', { name: 'Minimal repro' });
    expect(screen.queryByText(/Looking for the cause/)).toBeNull();
  });

  it('keeps its numbered steps, and offers the minimal repro before the rest has arrived', () => {
    ask();
    sendAnswer({ ...full, invariantId: 'noJobLost' }, lastWorker(), false);
    expect(screen.getByText('Job 1 failed.').closest('ol')).toBeVisible();
    screen.getByRole('button', { name: 'Minimal repro' });
  });

  const pastActions = [{ ...restart, title: 'Thaw worker 2', deadline }];

  it('folds what an operator could have done, and compares that with the run', async () => {
    ask();
    sendAnswer({ ...full, pastActions });
    const card = within(screen.getByText('Thaw worker 2').closest('li')!);
    expect(card.getByText(deadline.text)).not.toBeVisible();
    await userEvent.click(screen.getByText('More'));
    expect(card.getByText(deadline.text)).toBeVisible();
    await userEvent.click(card.getByRole('button', { name: 'Try it' }));
    expect(getSideScenario(onOpen.mock.lastCall![0], 'second').parameters.workers).toBe(1);
  });

  it('unfolds what an operator could have done if nothing else helps', () => {
    ask();
    sendAnswer({ ...STEPS, failures: [createDiagnosis({ fixes: [] })], pastActions });
    expect(screen.getByText('Thaw worker 2')).toBeVisible();
  });

  it('keeps the focus on a fix while the rest of the answer arrives', () => {
    ask();
    sendAnswer(full, lastWorker(), false);
    act(() => getTryButton(2).focus());
    sendAnswer({ ...full, pastActions });
    expect(getTryButton(2)).toHaveFocus();
  });

  it('says so if there is no harm', () => {
    const session = renderAnswers();
    act(() => askWhy(session, { kind: 'run' }));
    act(() => lastWorker().emit({ kind: 'explained', id: getRequestId(), answer: undefined, isFinal: true }));
    screen.getByText(/^Nothing has gone wrong/);
  });

  it('performs an action at the furthest moment of the run', async () => {
    const session = ask();
    sendAnswer(full);
    act(() => session.getState().seek(1_000_000));
    await userEvent.click(screen.getByText('More'));
    await userEvent.click(screen.getByRole('button', { name: 'Do it now' }));
    const { script } = session.getState().scenario;
    expect(script).toContainEqual({ ...restart.commands[0], atMs: expect.closeTo(5_000, 0) });
  });

  it('withholds fixes until the run has shown its outcome', () => {
    ask(naive, false);
    sendAnswer({ ...full, pastActions });
    screen.getByText(/Nobody retries\./);
    expect(screen.queryByText('Retry them.')).toBeNull();
    expect(screen.queryByRole('link')).toBeNull();
    const names = [/^[\d.]+\ss$/, 'Close the answer', 'Highlight step 1 in the picture', /trace/i];
    expect(screen.getAllByRole('button')).toEqual(names.map((name) => screen.getByRole('button', { name })));
  });

  it('in an embed, gives one fix, and opens the example in a new tab', () => {
    ask(naive, false, 'card');
    sendAnswer(full);
    expect(getTryButton(2)).toBeVisible();
    expect(getTryButton(5)).not.toBeVisible();
    expect(screen.getByRole('link', { name: 'At-most-once delivery' })).toHaveAttribute('target', '_blank');
  });

  it('compares a fix with the side that was asked about', async () => {
    ask(comparison);
    expect(screen.getByRole('radio', { name: 'Few' })).toBeChecked();
    await userEvent.click(screen.getByRole('radio', { name: 'Many' }));
    sendAnswer(STEPS, workers[0]);
    expect(lastWorker().request).toMatchObject({ kind: 'explain', side: 'second' });
    sendAnswer(full);
    await userEvent.click(getTryButton(2));
    expect(getSideScenario(onOpen.mock.lastCall![0], 'first').parameters.workers).toBe(7);
  });
});

it('links to the page of the story’s failure, if it has one', () => {
  const failure = { id: 'backlog', name: 'Too few workers', pageId: 'work-queue/backlog' } as const;
  const { container, rerender } = render(<TroubleshootLink failure={failure} opensNewTab />);
  expect(screen.getByRole('link', { name: failure.name })).toHaveAttribute('href', '#/failures/work-queue/backlog');
  expect(screen.getByRole('link')).toHaveAttribute('target', '_blank');
  rerender(<TroubleshootLink failure={{ ...failure, pageId: undefined }} opensNewTab />);
  expect(container).toBeEmptyDOMElement();
});
