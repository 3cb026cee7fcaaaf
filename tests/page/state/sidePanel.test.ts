import { describe, expect, test, vi } from 'vitest';
import { createActor } from 'xstate';
import { type SidePanelEvent, sidePanelMachine } from '#page/state/sidePanel/sidePanel.machine.ts';

const COVERS = ['why', 'card', 'details', 'analysis'] as const;
const RUN = { title: 'the open run' };
const noEffect = () => () => {};

const why = (rest = {}) => ({ type: 'why.open', query: { id: 1 }, effect: noEffect, ...rest });
const card = (kind: string, rest = {}) => ({ type: 'card.open', card: { kind }, effect: noEffect, ...rest });
const analysis = { type: 'analysis.open', query: {}, effect: noEffect };
const details = { type: 'details.open', details: { tab: 'story' } };
const pausingCard = card('message', { pausesRun: true });

function run(events: readonly unknown[]) {
  const actor = createActor(sidePanelMachine).start();
  let resumes = 0;
  actor.on('resume', () => resumes++);
  for (const event of events) actor.send((typeof event === 'string' ? { type: event } : event) as SidePanelEvent);
  const { value, context } = actor.getSnapshot();
  const open: string[] = [...COVERS, 'sheet' as const].filter((region) => value[region] === 'open');
  return { open, pausedBy: value.pausedBy, context, resumes };
}

describe('the side panel', () => {
  test.each([
    ['an answer covers a card and Details', [details, card('job'), why()], ['why', 'card', 'details']],
    ['the card returns when the answer closes', [card('job'), why(), 'why.close'], ['card']],
    ['a card replaces an answer', [why(), card('job')], ['card']],
    ['Details replaces an answer and a card', [card('job'), why(), details], ['details']],
    ['the page discards Details under an answer', [details, why(), 'details.discard'], ['why']],
    ['a fault sweep replaces only an answer', [details, why(), analysis], ['details', 'analysis']],
    ['the sheet replaces every cover', [details, card('job'), why(), 'sheet.open'], ['sheet']],
    ['a link to a dare keeps its card', [card('job'), { type: 'sheet.prepare', tab: 'dares' }], ['card', 'sheet']],
    ['going back keeps a fault sweep', [analysis, details, card('job'), 'uncover'], ['analysis']],
  ])('%s', (_, events, open) => {
    const result = run(events);
    expect(result.open).toEqual(open);
    for (const cover of COVERS) expect(result.context[cover] !== undefined, cover).toBe(result.open.includes(cover));
  });

  test.each([
    ['resumes when the card that paused the run closes', [pausingCard, 'card.close'], 1],
    ['resumes after another card has replaced it', [pausingCard, card('job'), 'card.close'], 1],
    ['resumes after an answer has covered it', [pausingCard, why(), 'uncover'], 1],
    [
      'resumes when a card that took over from an answer closes',
      [why({ pausedRun: RUN }), card('message'), 'card.close'],
      1,
    ],
    ['resumes only once', [pausingCard, 'card.close', card('job'), 'card.close'], 1],
    ['stays paused if the card did not pause the run', [card('message'), 'card.close'], 0],
    ['stays paused after a step', [pausingCard, card('step'), 'card.close'], 0],
    ['stays paused after a seek', [pausingCard, 'playhead.move', 'card.close'], 0],
    ['stays paused if the page discards the card', [pausingCard, 'card.discard', card('job'), 'card.close'], 0],
  ])('%s', (_, events, resumes) => {
    expect(run(events)).toMatchObject({ resumes, pausedBy: 'nobody' });
  });

  test('remembers the run that an answer paused until the last answer has closed', () => {
    const events = [why({ pausedRun: RUN }), why(), analysis, 'analysis.close'];
    expect(run(events)).toMatchObject({ pausedBy: 'answer', context: { pausedRun: RUN } });
    expect(run([...events, 'answers.finish'])).toMatchObject({ pausedBy: 'nobody', context: { pausedRun: undefined } });
  });

  test('keeps a task from card to card, and drops it with the last one', () => {
    const events = [card('job'), { type: 'card.setTask', task: 'Find the copy' }, card('message')];
    expect(run(events).context.task).toBe('Find the copy');
    expect(run([...events, 'card.close']).context.task).toBeUndefined();
  });

  test('cleans up after a cover before the next one starts', () => {
    const log: string[] = [];
    const effect = (name: string) => () => {
      log.push(`start ${name}`);
      return () => log.push(`stop ${name}`);
    };
    run([why({ effect: effect('why') }), card('job', { effect: effect('a') }), card('job', { effect: effect('b') })]);
    expect(log).toEqual(['start why', 'stop why', 'start a', 'stop a', 'start b']);
  });

  test('reports an effect that throws, and goes on working', () => {
    const report = vi.spyOn(console, 'error').mockImplementation(() => {});
    const error = new Error('no worker');
    const effect = () => {
      throw error;
    };
    expect(run([why({ effect }), details, card('job')]).open).toEqual(['card', 'details']);
    expect(report).toHaveBeenCalledWith(error);
    report.mockRestore();
  });
});
