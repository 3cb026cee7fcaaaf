import { expect, test } from 'vitest';
import { type FixCode, getStacksWithCode } from '#engine/recipes/fixCode.ts';
import { RECIPES } from '#engine/recipes/index.ts';
import { getPreview } from '#engine/recipes/preview.ts';
import type { TechStack } from '#engine/recipes/techStack.ts';
import { failureTextsByWorld } from '#worlds/registry/failureTexts.ts';
import { fixTexts } from '#worlds/work-queue/explanations/failures/fixTexts.ts';

/** About ten lines of a laptop's panel. */
const MAX_LENGTH = 360;

const getPassages = (code: FixCode, stack: TechStack) =>
  getPreview(code, stack).map(({ block, lines }) =>
    lines.map(({ from, to, depth }) => ' '.repeat(depth) + block.code.slice(from, to)).join('\n'),
  );

test.each([
  ['azure', /^await DoWorkAsync.*\nawait args.CompleteMessageAsync.*;$/],
  ['aws', /^await DoWorkAsync.*\nawait sqs.DeleteMessageAsync.*;$/],
  ['java', /doWork.*Returning deletes the message/],
] as const)('the preview for %s shows the work, and then the delete', (stack, expected) => {
  expect(getPassages(fixTexts['ack-after-work'], stack)).toEqual([expect.stringMatching(expected)]);
});

test('a block with two fixes shows only the excerpt of the quoted one', () => {
  expect(getPassages({ recipe: 'liveness-probe', shows: ['failureThreshold: 6'] }, 'aws')).toEqual([
    expect.stringMatching(/^livenessProbe:\n httpGet.*\n periodSeconds: 10\n.*\n failureThreshold: 6$/),
  ]);
});

test('a fix with two halves shows both', () => {
  expect(getPassages(fixTexts['partial-batch-response'], 'aws').join()).toMatch(
    /BatchItemFailures.Add.*FunctionResponseTypes/,
  );
});

test('every quotation of an excerpt occurs, each in a later line', () => {
  for (const { code, excerpts = [] } of Object.values(RECIPES).flatMap(({ blocks }) => blocks))
    for (const excerpt of excerpts) {
      const missing = [...excerpt];
      for (const line of code.split('\n')) if (missing.length > 0 && line.includes(missing[0]!)) missing.shift();
      expect(missing, code).toEqual([]);
    }
});

test.each(Object.entries(failureTextsByWorld))('every preview in %s is short, and has its fix', (_, texts) => {
  for (const [id, fix] of Object.entries({ ...texts.fixes, ...texts.procedures })) {
    if (fix.recipe === undefined) continue;
    for (const stack of getStacksWithCode(fix)) {
      const text = getPassages(fix, stack).join('\n');
      expect(
        fix.shows.filter((quotation) => text.includes(quotation)),
        `${id} for ${stack}`,
      ).not.toEqual([]);
      expect(text.length, `${id} for ${stack}`).toBeLessThanOrEqual(MAX_LENGTH);
    }
  }
});
