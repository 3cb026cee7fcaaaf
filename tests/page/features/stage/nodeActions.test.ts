import { describe, expect, it } from 'vitest';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { createTestSession } from '../session/testSession.tsx';
import { createWorkQueueSession } from './support.ts';

type Options = Parameters<typeof createWorkQueueSession>[0];

function getActions(address: string, options: Options = {}) {
  return getNodeActions(workQueue, createWorkQueueSession(options).getState().frame.view, address);
}
const verbs = (address: string, options: Options = {}) => getActions(address, options).map((action) => action.do);

describe('node actions', () => {
  it('depend on the node’s status', () => {
    expect(verbs('worker-1')).toEqual(['crash', 'pause', 'slow', 'terminate']);
    const atMs = 200;
    expect(verbs('worker-1', { atMs, script: [{ atMs: 100, do: 'crash', target: 'worker-1' }] })).toEqual([
      'restart',
      'wipeDisk',
    ]);
    expect(verbs('worker-1', { atMs, script: [{ atMs: 100, do: 'pause', target: 'worker-1' }] })).toEqual([
      'crash',
      'resume',
      'slow',
      'terminate',
    ]);
  });

  it('offer normal speed instead of a second slowdown', () => {
    const slow = getActions('worker-1', {
      atMs: 200,
      script: [{ atMs: 100, do: 'slow', target: 'worker-1', factor: 4 }],
    }).find((action) => action.do === 'slow')!;
    expect(slow.label).toBe('Normal speed');
    expect(slow.command).toEqual({ do: 'slow', target: 'worker-1', factor: 1 });
  });

  it('start with those specific to the node’s kind', () => {
    expect(verbs('producer-1')[0]).toBe('submit');
    const parameters = { dependencyConcurrency: 2 };
    expect(verbs('photo-store', { parameters })[0]).toBe('outage');
    expect(verbs('photo-store', { parameters, atMs: 200, script: [{ atMs: 100, do: 'outage' }] })[0]).toBe('recover');
  });

  it('skew and correct only the clocks that time a lease', () => {
    const session = createTestSession('kill-the-coordinator');
    const skews = (address: string) => {
      const { world, frame } = session.getState();
      return getNodeActions(world, frame.view, address).filter((action) => action.do === 'skew');
    };
    expect(skews('coordinator-2').length).toBeGreaterThan(1);
    expect(skews('lock-service').length).toBeGreaterThan(1);
    expect(skews('storage')).toEqual([]);
    for (const { command } of skews('coordinator-2')) {
      session.getState().perform(command);
      session.getState().seek(session.getState().viewMicros + 1_000);
      expect(skews('coordinator-2').map(({ label }) => label)).toEqual(['Correct its clock']);
      session.getState().perform(skews('coordinator-2')[0]!.command);
      session.getState().seek(session.getState().viewMicros + 1_000);
    }
    expect(skews('coordinator-2').length).toBeGreaterThan(1);
  });

  it('start with a clean shutdown for a coordinator', () => {
    const { world, frame } = createTestSession('kill-the-coordinator').getState();
    expect(getNodeActions(world, frame.view, 'coordinator-1').map((action) => action.do)).toEqual([
      ...['stop', 'crash', 'pause', 'skew', 'skew', 'skew', 'slow'],
    ]);
  });

  it('include redrive only if there are dead letters', () => {
    expect(verbs('dead-letter-queue')).not.toContain('redrive');
    const parameters = { failureProbability: 1, retryStrategy: 'requeue', maxReceiveCount: 1, processingMs: 100 };
    const actions = getActions('dead-letter-queue', { parameters, atMs: 8_000 });
    expect(actions.slice(0, 2).map((action) => action.command)).toEqual([
      { do: 'redrive' },
      { do: 'redrive', ratePerSecond: 1 },
    ]);
  });

  it('are all accepted by the simulation', () => {
    for (const address of ['worker-1', 'broker', 'producer-1', 'result-store', 'dead-letter-queue']) {
      for (const { command, sentence } of getActions(address, { atMs: 1_000 })) {
        const session = createWorkQueueSession({ atMs: 1_000 });
        session.getState().perform(command);
        expect(session.getState().notice, `${address}: ${JSON.stringify(command)}`).toBeUndefined();
        expect(sentence.length).toBeGreaterThan(10);
      }
    }
  });

  it('are empty for an unknown address', () => {
    expect(getActions('worker-99')).toEqual([]);
  });
});
