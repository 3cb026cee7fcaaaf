import type { AnyNode } from 'acorn';
import type { JSValueHandle, QuickJS } from 'quickjs-wasi';
import { insertTexts, listNodes } from './syntaxTree.ts';

/*
 * Finds the loop that doesn't end. A stack trace can't, because QuickJS only records the lines of calls and the like, and
 * may be interrupted in a short inner loop. So each loop stamps its start and its latest iteration with a logical clock.
 * A stamp has no jump or call, so it doesn't count as a step.
 */

/** `variable` holds the stamps, and `lines` has the first line of each loop. */
export type Loops = { readonly variable: string; readonly lines: readonly number[] };

const isLoop = (node: AnyNode): node is Extract<AnyNode, { type: `${'For' | 'While' | 'DoWhile'}${string}` }> =>
  /^(For|While|DoWhile)/.test(node.type);

/** Adds the stamps, and preserves line numbers. */
export function stampLoops(code: string): { readonly text: string; readonly loops: Loops } {
  let variable = '__loops';
  while (code.includes(variable)) variable += '_';
  const nodes = listNodes(code);
  const labels = new Map<AnyNode, AnyNode>(
    nodes.flatMap((node) => (node.type === 'LabeledStatement' ? [[node.body, node]] : [])),
  );
  // A `continue` needs its label directly on the loop.
  const withLabels = (node: AnyNode): AnyNode => (labels.has(node) ? withLabels(labels.get(node)!) : node);
  const loops = nodes.filter(isLoop);
  const stamps = loops.flatMap((loop, index) => [
    { node: withLabels(loop), field: `start${index}` },
    { node: loop.body, field: `iteration${index}` },
  ]);
  const text = insertTexts(code, [
    ...stamps.map(({ node }) => ({ at: node.end, text: '}' })),
    ...stamps.map(({ node, field }) => ({ at: node.start, text: `{${variable}.${field} = ++${variable}.clock;` })),
  ]);
  return { text, loops: { variable, lines: loops.map(({ loc }) => loc!.start.line) } };
}

/** Reads the stamps of one sandbox, without running any code in it. */
export class LoopTracker {
  readonly stamps: JSValueHandle;
  private readonly lines: readonly number[];
  /** The clock at each interrupt poll since `reset`. */
  private samples: number[] = [];

  constructor(vm: QuickJS, { lines }: Loops) {
    this.stamps = vm.evalCode('({ __proto__: null, clock: 0 })');
    this.lines = lines;
  }

  reset(): void {
    if (this.samples.length > 0) this.samples = [];
  }

  sample(): void {
    this.samples.push(this.read('clock'));
  }

  /** The outermost loop that began in the first half of the steps, and went on iterating in the second half. */
  findEndlessLine(): number | undefined {
    if (this.samples.length < 2) return undefined;
    const halfway = this.samples[Math.floor(this.samples.length / 2) - 1]!;
    return this.lines
      .map((line, index) => ({ line, start: this.read(`start${index}`), iteration: this.read(`iteration${index}`) }))
      .filter(({ start, iteration }) => start <= halfway && iteration > halfway)
      .sort((a, b) => a.start - b.start)[0]?.line;
  }

  private read(field: string): number {
    return this.stamps.getProp(field).consume((value) => value.toNumber());
  }
}
