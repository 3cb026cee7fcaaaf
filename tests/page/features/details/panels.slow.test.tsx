import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it, vi } from 'vitest';
import { Actions } from '#page/features/details/Actions/Actions.tsx';
import { Invariants } from '#page/features/details/Invariants/Invariants.tsx';
import { Jobs } from '#page/features/details/Jobs/Jobs.tsx';
import { Log } from '#page/features/details/Log/Log.tsx';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { PanelBoundary } from '#page/features/session/PanelBoundary.tsx';
import { Transport } from '#page/features/timeline/index.ts';
import { Why } from '#page/features/why/Why.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { useWhyQuery } from '#page/state/sidePanel/sidePanel.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const SECOND = 1_000_000;
const WhyAnswer = () => {
  const asked = useWhyQuery();
  return asked && <Why place="panel" query={asked} onOpen={() => {}} />;
};
const button = (name: string | RegExp) => screen.getByRole('button', { name });

describe('Guarantees', () => {
  it('explains a violation', async () => {
    setAnalysisWorkerFactory(() => createLocalWorker(getWorld));
    await loadCatalogue('work-queue');
    const session = createTestSession('naive');
    renderWithSession(
      session,
      <>
        <Invariants />
        <WhyAnswer />
      </>,
    );
    act(() => session.getState().seek(20 * SECOND));
    screen.getByText(/^At 2\.5 s: /);
    await userEvent.click(button('Why is it violated? No job is lost'));
    await screen.findByRole('heading', { name: 'Why is “No job is lost” violated?' });
    await screen.findByRole('heading', { name: /^At-most-once/ });
    const [fix] = screen.getAllByRole('heading', { level: 4 });
    expect(fix!.parentElement).toHaveTextContent(/Retry strategy.*No lost jobs \(was 22\)/);
    await userEvent.click(screen.getAllByRole('button', { name: '2.5 s' })[0]!);
    expect(session.getState().viewMicros).toBe(2_500_000);
  });

  it('lists Raft’s main five, and folds the rest', async () => {
    renderWithSession(createTestSession('kill-the-leader'), <Invariants />);
    expect(within(screen.getAllByRole('list')[0]!).getAllByRole('listitem')).toHaveLength(5);
    expect(screen.getByText('One leader per term')).toBeVisible();
    expect(screen.getByText('Logs match')).not.toBeVisible();
    await userEvent.click(screen.getByText('22 more guarantees'));
    expect(screen.getByText('Logs match')).toBeVisible();
  });

  it('lists a secondary guarantee first if it is violated', () => {
    const session = createTestSession('disruptive');
    renderWithSession(session, <Invariants />);
    act(() => session.getState().seek(2 * SECOND));
    expect(screen.getAllByRole('listitem')[0]).toHaveTextContent('A healthy leader stays');
    screen.getByText('21 more guarantees');
  });

  it('after rewinding, shows an invariant as kept until it breaks', () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Invariants />);
    act(() => session.getState().seek(20 * SECOND));
    act(() => session.getState().seek(0));
    expect(screen.queryByText('Violated')).toBeNull();
    screen.getByText(/^Violated at .*: see how$/);
  });
});

describe('Jobs', () => {
  it('shows the same waiting, in flight, delayed and done counts as the metrics', () => {
    const session = createTestSession('retry-at-once', {
      parameters: { ...createTestSession('exponential').getState().scenario.parameters },
    });
    renderWithSession(session, <Jobs />);
    act(() => session.getState().seek(8 * SECOND));
    const { metrics } = session.getState().frame;
    for (const [title, id] of [
      ['Waiting', 'ready'],
      ['In flight', 'inFlight'],
      ['Delayed', 'delayed'],
      ['Done', 'completions'],
    ] as const) {
      screen.getByRole('heading', { name: `${title} ${metrics.get(id)?.value}` });
    }
  });

  it('names the jobs that are lost, and who lost them', () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Jobs />);
    expect(screen.queryByRole('heading', { name: /^Lost/ })).toBeNull();
    act(() => session.getState().seek(4 * SECOND));
    const lost = screen.getByRole('heading', { name: 'Lost 1' }).closest('section')!;
    within(lost).getByRole('button', { name: 'Job 1' });
    within(lost).getByText(/worker 1/i);
  });

  it('shows a dead letter with its reason, and redrives it', async () => {
    const session = createTestSession('dead-letters');
    renderWithSession(session, <Jobs />);
    act(() => session.getState().seek(8.5 * SECOND));
    const deadLetter = screen.getAllByText(/^it is a poison message/)[0]!.closest('li')!;
    await userEvent.click(within(deadLetter).getByRole('button', { name: 'Redrive' }));
    expect(session.getState().scenario.script).toContainEqual(expect.objectContaining({ do: 'redrive', item: 1 }));
  });

  it.each([
    ['kill-the-leader', 1.5, /^In flight|^Done/],
    ['kill-the-coordinator', 8, /^Waiting/],
  ])('uses the world’s own job locations: %s', (preset, seconds, place) => {
    const session = createTestSession(preset);
    renderWithSession(session, <Jobs />);
    act(() => session.getState().seek(seconds * SECOND));
    expect(screen.getAllByRole('heading', { name: place }).length).toBeGreaterThan(0);
  });
});

describe('Log', () => {
  it('hides details by default, and all entries after the current time', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Log />);
    act(() => session.getState().seek(20 * SECOND));
    act(() => session.getState().seek(6 * SECOND));
    const narrated = session.getState().queryEventLog({ untilMicros: 6 * SECOND });
    const important = narrated.filter(({ sentence }) => sentence.level !== 'detail');
    expect(screen.getAllByRole('listitem')).toHaveLength(important.length);
    await userEvent.selectOptions(screen.getByRole('combobox'), 'Everything');
    expect(screen.getAllByRole('listitem')).toHaveLength(narrated.length);
  });
});

describe('Actions', () => {
  it('appends each action to the script, and offers its inverse', async () => {
    const session = createTestSession('retry-at-once', { script: [] });
    renderWithSession(session, <Actions />);
    act(() => session.getState().seek(2 * SECOND));
    expect(screen.queryByRole('button', { name: 'End the outage' })).toBeNull();
    await userEvent.click(button('Start an outage'));
    await userEvent.click(button('End the outage'));
    act(() => session.getState().perform({ do: 'crash', target: 'worker-2' }));
    await userEvent.click(button('Restart worker 2'));
    expect(session.getState().scenario.script.map((entry) => entry.do)).toEqual([
      'outage',
      'recover',
      'crash',
      'restart',
    ]);
  });

  it('toggles an action with its checkbox, including the scenario’s own', async () => {
    const session = createTestSession('worker-dies');
    renderWithSession(session, <Actions />);
    act(() => session.getState().seek(SECOND));
    act(() => session.getState().perform({ do: 'crash', target: 'worker-2' }));
    const original = session.getState().scenario;
    await userEvent.click(screen.getByText('The scenario’s actions'));
    const checkboxes = screen.getAllByRole('checkbox');
    // The scenario's kill and its restart are one row.
    const entryCounts = [1, 2];
    expect(checkboxes).toHaveLength(entryCounts.length);
    for (const [index, checkbox] of checkboxes.entries()) {
      await userEvent.click(checkbox);
      expect(checkbox).not.toBeChecked();
      expect(session.getState().scenario.script).toHaveLength(original.script.length - entryCounts[index]!);
      await userEvent.click(checkbox);
      expect(checkbox).toBeChecked();
      expect(session.getState().scenario).toEqual(original);
    }
  });

  it('makes one undo step of a filled field, and keeps a refused text', async () => {
    const session = createTestSession('sandbox-retries');
    renderWithSession(session, <Actions />);
    act(() => session.getState().perform({ do: 'slow', target: 'photo-store', factor: 4 }));
    const { script } = session.getState().scenario;
    const factor = screen.getByLabelText('Times slower');
    await userEvent.tripleClick(factor);
    await userEvent.keyboard('12{Tab}10{Tab}soon{Tab}');
    expect(screen.getByLabelText('Duration in seconds')).toHaveValue('soon');
    expect(screen.getByLabelText('Duration in seconds')).toBeInvalid();
    expect(session.getState().scenario.script).toEqual([{ ...script[0], atMs: 10_000, factor: 12 }]);
    act(() => session.getState().undo());
    act(() => session.getState().undo());
    expect(session.getState().scenario.script).toEqual(script);
    expect(factor).toHaveValue('4');
  });

  it('keeps an end in the future when the user acts before it, and unticks both', async () => {
    const session = createTestSession('sandbox-retries');
    const getVerbs = () => session.getState().scenario.script.map((entry) => entry.do);
    renderWithSession(session, <Actions />);
    act(() => session.getState().perform({ do: 'outage' }));
    await userEvent.type(screen.getByLabelText('Duration in seconds'), '200{Enter}');
    act(() => session.getState().perform({ do: 'crash', target: 'worker-1' }));
    expect(getVerbs()).toEqual(['outage', 'crash', 'recover']);
    await userEvent.click(screen.getAllByRole('checkbox')[0]!);
    expect(getVerbs()).toEqual(['crash']);
    await userEvent.click(screen.getAllByRole('checkbox')[0]!);
    expect(getVerbs()).toEqual(['outage', 'crash', 'recover']);
  });
});

describe('PanelBoundary', () => {
  it('contains a panel’s error, and the transport keeps working', async () => {
    vi.spyOn(console, 'error').mockImplementation(() => {});
    const session = createTestSession('naive');
    const Broken = (): never => {
      throw new Error('the panel fell over');
    };
    renderWithSession(
      session,
      <>
        <PanelBoundary name="the panel “Broken”">
          <Broken />
        </PanelBoundary>
        <Transport />
      </>,
    );
    expect(screen.getByRole('alert')).toHaveTextContent('Something went wrong in the panel “Broken”.');
    await userEvent.click(button('Play'));
    expect(session.getState().playing).toBe(true);
  });
});
