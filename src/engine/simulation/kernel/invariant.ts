/**
 * Asserts a condition. For programming errors, never for user input. Hot code tests the condition itself and passes
 * `false`, so that it formats the message only on failure.
 */
export function invariant(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

export class InvariantError extends Error {
  override name = 'InvariantError';
}

/** Exhaustiveness check for a `switch`. */
export function assertNever(value: never): never {
  throw new InvariantError(`not handled: ${JSON.stringify(value)}`);
}
