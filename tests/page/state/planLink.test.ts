import { expect, test } from 'vitest';
import { encodeBlob, MAX_BLOB_BYTES } from '#engine/simulation/scenarios/blob.ts';
import type { Json } from '#engine/simulation/scenarios/types.ts';
import { createProgramLinks, readProgramLink } from '#page/state/programLink.ts';
import { splitFragment } from '#page/state/route.ts';
import { getLevelScenario } from '#runs/grader/programs/levels.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createPlan } from '../../support/faultPlans.ts';

const raft = findProgram('raft')!;
const world = getWorld(raft.world)!;
const plan = createPlan();
const level = raft.search!.toLevel(plan);
const code = '// mine';
const links = createProgramLinks(world, raft, { level, code, scenario: getLevelScenario(raft, level, plan.seed) });
const link = links.ok ? links.value.short : '';

const read = (text: string) => readProgramLink(world, raft, splitFragment(text).query);
const withPlan = (value: unknown) =>
  link.replace(/&plan=.*/, `&plan=${encodeBlob({ plan: value as Json }, splitFragment(link).query.get('d')!)}`);

test('a found run’s link has its plan', () => {
  expect(read(link)).toMatchObject({ value: { code, level: { plan }, scenario: { seed: plan.seed } } });
});

test.each([
  { fault: 'is missing', damaged: link.replace(/&plan=.*/, '') },
  { fault: 'is cut off', damaged: link.slice(0, -5) },
  { fault: 'is null', damaged: withPlan(null) },
  { fault: 'has an unknown move', damaged: withPlan({ ...plan, moves: [{ do: 'explode' }] }) },
  { fault: 'has too many moves', damaged: withPlan({ ...plan, moves: Array(2_000).fill({ do: 'heal' }) }) },
  { fault: 'unpacks to too much', damaged: withPlan('x'.repeat(MAX_BLOB_BYTES)) },
  { fault: 'has another seed', damaged: withPlan({ ...plan, seed: 1 }) },
])('a link whose plan $fault is refused, but keeps its code', ({ damaged }) => {
  expect(read(damaged)).toMatchObject({
    value: { code, level: { id: raft.freePlay.id }, problem: expect.any(String) },
  });
});
