import { describe, expect, it } from 'vitest';
import type { Viewport } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createSession } from '#runs/playback/session.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { cloudScenarios } from '#worlds/shared-state/library/cloud.ts';
import { findLayoutProblems } from './layoutProblems.ts';
import { createViewport, getLegendTexts, getPreset, getTexts, runTo } from './support.ts';

const world = getWorld('shared-state')!;

/** A comparison's stage, measured in Chromium. */
const VIEWPORTS = {
  'a laptop': createViewport(1014, 438),
  'half a laptop': createViewport(507, 408),
  'a phone': { ...createViewport(390, 290), isPhone: true, isUpright: true },
};
const LAPTOP = VIEWPORTS['a laptop'];

const broken = (id: string) => getSideScenario(getPreset(id), 'first');
const fixed = (id: string) => getSideScenario(getPreset(id), 'second');
const getTerms = ({ parameters, preset }: Scenario) => world.getTerms?.(parameters, preset);

function look(scenario: Scenario, viewport: Viewport, atMs = scenario.untilMs) {
  const { scene } = runTo(scenario, atMs).draw(viewport, true, { terms: getTerms(scenario) });
  const node = (address: string) => scene.nodes.find((other) => other.address === address)!;
  /** A node's texts, and the keys of its symbols in angle brackets. */
  const text = (address: string) =>
    node(address)
      .marks.flatMap(({ key, text }) => (key ? `<${key}>` : (text ?? [])))
      .join('|');
  return { node, text };
}

describe.each(Object.entries(VIEWPORTS))('cloud databases on %s', (_, viewport) => {
  it('marks the read at the copy that lacks item 2, until the run ends', () => {
    const { text } = look(broken('dynamodb-read'), viewport, 10_200);
    expect(text('database')).toMatch(/leader.*<job 2>\|saved\|replica.*<job 2 again>.*<read here[^|]*\|not here yet/);
    expect(text('worker')).toContain('GetItem(2)|replica: no item');
    expect(look(broken('dynamodb-read'), viewport).text('database')).toMatch(/replica.*<read here.*too late/);
    expect(look(fixed('dynamodb-read'), viewport).text('database')).not.toMatch(/replica.*<read here/);
  });

  it('keeps the token with job 2, and says that the replica refused its read', () => {
    const { text } = look(fixed('cosmos-session'), viewport, 10_200);
    expect(text('broker')).toMatch(/<job 2>\|(session )?token/);
    expect(text('worker')).toContain('job 2 + token');
    expect(text('database')).toMatch(/<job 2>.*<read here.*replica.*<job 2 again>\|(read )?refused\|/);
    expect(look(broken('cosmos-session'), viewport, 10_200).text('broker')).not.toContain('token');
  });

  it('draws 14 and 12 equally large, and strikes the first out at the failover', () => {
    const before = look(broken('geo-failover'), viewport, 5_400);
    expect(before.text('database')).toContain('primary|14 likes|geo-secondary|12 likes|2 behind');
    const { text, node } = look(broken('geo-failover'), viewport);
    expect(text('database')).toMatch(/14 likes\|<struck out>.*12 likes\|should be 14.*13:[^|]*lost.*14:[^|]*lost/);
    const [first, second] = node('database').marks.filter(({ text }) => text?.endsWith(' likes'));
    expect(first!.attributes.fontSize).toBe(second!.attributes.fontSize);
    expect(look(fixed('geo-failover'), viewport).text('database')).not.toMatch(/lost|should be/);
  });

  it('shows 11 on both copies while COMMIT has no reply, and then the repeated like', () => {
    for (const atMs of [3_200, 6_000]) {
      const { text } = look(broken('rds-failover'), viewport, atMs);
      expect(text('database')).toMatch(/primary\|11 likes.*standby\|11 likes/);
      expect(text('app-1')).toContain('COMMIT|no reply');
    }
    expect(look(broken('rds-failover'), viewport).text('database')).toMatch(
      /should be 11.*11: no reply.*12: .*same like/,
    );
    expect(look(fixed('rds-failover'), viewport).text('app-1')).toContain('key exists');
  });

  it('sends app 2 back to line 1, while its email stays in the mailbox', () => {
    const { text } = look(broken('transaction-retry'), viewport, 3_200);
    expect(text('app-2')).toMatch(/runs again.*aborted\|<jump>/);
    expect(text('app-1')).not.toContain('<jump>');
    expect(text('result-store')).toMatch(/^mailbox.*<envelope.*app 1\|<envelope.*app 2$/);
    const countEnvelopes = (scenario: Scenario) =>
      look(scenario, viewport)
        .text('result-store')
        .match(/<envelope/g)?.length;
    expect([broken('transaction-retry'), fixed('transaction-retry')].map(countEnvelopes)).toEqual([3, 2]);
  });

  it('restarts a container after exit 0, and piles its collages up', () => {
    const always = look(broken('run-once-container'), viewport);
    expect(always.text('app-1')).toMatch(/exit 0: restarts.*<jump>/);
    expect(always.node('result-store').cards).toHaveLength(3);
    const onFailure = look(fixed('run-once-container'), viewport);
    expect(onFailure.text('app-1')).toMatch(/exit 0: Terminated[^<]*$/);
    expect(onFailure.node('result-store').cards).toHaveLength(1);
  });
});

it('describes the copies and the mailbox for screen readers', () => {
  expect(look(broken('dynamodb-read'), LAPTOP, 10_200).node('database').state).toMatch(
    /replica: .*item 2 \(not here yet, read here/,
  );
  expect(look(broken('geo-failover'), LAPTOP).node('database').state).toMatch(
    /14 likes, failed; new primary: 12 likes/,
  );
  expect(look(broken('transaction-retry'), LAPTOP).node('result-store')).toMatchObject({
    name: 'Mailbox',
    state: '3 emails',
  });
});

it.each([
  ['cosmos-session', 'read refused'],
  ['dynamodb-read', 'replication'],
  ['transaction-retry', 'starts again'],
  ['transaction-retry', 'email'],
])('outside a comparison, the legend of %s names “%s”', (id, label) => {
  expect(getLegendTexts(runTo(fixed(id), 10_200).draw(LAPTOP).scene)).toContain(label);
});

it.each([
  ['dynamodb-read', '1 left undone', '0 left undone'],
  ['geo-failover', '4 added · 2 lost', '4 added · 0 lost'],
  ['rds-failover', '1 like · 1 duplicate', '1 like · 0 duplicates'],
  ['transaction-retry', '2 likes · 3 emails', '2 likes · 2 emails'],
  ['run-once-container', '3 collages', '1 collage'],
])('the headlines of %s tell its sides apart', (id, ...expected) => {
  const headlines = [broken(id), fixed(id)].map((scenario) => {
    const session = createSession({ world, scenario, now: () => 0 });
    session.getState().seek(msToMicros(scenario.untilMs));
    return world.headline(scenario.headline!, session.getState().frame.metrics, true);
  });
  expect(headlines).toEqual(expected);
});

function findProblems(scenario: Scenario): string[] {
  const { run, draw } = runTo(scenario, 0);
  const problems: string[] = [];
  for (let atMs = 0; atMs <= scenario.untilMs; atMs += 1_700) {
    run.runUntil(msToMicros(atMs));
    for (const [name, viewport] of Object.entries(VIEWPORTS)) {
      const { scene, layout } = draw(viewport, true, { terms: getTerms(scenario) });
      const texts = scene.nodes.flatMap(({ marks, state, holds }) => [...getTexts(marks), state, holds]);
      const found = [
        ...findLayoutProblems(scene, layout, run.view, { ...viewport, leastPx: 12, discPx: 0 }),
        ...texts.filter((text) => /undefined|NaN/.test(text)),
      ];
      problems.push(...found.map((problem) => `${name} at ${atMs} ms: ${problem}`));
    }
  }
  return problems;
}

it.each(cloudScenarios)(
  '$preset stays legible, also without its service, with more apps and through a crash',
  ({ preset }) => {
    const crash = [
      { atMs: 6_000, do: 'crash', target: 'database' },
      { atMs: 8_000, do: 'restart', target: 'database' },
    ];
    for (const side of SIDES) {
      const scenario = getSideScenario(getPreset(preset!), side);
      const parameters = { ...scenario.parameters, service: 'none', apps: 3, inbox: true };
      expect(findProblems(scenario)).toEqual([]);
      expect(findProblems({ ...scenario, parameters, script: [...scenario.script, ...crash] })).toEqual([]);
    }
  },
);
