/** Asserts a condition. For programming errors, never for user input. */
export function invariant(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantBroken(message);
}

export class InvariantBroken extends Error {
  override name = 'InvariantBroken';
}

/** Exhaustiveness check for a `switch`. */
export function exhausted(value: never): never {
  throw new InvariantBroken(`not handled: ${JSON.stringify(value)}`);
}
