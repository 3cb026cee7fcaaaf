import { act, fireEvent, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { describe, expect, it } from 'vitest';
import { Controls } from '#page/features/details/Controls/Controls.tsx';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const SECOND = 1_000_000;
const failureRate = () => screen.getByRole('slider', { name: 'Failure rate' });

function dragTo(slider: HTMLElement, ...values: readonly number[]) {
  fireEvent.pointerDown(slider);
  for (const value of values) fireEvent.change(slider, { target: { value: String(value) } });
}

describe('Controls', () => {
  it('shows the failure rate first, and collapses less relevant parameters', async () => {
    renderWithSession(createTestSession('naive'), <Controls />);
    expect(screen.getAllByRole('slider')[0]).toBe(failureRate());
    expect(screen.queryByLabelText('Backoff cap')).toBeNull();
    await userEvent.click(screen.getByRole('button', { name: /^Retries/ }));
    expect(screen.getAllByLabelText(/Backoff cap/).length).toBeGreaterThan(0);
  });

  it('shows each vendor’s key with a setting', () => {
    renderWithSession(createTestSession('defaults-sqs'), <Controls />);
    expect(screen.getByRole('slider', { name: 'Visibility timeout' }).parentElement).toHaveTextContent(
      /SQS.Lambda: VisibilityTimeout.*Service Bus: LockDuration.*Pub.Sub: ackDeadlineSeconds/,
    );
  });

  it.each([
    'max.poll.interval.ms',
    'MaxPollIntervalMs',
    'MAX_POLL_INTERVAL',
    'spring.kafka.consumer.max-poll-interval: 5m',
    'spring.kafka.properties.max.poll.interval.ms=300000',
  ])('finds only the setting with the key %s', (query) => {
    renderWithSession(createTestSession('replay'), <Controls />);
    fireEvent.change(screen.getByRole('searchbox', { name: 'Find a setting' }), { target: { value: query } });
    expect(screen.getByRole('slider').parentElement).toHaveTextContent('Kafka: max.poll.interval.ms');
    expect(screen.queryByRole('button', { name: 'Chance' })).toBeNull();
  });

  it('finds a collapsed setting by its label, and says so if nothing matches', () => {
    renderWithSession(createTestSession('naive'), <Controls />);
    const search = (value: string) => fireEvent.change(screen.getByRole('searchbox'), { target: { value } });
    search('backoff cap');
    expect(screen.getByRole('slider')).toHaveAccessibleName('Backoff cap');
    search('max.poll.records');
    expect(screen.getByRole('status')).toHaveTextContent('No setting here has this name or key.');
    search('');
    expect(screen.getAllByRole('slider')[0]).toBe(failureRate());
  });

  it('commits a drag as one action, on release', () => {
    const session = createTestSession('naive', { script: [] });
    renderWithSession(session, <Controls />);
    act(() => session.getState().seek(4 * SECOND));
    dragTo(failureRate(), 0.4, 0.5, 0.6);
    expect(session.getState().scenario.script).toEqual([]);
    fireEvent.pointerUp(window);
    expect(session.getState().scenario.script).toMatchObject([
      { do: 'set', parameter: 'failureProbability', value: 0.6 },
    ]);
  });

  it('says that a change during the run applies only to later attempts', async () => {
    const session = createTestSession('naive', { script: [] });
    renderWithSession(session, <Controls />);
    act(() => session.getState().seek(4 * SECOND));
    expect(failureRate()).not.toHaveAccessibleDescription(/only to new/);
    dragTo(failureRate(), 0.6);
    fireEvent.pointerUp(window);
    await expect.poll(failureRate).toHaveAccessibleDescription(/applies only to new attempts/);
  });

  it('edits the initial parameters before the run has started', () => {
    const session = createTestSession('naive', { script: [] });
    renderWithSession(session, <Controls />);
    dragTo(failureRate(), 0.9);
    fireEvent.pointerUp(window);
    const { scenario } = session.getState();
    expect(scenario.script).toEqual([]);
    expect(scenario.parameters.failureProbability).toBe(0.9);
  });

  it('shows the values at the current playback time', () => {
    const session = createTestSession('naive', {
      parameters: { ...createTestSession('naive').getState().scenario.parameters, failureProbability: 0.1 },
    });
    renderWithSession(session, <Controls />);
    act(() => session.getState().seek(4 * SECOND));
    act(() => session.getState().setParameter('failureProbability', 0.8));
    expect(failureRate()).toHaveValue('0.8');
    act(() => session.getState().seek(2 * SECOND));
    expect(failureRate()).toHaveValue('0.1');
  });

  it('marks changed parameters, and resets them all at once', async () => {
    const session = createTestSession('naive', { script: [] });
    renderWithSession(session, <Controls />);
    expect(screen.queryByRole('button', { name: 'Undo all changes' })).toBeNull();
    await userEvent.selectOptions(screen.getByRole('combobox', { name: 'Retry strategy' }), 'requeue');
    expect(session.getState().edited).toBe(true);
    screen.getByTitle('Changed');
    await userEvent.click(screen.getByRole('button', { name: 'Undo all changes' }));
    expect(session.getState().edited).toBe(false);
    expect(screen.queryByTitle('Changed')).toBeNull();
  });

  it('runs again with another seed, and keeps the old run', async () => {
    const session = createTestSession('naive', { script: [] });
    renderWithSession(session, <Controls />);
    act(() => session.getState().seek(4 * SECOND));
    await userEvent.click(screen.getByRole('button', { name: /^Chance/ }));
    await userEvent.click(screen.getByRole('button', { name: 'Another seed' }));
    const { scenario, opened, previousRun } = session.getState();
    expect(scenario.seed).toBe(opened.seed + 1);
    expect(previousRun?.scenario.seed).toBe(opened.seed);
  });
});
