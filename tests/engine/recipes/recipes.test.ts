import { describe, expect, test } from 'vitest';
import { parseDocument } from 'yaml';
import { getStackRecipe, RECIPES } from '#engine/recipes/index.ts';
import { formatFixCode } from '#engine/recipes/markdown.ts';
import { TECH_STACKS } from '#engine/recipes/techStack.ts';
import { tokensByRecipe } from '#page/features/recipes/tokens.prepared.ts';

const blocks = Object.entries(RECIPES).flatMap(([id, recipe]) => recipe.blocks.map((block) => ({ id, ...block })));
const getCode = (reference: string, stack: (typeof TECH_STACKS)[number]) =>
  getStackRecipe(reference, stack).main.map(({ code }) => code);

describe.each(Object.entries(RECIPES))('%s', (id, { related = [] }) => {
  test.each(TECH_STACKS)('has a trap for %s, if it has code', (stack) => {
    const { main, more } = getStackRecipe(id, stack);
    expect([...main.slice(-1), ...more].filter(({ trap }) => !/^[A-Z`.].*\.$/.test(trap ?? ''))).toEqual([]);
  });

  test('refers only to recipes that exist', () => {
    expect(related.filter((other) => !(other in RECIPES) || other === id)).toEqual([]);
  });
});

test.each(blocks.filter(({ language }) => language === 'yaml'))('the YAML of $id parses: $label', ({ code }) => {
  // CloudFormation's tags, such as !Ref, only cause warnings.
  const document = parseDocument(code);
  expect(document.errors).toEqual([]);
  expect(document.toJS()).toBeTypeOf('object');
});

test.each(blocks.filter(({ language }) => language === 'json'))('the JSON of $id parses as a member', ({ code }) => {
  expect(Object.keys(JSON.parse(`{${code}}`))).toHaveLength(1);
});

test('a stack gets no code of another one', () => {
  const foreign = { azure: /sqs|dynamo|ON CONFLICT/i, aws: /ServiceBus|READPAST/, java: /await |ServiceBus/ };
  for (const stack of TECH_STACKS) {
    const own = blocks.filter(({ stacks }) => stacks.includes(stack));
    expect(own.filter(({ code }) => foreign[stack].test(code)).map(({ id }) => id)).toEqual([]);
  }
  expect(formatFixCode({ recipe: 'snapshot', shows: ['Snapshot'] }, 'java')).toEqual([
    'We have no code for Java on AWS here.',
  ]);
});

test.each([
  ['partial-batch', /BatchItemFailures/, /FunctionResponseTypes/],
  ['graceful-shutdown', /terminationGracePeriodSeconds/, /ShutdownTimeout/],
  ['health-check', /readinessProbe/, /MapHealthChecks/],
  ['idempotency-key', /Idempotency-Key/, /INSERT INTO charges/],
  ['offsets-in-storage', /INSERT INTO offsets/, /SetPartitionsAssignedHandler/],
])('%s shows both of its halves', (id, ...halves) => {
  expect(getCode(id, 'aws')).toEqual(halves.map((half) => expect.stringMatching(half)));
});

test('a reference puts its block first, where the stack has it', () => {
  expect(getCode('claim', 'azure')).toEqual([expect.stringContaining('ExecuteUpdateAsync')]);
  expect(getCode('claim/expiring', 'azure')).toEqual([expect.stringContaining('READPAST')]);
  expect(getCode('load-shedding/backpressure', 'java')).toEqual([expect.stringContaining('Bulkhead')]);
});

test('syntax colours mark keywords, strings and comments', () => {
  const [{ code }] = RECIPES.claim!.blocks as [(typeof blocks)[number]];
  const tokens = tokensByRecipe.claim![0]!.map(([from, to, kind]) => `${kind} ${code.slice(from, to)}`);
  expect(tokens).toEqual(
    expect.arrayContaining(['keyword await', 'literal "new"', 'comment // 0: another worker has it']),
  );
});
