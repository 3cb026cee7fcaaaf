import { type ESTree, parseSync, transformWithOxc, Visitor } from 'vite';
import type { Json } from '#engine/simulation/kernel/types.ts';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { compileToFunction } from './exercises.ts';
import { getFailures } from './gradeRule.ts';

/** `name` is the change: "a >= b → a > b". */
export type Mutant = { readonly name: string; readonly code: string };

type Span = { readonly start: number; readonly end: number };

/** For an order: the other boundary, the other direction, and equality. For an equality: its negation and each half. */
const FLIPPED: { readonly [operator: string]: readonly string[] } = {
  '<': ['<=', '>', '==='],
  '<=': ['<', '>=', '==='],
  '>': ['>=', '<', '==='],
  '>=': ['>', '<=', '==='],
  '===': ['!==', '<=', '>='],
  '!==': ['===', '<', '>'],
  '&&': ['||'],
  '||': ['&&'],
  '+': ['-'],
  '-': ['+'],
};

/** Every variant of an exercise's solution that has one change. */
export async function createMutants(exercise: Exercise): Promise<readonly Mutant[]> {
  const { code } = await transformWithOxc(exercise.solution.code, 'rule.ts');
  const { program } = parseSync('rule.js', code);
  const mutants = [...mutateLogic(code, program), ...(await mutateInputs(exercise, code, program))];
  return [...new Map(mutants.map((mutant) => [mutant.code, mutant])).values()];
}

/** The spans must be in order, and must not overlap. */
const replaceSpans = (code: string, spans: readonly Span[], text: string): string =>
  spans.reduceRight((result, { start, end }) => `${result.slice(0, start)}(${text})${result.slice(end)}`, code);

/** Flips each operator, and drops each condition, operand, limit and field. */
function mutateLogic(code: string, program: ESTree.Program): readonly Mutant[] {
  const mutants: Mutant[] = [];
  const read = ({ start, end }: Span) => code.slice(start, end).replace(/\s+/g, ' ');
  const replace = (node: Span, texts: readonly string[]) => {
    for (const text of texts) mutants.push({ name: `${read(node)} → ${text}`, code: replaceSpans(code, [node], text) });
  };
  const dropCondition = ({ test }: { readonly test: Span }) => replace(test, ['true', 'false']);
  const mutateOperation = (node: Span & { readonly left: Span; readonly operator: string; readonly right: Span }) => {
    const [left, right] = [read(node.left), read(node.right)];
    const flipped = (FLIPPED[node.operator] ?? []).map((operator) => `${left} ${operator} ${right}`);
    const isComparison = /[<=>]/.test(node.operator);
    replace(node, [...flipped, ...(isComparison ? ['true', 'false'] : [left, right])]);
  };
  new Visitor({
    BinaryExpression: mutateOperation,
    LogicalExpression: mutateOperation,
    IfStatement: dropCondition,
    ConditionalExpression: dropCondition,
    CallExpression(node) {
      if (/^Math\.(min|max)$/.test(read(node.callee))) replace(node, node.arguments.map(read));
    },
    ObjectExpression(node) {
      const fields = node.properties.map(read);
      for (const index of fields.keys()) replace(node, [`{ ${fields.toSpliced(index, 1).join(', ')} }`]);
    },
  }).visit(program);
  return mutants;
}

/**
 * Replaces each input with a constant, in each place and in all places at once. The constants are those that a learner
 * would fit: the first, lowest, median and highest value that the solution reads.
 */
async function mutateInputs(exercise: Exercise, code: string, program: ESTree.Program): Promise<readonly Mutant[]> {
  const questions: Json[] = [];
  getFailures(exercise, (question: Json) => {
    questions.push(question);
    return exercise.solution.decide(question as never);
  });
  const helpers = Object.fromEntries(
    exercise.api.filter((entry) => entry.code).map(({ signature }) => [signature.split('(')[0]!, () => null]),
  );
  const mutants: Mutant[] = [];
  for (const [input, spans] of findInputs(code, program)) {
    const values: string[] = [];
    const observe = (value: Json) => {
      values.push(JSON.stringify(value));
      return value;
    };
    const rule = await compileToFunction(replaceSpans(code, spans, `observe(${input})`), { ...helpers, observe });
    for (const question of questions) rule(question);
    const sorted = values.toSorted((a, b) => Number(a) - Number(b) || a.length - b.length);
    for (const constant of new Set([values[0]!, sorted[0]!, sorted[Math.floor(sorted.length / 2)]!, sorted.at(-1)!])) {
      const label = constant.startsWith('[') ? 'a fixed list' : constant;
      for (const [index, span] of spans.entries())
        mutants.push({ name: `${input} #${index + 1} → ${label}`, code: replaceSpans(code, [span], constant) });
      mutants.push({ name: `${input} → ${label}`, code: replaceSpans(code, spans, constant) });
    }
  }
  return mutants;
}

/** Where the code reads a field, or a whole parameter, by the expression's text. */
function findInputs(code: string, program: ESTree.Program): ReadonlyMap<string, readonly Span[]> {
  const inputs = new Map<string, readonly Span[]>();
  const read = ({ start, end }: Span) => code.slice(start, end);
  const add = (node: Span) => inputs.set(read(node), [...(inputs.get(read(node)) ?? []), node]);
  // A parent is visited first, and marks the children that are no reads of their own.
  const skipped = new Set<Span>();
  let parameters: readonly string[] = [];
  new Visitor({
    FunctionDeclaration({ params }) {
      parameters = params.map(read);
      for (const parameter of params) skipped.add(parameter);
    },
    CallExpression: ({ callee }) => void skipped.add(callee),
    MemberExpression(node) {
      if (skipped.has(node)) return;
      skipped.add(node.object).add(node.property);
      add(node);
    },
    Identifier(node) {
      if (parameters.includes(node.name) && !skipped.has(node)) add(node);
    },
  }).visit(program);
  return inputs;
}
