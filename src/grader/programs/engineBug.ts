/**
 * When an exception leaves a block, QuickJS keeps its closures attached to the stack slots, which the loop's next
 * iteration resets. A real use before the declaration gives the same error, so the advice is conditional.
 */
export function explainEngineBug(sentence: string, code: string): string | undefined {
  const name = /^(\S+) is not initialized\.$/.exec(sentence)?.[1];
  const firstTry = code.search(/\btry\s*\{/);
  if (name === undefined || name === 'this' || firstTry < 0 || !code.includes(name, firstTry)) return undefined;
  return `${sentence} If it is declared in a \`try\` inside a loop, this may be a bug in our JavaScript engine: write \`let ${name};\` just before the \`try\`, and only assign it inside.`;
}
