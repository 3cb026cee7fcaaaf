import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { tryPlan } from '#runs/grader/search/tryPlan.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile } from '../support.ts';
import plans from './savedPlans.json' with { type: 'json' };

/* Plans that a search once created. They are stored, because the same seed may create others after any change. */

const raft = findProgram('raft')!;
const open = (name: string) => compile(raft, readFileSync(`tests/programs/cases/raft-search/wrong-${name}.ts`, 'utf8'));
const play = (name: string, plan: unknown) => tryPlan(raft, plan as FaultPlan, open(name));

test('a rare endless loop is a bug, with its line', async () => {
  expect(await play('rare-endless-loop', plans.endlessLoop)).toMatchObject({ failure: { mistake: { line: 51 } } });
});

test.each(plans.messageLimit)('the plan with the seed $seed stops at the limit on messages', async (plan) => {
  expect(await play('acknowledges-before-saving', plan)).toMatchObject({ kind: 'skipped' });
});

test('the final wait is one step, however many leaders get a job during it', async () => {
  const outcome = await play('in-flight-flag-leaks', plans.stuckJob);
  const kinds = outcome.kind === 'failed' ? outcome.failure.steps.map(({ kind }) => kind) : [];
  expect(kinds.slice(7)).toEqual(['action', 'wait']);
});
