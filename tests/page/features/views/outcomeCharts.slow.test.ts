import { beforeAll, describe, expect, it } from 'vitest';
import { drawOutcomes } from '#engine/scene/result/outcomes/drawOutcomes.ts';
import type { OutcomeHistory } from '#engine/scene/result/outcomes/outcomeHistory.ts';
import { listOtherSettings } from '#engine/simulation/scenarios/fixRows.ts';
import { formatCommand } from '#engine/simulation/scenarios/formatCommand.ts';
import { getOutcomeReader, OutcomeReader } from '#page/features/views/Result/outcomes/outcomeReader.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { complete } from '#runs/forks/task.ts';
import { toPlayground } from '#runs/playback/playground.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { openLink, readCounterfactual, readScore } from '../../../runs/forks/support.ts';
import { STAGES } from '../../../support/legibleResult.ts';
import { openPlayground, PlaygroundDriver, SETUP_IDS } from '../../../support/playground/driver.ts';
import { createTestSession } from '../session/testSession.tsx';

const SECOND = 1_000_000;
const RETRIES = '#/play?s=sandbox-queue&r=3&do=set:failureProbability=0.5@9000,set:maxAttempts=5@20000&t=31000&e=6';

beforeAll(() => Promise.all(WORLD_IDS.map((world) => loadCatalogue(world))));

function read(player: PlaygroundDriver): OutcomeHistory {
  player.state.pause();
  return complete(getOutcomeReader(player.session).read(readCounterfactual(player)));
}

const readLabels = (player: PlaygroundDriver) => read(player).actions.map(({ label }) => label);

/** For each stage, the texts with the cursor at one time. */
const drawTexts = (history: OutcomeHistory, index: number) =>
  STAGES.map(({ size, minFontPx }) => {
    const { marks, drawCursor } = drawOutcomes(history, size, minFontPx);
    return [...marks, ...drawCursor(index)].flatMap(({ text }) => text ?? []);
  });

/** Reads the charts once, and then seeks to some of their times to read the meters. */
function expectAgreement(player: PlaygroundDriver): OutcomeHistory {
  const history = read(player);
  const last = history.times.length - 1;
  for (const index of [2, Math.floor(last / 2), last - 2, last]) {
    player.state.seek(history.times[index]!);
    const drawn = drawTexts(history, index);
    for (const meter of readScore(player).meters) {
      const { outcome, gauge } = meter;
      const { line, counterfactualLine } = gauge ?? meter;
      const series = history.series.find(({ label }) => label === outcome.label)!;
      const figures = [line, counterfactualLine].flatMap((points) => points.at(-1)?.[1] ?? []);
      expect(
        [series.values[index], series.counterfactualValues[index]].slice(0, figures.length),
        outcome.label,
      ).toEqual(figures);
      const [own, ...counterfactual] = figures.map((figure) =>
        gauge ? `${Math.round(100 * figure)}%` : formatOutcome(outcome, figure),
      );
      const words = [outcome.label, own, ...counterfactual.map((text) => `(${text})`)];
      for (const texts of drawn) expect(texts).toEqual(expect.arrayContaining(words));
    }
  }
  return history;
}

describe('the charts agree with the meters and the counterfactual', () => {
  it.each(SETUP_IDS)('in %s', (id) => {
    const player = openPlayground(id);
    const { buttons, sliders, fixes } = player.playground;
    const slider = sliders[0]!;
    player.slide(slider.id, player.readSlider(slider.id)!.max).wait(1).press(buttons[0]!.id).wait(5);
    const { row, option } = listOtherSettings(fixes, player.state.world, player.view.parameters)[0]!;
    const { actions, counterfactualLabels } = expectAgreement(player.choose(row.id, option.id).wait(6.1));
    expect(actions[0]!.label).toContain(`${slider.label}: `);
    expect(counterfactualLabels[0]).toContain(`Without “${row.label}: `);
  });

  it('after an edit in the past, and after its Undo', () => {
    const player = openLink(RETRIES);
    const original = JSON.stringify(read(player));
    player.state.seek(12 * SECOND);
    player.perform({ do: 'crash', target: 'worker-1' }).state.seek(31 * SECOND);
    expect(expectAgreement(player).actions[1]!.label).toBe('Kill worker 1');
    player.state.undo();
    player.state.seek(31 * SECOND);
    expect(JSON.stringify(expectAgreement(player))).toBe(original);
  });

  it('after Keep playing, where the scenario’s fault is not the user’s', () => {
    const { scenario, world } = createTestSession('broken-worker').getState();
    // A comparison can't become a playground.
    const { compare: _, ...single } = scenario;
    const player = new PlaygroundDriver(toPlayground(single, world, 8 * SECOND, single.parameters), 8 * SECOND);
    expectAgreement(player.wait(1).press('break-worker-2').wait(5));
    expect(readLabels(player)).toEqual(['Repair worker 2']);
  });
});

it.each([5, 25])('keeps the whole run and its counterfactual after a seek to %i s', (seconds) => {
  const player = openLink(RETRIES);
  player.state.seek(seconds * SECOND);
  const { times, playheadIndex, series } = read(player);
  const { values, counterfactualValues } = series.find(({ label }) => label === 'Lost')!;
  expect([times[playheadIndex], times.at(-1)]).toEqual([seconds * SECOND, 31 * SECOND]);
  expect([values.at(-1), counterfactualValues.at(-1)]).toEqual([8, 17]);
});

it('shows a preview if sampling is slow', () => {
  const player = openLink(RETRIES);
  const { times } = read(player);
  let nowMs = 0;
  const reader = new OutcomeReader(player.session, player.playground, () => (nowMs += 10));
  const previews: OutcomeHistory[] = [];
  expect(complete(reader.read(readCounterfactual(player), (preview) => previews.push(preview))).times).toEqual(times);
  expect(previews[0]!.times.length).toBeLessThan(times.length);
  expect(previews[0]!.times.at(-1)).toBe(times.at(-1));
});

describe('marks', () => {
  it('have the words of their controls', () => {
    const player = openPlayground('sandbox-uneven');
    player.press('break-worker-2').wait(1).press('break-worker-2').slide('slow', 3).choose('policy', 'shared');
    player.perform(...['dispatcher', 'worker-2'].map((to) => ({ do: 'cut', from: 'worker-1', to }))).wait(1);
    expect(readLabels(player)).toEqual([
      'Break worker 2',
      'Repair worker 2',
      'Slow worker: 3×',
      'Policy: Shared queue',
      'Cut 2 links of worker 1',
    ]);
  });

  it('name who acted in a room', () => {
    const player = openLink(RETRIES);
    player.session.setState({ otherActors: new Map([[20 * SECOND, 'Ada']]) });
    expect(readLabels(player)).toEqual(['Failure rate: 50%', 'Retries: Backoff (Ada)']);
  });

  it.each([2, 6, 40])('can all be read if there are %i close together', (count) => {
    const history = read(openLink(RETRIES));
    const actions = history.times.slice(0, count).map((atMicros, n) => ({ atMicros, label: `Restart worker ${n}` }));
    for (const [index, { label }] of actions.entries())
      for (const texts of drawTexts({ ...history, actions }, index)) expect(texts).toContain(label);
  });

  it.each([10, 31])('can all be read if 12 were made in a pause at %i s', (seconds) => {
    const labels = Array.from({ length: 12 }, (_, n) => `Restart worker ${n}`);
    const history = {
      ...read(openLink(RETRIES)),
      actions: labels.map((label) => ({ atMicros: seconds * SECOND, label })),
    };
    const { drawCursor } = drawOutcomes(history, STAGES[0]!.size, STAGES[0]!.minFontPx);
    const texts = history.times.flatMap((_, index) => drawCursor(index).map(({ text }) => text));
    expect(texts).toEqual(expect.arrayContaining(labels));
  });

  it.each([
    ['sandbox-uneven', 'brokenWorkers', [2], 'Break worker 2'],
    ['sandbox-uneven', 'brokenWorkers', [], 'Broken workers: none'],
    ['sandbox-retries', 'poisonItems', [11, 14], 'Poison jobs 11 and 14'],
    ['sandbox-stream', 'poisonItems', [15], 'Poison record 15'],
  ])('on the timeline of %s, don’t write %s = %j as a count', (id, parameter, value, words) => {
    expect(formatCommand({ do: 'set', parameter, value }, createTestSession(id).getState().world)).toBe(words);
  });
});
