import { isObject } from '#common/utils/values.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Json } from '#engine/simulation/scenarios/types.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { getProgramKey } from './programProgress.ts';
import { isString, readStored, writeStored } from './storage.ts';

/** A plan that *Find bugs* has found. `sentence` says what went wrong at the time. */
export type OwnTest = { readonly plan: FaultPlan; readonly sentence: string };

/** Each *Run* tries them all. */
export const MAX_OWN_TESTS = 20;
export const MAX_TEST_SENTENCE_LENGTH = 1_000;

const NONE: readonly never[] = [];

/** The same faults under another seed are the same test. */
export const getTestKey = (plan: object): string => sortedJson({ ...plan, seed: 0 } as Json);

export const getTestsKey = (programId: string): string => getProgramKey(programId, 'tests');

/** With the items that this version can't read, which must survive. */
const readItems = ({ id }: Program): readonly unknown[] => readStored(getTestsKey(id), Array.isArray) ?? NONE;

function parseTest({ search }: Program, item: unknown): OwnTest | undefined {
  if (!isObject(item) || !isString(item.sentence)) return undefined;
  const plan = search?.checkPlan(item.plan);
  return plan?.ok ? { plan: plan.value, sentence: item.sentence } : undefined;
}

const parsedLists = new WeakMap<readonly unknown[], readonly OwnTest[]>();

/** Oldest first. Returns the identical list while the stored text is unchanged. */
export function readOwnTests(program: Program): readonly OwnTest[] {
  const items = readItems(program);
  const tests = parsedLists.get(items) ?? items.flatMap((item) => parseTest(program, item) ?? []);
  parsedLists.set(items, tests);
  return tests;
}

/** -1 if the plan isn't one of the tests. */
export const indexOfTest = (tests: readonly OwnTest[], plan: FaultPlan): number =>
  tests.findIndex((test) => getTestKey(test.plan) === getTestKey(plan));

/** Does nothing if the plan is kept already, or if the list is full. It never evicts a test. */
export function addOwnTest(program: Program, { plan, sentence }: OwnTest): void {
  const tests = readOwnTests(program);
  if (indexOfTest(tests, plan) >= 0 || tests.length >= MAX_OWN_TESTS) return;
  const added = { plan, sentence: sentence.slice(0, MAX_TEST_SENTENCE_LENGTH) };
  writeStored(getTestsKey(program.id), [...readItems(program), added]);
}

export function removeOwnTest(program: Program, plan: FaultPlan): void {
  const kept = readItems(program).filter((item) => {
    const test = parseTest(program, item);
    return test === undefined || getTestKey(test.plan) !== getTestKey(plan);
  });
  writeStored(getTestsKey(program.id), kept.length > 0 ? kept : undefined);
}
