import { describe, expect, it } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { type FixRow, getStrength, readOption } from '#engine/simulation/scenarios/fixRows.ts';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { createScoreReader } from '#page/features/session/score/scoreReading.ts';
import type { CounterfactualResult } from '#runs/forks/counterfactual/counterfactual.ts';
import { listEntries } from '#runs/forks/counterfactual/fixChange.ts';
import { selectEffect } from '#runs/forks/effect.ts';
import type { Offer } from '#runs/forks/help/offers.ts';
import { tryOffer } from '#runs/forks/help/tryOffer.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import { canBePlayground, toPlayground } from '#runs/playback/playground.ts';
import { takeSample } from '#runs/playback/scoreboard.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { freshUncheckedRun } from '../../support/freshRun.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { getPlayground, openPlayground, PlaygroundDriver, SETUP_IDS } from '../../support/playground/driver.ts';
import { actAtRandom, createRandom } from '../../support/playground/randomAction.ts';
import { askWhatHelps, readCounterfactual, readScore } from './support.ts';

const COUNTERFACTUAL_COUNT = IS_FULL_SWEEP ? 20 : 10;

function* playAtRandom(preset: string, subject: string, actions: number) {
  const random = createRandom(`${subject} ${preset}`);
  const player = openPlayground(preset);
  for (let count = 0; count < actions; count++) {
    actAtRandom(player, random);
    player.state.play();
    yield player.wait(6 * random());
  }
}

/** Call it after *Try it*. It reads the rows from the run's settings, and not from what the moves say of themselves. */
function listWeakenedRows({ playground, session }: PlaygroundDriver, { from }: Offer, after: Parameters) {
  const before = session.history().peek(from.atMicros).view.parameters;
  const changes = playground.fixes.map((row) => {
    const [old, chosen] = [before, after].map((parameters) => readOption(row, parameters));
    return { row, rise: old && chosen ? getStrength(chosen) - getStrength(old) : 0 };
  });
  const isReplaced = ({ against }: FixRow) => changes.some(({ row, rise }) => rise > 0 && row.against === against);
  return changes.filter(({ row, rise }) => rise < 0 && !isReplaced(row)).map(({ row }) => row.id);
}

/** The sentences for the win's gain and cost name the gap between the two figures on the meter. Returns 0 or 1. */
function checkWin(player: PlaygroundDriver): number {
  // While a run plays, the page reads every figure at the counterfactual's latest sample.
  const counterfactual = readCounterfactual(player);
  const { win, meters } = createScoreReader(
    player.session,
    player.playground,
  )(counterfactual?.end ? undefined : counterfactual);
  if (win === undefined) return 0;
  const [lead, other] = win.kind === 'helped' ? [win.gain, win.cost] : [win.cost, win.gain];
  const claims = [
    [win.headline, lead],
    [win.brief, lead],
    [win.detail, other],
  ] as const;
  for (const [sentence, difference] of claims) {
    if (difference === undefined) continue;
    const { outcome, line, counterfactualLine } = meters.find(({ outcome }) => outcome === difference.outcome)!;
    const gap = Math.abs(line.at(-1)![1] - counterfactualLine.at(-1)![1]);
    // A count must be exact. Two times are each rounded to milliseconds, so their gap can round either way.
    const roundedGaps = [Math.floor(gap), Math.ceil(gap)].map((rounded) => formatOutcome(outcome, rounded));
    // The change's name can have a number too.
    const claim = sentence!.replace(/^.* (?:has|have|helped:|backfired:) /, '');
    expect(/\d[\d,.]*(?<![,.])(?: m?s\b)?/.exec(claim)?.[0], `${sentence} ${toLink(player)}`).toBeOneOf(roundedGaps);
  }
  return 1;
}

const toLink = ({ state: { scenario, viewMicros } }: PlaygroundDriver): string =>
  `${writeLink(scenario, {}, catalogue)}&t=${viewMicros / 1_000}`;

/** Returns how many offers it has checked, and leaves the run as it was. */
function checkOffers(player: PlaygroundDriver, checksCounterfactual = false): number {
  const reading = player.read();
  if (!reading.asked && !reading.condition) return 0;
  const { world, viewMicros } = player.state;
  const { offers, help, question } = askWhatHelps(player);
  const link = toLink(player);
  expect(offers.length, `at most three offers: ${link}`).toBeLessThanOrEqual(3);
  for (const offer of offers) {
    const asked = offer.differences.find(({ outcome }) => outcome === question.asked);
    expect(asked?.gain ?? 0, `no offer worsens the asked outcome: ${link}`).toBeGreaterThanOrEqual(0);
    tryOffer(player.session, offer);
    const fresh = freshUncheckedRun(world, player.state.scenario, offer.to.atMicros);
    expect(takeSample(world, player.playground.outcomes, fresh).values, `Try it reproduces its offer: ${link}`).toEqual(
      offer.to.values,
    );
    const after = freshUncheckedRun(world, player.state.scenario, offer.from.atMicros + 1_000).view.parameters;
    expect(listWeakenedRows(player, offer, after), `no offer weakens a safeguard: ${link}`).toEqual([]);
    if (offer === offers[0] && checksCounterfactual) {
      while (player.state.untilMicros < offer.to.atMicros) player.wait(5);
      player.state.seek(offer.to.atMicros);
      const counterfactual = readCounterfactual(player);
      checkWin(player);
      expect(
        counterfactual?.counterfactualSamples.at(-1)?.values,
        `the counterfactual equals the run without the offer: ${link}`,
      ).toEqual(help!.untouched.to.values);
      // Undoing the fault is offered even without a gain. An offer's `effect` may leave out an internal gain.
      expect(
        selectEffect(counterfactual!.differences).gain !== undefined,
        `the first offer earns its gain: ${link}`,
      ).toBe(selectEffect(offer.differences).gain !== undefined);
    }
    player.state.undo();
    player.state.seek(viewMicros);
  }
  return offers.length;
}

it.each(SETUP_IDS)('every fix of %s says what it is for', (preset) => {
  const options = getPlayground(preset).fixes.flatMap(({ options }) => options);
  expect(options.filter(({ improves, purpose }) => improves && !purpose)).toEqual([]);
});

describe.each(SETUP_IDS)('under random play in %s', (preset) => {
  it('an offer, Try it, the counterfactual and the meters agree', () => {
    let checked = 0;
    for (const player of playAtRandom(preset, 'offers', 60)) {
      checked += checkOffers(player, true);
      if (checked >= 8) break;
    }
    expect(checked).toBeGreaterThan(0);
  });

  it('the number in the win’s sentence is the gap on its meter', () => {
    let checked = 0;
    for (const player of playAtRandom(preset, 'wins', 60)) {
      checked += checkWin(player.wait(5));
      if (checked === 5) break;
    }
    expect(checked).toBeGreaterThan(0);
  });

  it('the counterfactual equals its link’s counterfactual', () => {
    const toData = (result?: CounterfactualResult) =>
      result && [result.samples, result.counterfactualSamples, result.end];
    let checked = 0;
    for (const player of playAtRandom(preset, 'links', 60)) {
      const { scenario, viewMicros } = player.state;
      const link = readLink(writeLink(scenario, {}, catalogue), catalogue);
      if (!link.ok) throw new Error(link.problem.sentence);
      const result = readCounterfactual(player);
      expect(toData(result)).toEqual(toData(readCounterfactual(new PlaygroundDriver(link.value.scenario, viewMicros))));
      if (result !== undefined && ++checked === COUNTERFACTUAL_COUNT) break;
    }
    expect(checked).toBeGreaterThan(0);
  });

  it('the counterfactual equals a fresh run without the change, unless the leaders differ', () => {
    let checked = 0;
    for (const player of playAtRandom(preset, 'fresh', 60)) {
      const result = readCounterfactual(player);
      if (result === undefined) continue;
      const { scenario, world } = player.state;
      const { atMicros } = result.change;
      const later = scenario.script.filter((entry) => getEntryMicros(entry) >= atMicros);
      const omitted = listEntries(result.change).map((entry) => JSON.stringify(entry));
      const script = scenario.script.filter((entry) => !omitted.includes(JSON.stringify(entry)));
      const last = result.counterfactualSamples.at(-1)!;
      const fresh = freshUncheckedRun(world, { ...scenario, script }, 0);
      const haveSameLeaders = later
        .map(getEntryMicros)
        .filter((micros) => micros <= last.atMicros)
        .every((micros) => {
          fresh.runUntil(micros - 1);
          const [own, other] = [player.session.history().peek(micros - 1), fresh].map(({ view }) =>
            world.kernel.resolveRole('leader', view, () => 0),
          );
          return own === other;
        });
      if (!haveSameLeaders) continue;
      fresh.runUntil(last.atMicros);
      expect(takeSample(world, player.playground.outcomes, fresh).values).toEqual(last.values);
      expect(
        takeSample(world, player.playground.outcomes, player.session.history().peek(last.atMicros)).values,
      ).toEqual(result.samples.at(-1)!.values);
      if (++checked === COUNTERFACTUAL_COUNT) break;
    }
    expect(checked).toBeGreaterThan(0);
  });
});

it('Try it reaches every metric after Keep playing, where the script’s recoveries are still to come', () => {
  let checked = 0;
  for (const scenario of catalogue.presets.filter((preset) => canBePlayground(preset) && preset.script.length > 1)) {
    const world = getWorld(scenario.world)!;
    const atMicros = Math.max(0, getEntryMicros(scenario.script.at(-1)!) - 1_000);
    const { parameters } = freshUncheckedRun(world, scenario, atMicros).view;
    checked += checkOffers(new PlaygroundDriver(toPlayground(scenario, world, atMicros, parameters), atMicros));
  }
  expect(checked).toBeGreaterThan(5);
});

it('has no counterfactual after the restart until the next change, and still moves a slider back to the preset’s value', () => {
  const player = openPlayground('sandbox-queue').flip('idempotent');
  player
    .wait(30 * 60 - 10)
    .slide('load', 6)
    .flip('dlq')
    .wait(1);
  expect(readCounterfactual(player)).toBeDefined();
  expect(player.wait(30).state.scenario.script).toEqual([]);
  expect(readCounterfactual(player)).toBeUndefined();
  expect(askWhatHelps(player).titles).toContain('Set “Load” to 1.5 jobs/s');
  expect(readScore(player.flip('workers').wait(20)).win!.gain).toBeDefined();
});
