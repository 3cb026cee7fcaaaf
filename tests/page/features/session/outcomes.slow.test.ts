import { expect, it } from 'vitest';
import { formatMs } from '#common/format/duration.ts';
import { getCaptionWindows } from '#engine/narration/captionWindow.ts';
import { getBands } from '#page/features/session/bands.ts';
import { WindowNarrator } from '#runs/analysis/windowNarrator.ts';
import { toPlayground } from '#runs/playback/playground.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { openLink } from '../../../runs/forks/support.ts';
import { getPlaygroundPreset, openPlayground, PlaygroundDriver } from '../../../support/playground/driver.ts';

/** A scenario after *Keep playing*, without its faults. */
function openHealthy(id: string): PlaygroundDriver {
  const scenario = getPlaygroundPreset(id);
  const script = scenario.script.filter((entry) => entry.do === 'elect');
  return new PlaygroundDriver(toPlayground({ ...scenario, script }, getWorld(scenario.world)!, 0, scenario.parameters));
}

it.each([
  'sandbox-queue',
  'sandbox-balancer',
  'signal-ignored',
  'three-continents',
  'kill-the-coordinator',
  'slow-disk',
  'dotnet-auto-commit',
])('a healthy run of %s does not warn', (id) => {
  const player = openHealthy(id);
  for (let count = 0; count < 12; count++) expect(player.wait(2.5).status).toBe('');
});

it.each([
  ['s=sandbox-balancer&set=maxAttempts:3,processingMs:3500&t=15000', 'duplicates'],
  ['s=sandbox-raft&set=workload:readsAndWrites,readMode:stale&t=1500', 'staleReads'],
  ['s=sandbox-exactly-once&set=failureProbability:1,maxReceiveCount:1&t=3000', 'deadLetters'],
  ['s=sandbox-reads&set=delivery:exactlyOnce&do=partition:client-1/rest@900&t=1500', 'clientWaitMs'],
  ['s=sandbox-counter&set=apps:3,isolation:repeatableRead,notifying:inTransaction&t=20000', 'duplicates'],
])('%s warns of %s, which its set-up is not about', (query, id) => {
  const player = openLink(`#/play?${query}&e=7`);
  const { tone, troubles } = player.read();
  const outcome = troubles.find((trouble) => trouble.id === id);
  expect([tone, outcome?.id]).toEqual(['alarm', id]);
  expect(player.askWhy(undefined, outcome)!.steps).not.toEqual([]);
});

it('shows no green tick just after a violation that no outcome counts', () => {
  const player = openHealthy('retry-topic');
  player.waitFor(() => player.state.frame.invariants.some(({ verdict }) => verdict.kind === 'broken'));
  expect(player.read().tone).not.toBe('calm');
});

it.each([
  ['video-rhythm', /jobs served$/],
  ['transfer', /requests answered$/],
])('%s names its own kind of work', (id, text) => {
  expect(openHealthy(id).playground.outcomes[0]!.describe!(2)).toMatch(text);
});

it('keeps the same outcomes through an edit and a copy of the run', () => {
  const player = openPlayground('sandbox-raft').slide('delay', 60);
  expect(new PlaygroundDriver(structuredClone(player.state.scenario)).playground).toBe(player.playground);
});

it.each([
  's=sandbox-raft&do=crash:leader@900&t=2000',
  's=kill-the-leader&do=crash:leader@900&until=3000&t=2000',
  's=sandbox-raft&do=partition:server-5/rest@900,crash:server-5@1000&t=2000',
  's=sandbox-raft&do=pause:server-5@900,crash:server-5@1000&t=2000',
  's=sandbox-leader&do=crash:leader@8000&t=20000',
  's=sandbox-leader&do=pause:coordinator-1@8000,crash:coordinator-1@9000&t=20000',
  's=kill-the-coordinator-scripted&t=13000',
])('in %s, the caption, the timeline and the meter agree on the time without a leader', (query) => {
  const player = openLink(`#/play?${query}&e=7`);
  const { scenario, world, frame } = player.state;
  const gap = getBands(world, frame).findLast(({ kind }) => kind === 'nobody')!;
  const duration = formatMs((gap.toMicros! - gap.fromMicros) / 1_000);
  const { outcome, line } = player.read().meters.find((meter) => meter.outcome.id === 'leaderlessMs')!;
  expect(formatOutcome(outcome, line.at(-1)![1])).toBe(duration);
  const narrator = new WindowNarrator(scenario, world);
  const captions = getCaptionWindows(scenario, scenario.speed, gap.toMicros!).flatMap(
    (window) => narrator.narrate(scenario, window)!,
  );
  // The lease playground's caption names the expired lease instead, because a phone has no room for both.
  const expected = query.includes('sandbox-leader') ? 'lease expired' : `for ${duration}.`;
  expect(captions.map(({ text }) => text).join(' ')).toContain(expected);
});
