import { describe, expect, it } from 'vitest';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { describeRow, isSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { getGap } from '#runs/forks/comparison.ts';
import { describeOffer } from '#runs/forks/help/describeHelp.ts';
import { listMoves } from '#runs/forks/help/moves.ts';
import type { Offer } from '#runs/forks/help/offers.ts';
import { openPlayground, type PlaygroundDriver, SETUP_IDS } from '../../support/playground/driver.ts';
import { askWhatHelps, getRun, openLink } from './support.ts';

const SLOW_WORKER = '#/play?s=sandbox-uneven&r=7&do=slow:worker-3;5@18182.816&t=39498.713&e=7';
const OVERLOAD = '#/play?s=sandbox-overload&r=7&do=set:arrivalRatePerSecond=6.5@18399.501&t=30815.6&e=7';

function readTrace({ session, state }: PlaygroundDriver): readonly TraceEntry[] {
  const entries: TraceEntry[] = [];
  session.history().replay(0, state.frame.eventCount, (entry) => void entries.push(entry));
  return entries;
}

function listEvidence(player: PlaygroundDriver, kind: string): readonly TraceEntry[] {
  const ids = player.askWhy()!.steps.flatMap(({ entryIds }) => entryIds);
  return readTrace(player).filter((entry) => ids.includes(entry.id) && entry.kind === kind);
}

describe.each(SETUP_IDS)('in %s', (preset) => {
  it('every fix has a cost, even if its trial shows none', () => {
    const player = openPlayground(preset);
    const { world, frame } = player.state;
    const fixes = listMoves(getRun(player), frame.view, frame.view.parameters).filter(({ kind }) => kind === 'fix');
    expect(fixes).not.toEqual([]);
    for (const move of fixes) {
      const offer = { moves: [move], effect: {}, endsState: true } as unknown as Offer;
      expect(describeOffer(offer, world.id).cost, move.name).toBeTruthy();
    }
  });

  it('every control has one sentence, which for a choice holds for all of its fixes', () => {
    for (const row of openPlayground(preset).playground.fixes) {
      expect(describeRow(row), row.id).toMatch(/^[^.]+\.$/);
      const purposes = new Set(row.options.flatMap(({ purpose }) => purpose ?? []));
      if (!isSwitch(row) && purposes.size > 1) expect(row.about, row.id).toBeDefined();
    }
  });
});

describe('with a slow worker', () => {
  it('the fix that saves 13 jobs stands above the one that saves 11, and the repair stays last', () => {
    const { offers } = askWhatHelps(openLink(SLOW_WORKER));
    expect(offers.map(({ effect }) => -getGap(effect.gain!))).toEqual([13, 11, 8]);
  });

  it('the steps cite the policy’s decision', () => {
    expect(listEvidence(openLink(SLOW_WORKER), 'jobDispatched')).toContainEqual(
      expect.objectContaining({ data: expect.objectContaining({ policy: 'roundRobin', to: 'worker-3' }) }),
    );
    expect(JSON.stringify(openLink(SLOW_WORKER).askWhy()!.steps)).toMatch(/round robin/i);
  });
});

describe('in an overload', () => {
  it('the stated capacity is what the workers finish', () => {
    const player = openLink(OVERLOAD);
    const stated = Number(JSON.stringify(player.askWhy()!.steps).match(/capacity\D+([\d.]+)/)![1]);
    const since = player.state.viewMicros - 10_000_000;
    const finished = readTrace(player).filter(({ kind, atMicros }) => kind === 'workFinished' && atMicros > since);
    expect(stated).toBeCloseTo(finished.length / 10, 0);
  });

  it('the steps cite each worker’s job, whose client has left', () => {
    const player = openLink(OVERLOAD);
    const left = readTrace(player).flatMap(({ kind, data }) => (kind === 'clientGaveUp' ? [data.itemId] : []));
    const starts = listEvidence(player, 'workStarted');
    expect(new Set(starts.map(({ address }) => address)).size).toBe(player.state.scenario.parameters.workers);
    for (const { data } of starts) expect(left).toContain(data.itemId);
  });
});
