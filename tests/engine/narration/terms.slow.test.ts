import { describe, expect, test } from 'vitest';
import { findMentions } from '#engine/scene/mentions.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { createWorkerHandler } from '#runs/analysis/worker.ts';
import { createSession } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { runCli } from '../../support/runCli.ts';
import { LAPTOP, runTo } from '../scene/support.ts';

const getPreset = (id: string) => catalogue.presets.find(({ preset }) => preset === id)!;

test.each([
  ['Worker 2 has 3 jobs.', 'Node 2 has 3 pods.'],
  ['The load balancer’s workers', 'The scheduler’s nodes'],
  ['Change “Workers” and `job`.', 'Change “Nodes” and `job`.'],
  ['A coworker of worker-2 is jobless.', 'A coworker of worker-2 is jobless.'],
])('terms reword “%s” as “%s”', (text, expected) => {
  expect(applyTerms({ terms: { worker: 'node', job: 'pod', 'load balancer': 'scheduler' } }, text)).toBe(expected);
});

describe.each([
  {
    id: 'pending-pod',
    target: 'worker-2',
    says: /node 2 crashe/i,
    never: /\b(?:worker \d|job \d|load balancer)/i,
  },
  { id: 'lease-stolen', target: 'coordinator', says: /the lease store crashe/i, never: /coordinator/i },
])('after a crash in $id', ({ id, target, says, never }) => {
  test.each([
    ['the event log', ['tell']],
    ['“Why?”', ['why', '--about', target, '--at', '14s']],
  ])('%s uses the names of the picture', async (_, [command, ...options]) => {
    const { stdout } = await runCli([command!, `#/play?s=${id}&do=crash:${target}@12000`, ...options]);
    expect(stdout).toMatch(says);
    expect(stdout).not.toMatch(never);
  });

  test('the captions use the names of the picture', () => {
    const preset = getPreset(id);
    const script = [...preset.script, { atMs: 12_000, do: 'crash', target }].toSorted((a, b) => a.atMs - b.atMs);
    let text = '';
    const handle = createWorkerHandler(getWorld, (response) => {
      if (response.kind === 'narrated') text = response.captions.map((caption) => caption.text).join('\n');
    });
    handle({ kind: 'narrate', id: 1, scenario: { ...preset, script }, speed: 1, isAuto: true });
    expect(text).toMatch(says);
    expect(text).not.toMatch(never);
  });
});

test('menus and buttons follow the setting that turns workers into nodes', () => {
  const session = createSession({ world: getWorld('distribution')!, scenario: getPreset('pending-pod'), now: () => 0 });
  const getLabels = () => {
    const { world } = session.getState();
    return [withDisplayNames(world, 'worker-2'), world.actions.find(({ id }) => id === 'kill-worker')!.label];
  };
  expect(getLabels()).toEqual(['node 2', 'Kill a node']);
  session.getState().setParameter('nodeCpus', 0);
  expect(getLabels()).toEqual(['worker 2', 'Kill a worker']);
});

test('a comparison of nodes with workers keeps the usual terms', () => {
  const world = getWorld('distribution')!;
  const compare = { first: { label: 'Nodes' }, second: { label: 'Workers', parameters: { nodeCpus: 0 } } };
  expect(withTerms(world, { ...getPreset('pending-pod'), compare })).toBe(world);
});

describe.each([
  { id: 'pending-pod', says: /\bpods?\b/, never: /\b(?:worker|job|load balancer|video|photo)s?\b(?!-)/i },
  { id: 'lease-stolen', says: /\bshard 2\b/, never: /\b(?:partition|(?:un)?commit|worker|job)/i },
  { id: 'defaults-event-hubs', says: /\bpartition 2\b/, never: /\b(?:shard|(?:un)?commit|worker|job)/i },
])('$id', ({ id, says, never }) => {
  test('has its own terms in settings, charts, guarantees and the headline', () => {
    const scenario = getPreset(id);
    const session = createSession({ world: getWorld(scenario.world)!, scenario, now: () => 0 });
    session.getState().seek(scenario.untilMs * 1_000);
    const { world, frame } = session.getState();
    const texts = [
      ...world.parameters
        .filter(({ selectsTerms }) => !selectsTerms)
        .flatMap(({ label, sentence }) => [label, sentence]),
      ...frame.series().flatMap(({ chart, label }) => [chart, label]),
      ...[...frame.metrics.values()].map(({ label }) => label),
      ...frame.invariants.flatMap(({ title, verdict }) => [title, verdict.kind === 'kept' ? '' : verdict.because]),
      world.headline('revocations', frame.metrics),
    ];
    expect(texts.join('\n')).toMatch(says);
    expect(texts.filter((text) => never.test(text))).toEqual([]);
  });
});

test('Kinesis has shards in its picture, and still network partitions', () => {
  const scenario = getPreset('lease-stolen');
  const world = withTerms(getWorld('streams')!, scenario);
  const mentions = findMentions('Consumer 2 takes shard 3.', world);
  const { scene } = runTo(scenario, 12_000).draw(LAPTOP, false, { terms: world.terms, mentions });
  const texts = JSON.stringify([scene.nodes, scene.staticObjects])
    .match(/"text":"[^"]*"/g)!
    .join();
  expect(texts).toContain('shard 3');
  expect(texts).not.toMatch(/partition|commit/);
  expect(mentions.has('partition 3')).toBe(true);
  expect(applyTerms(world, 'The network partition ended.')).toBe('The network partition ended.');
});
