/**
 * A new copy that is not shared yet, so its creator may still mutate it.
 *
 * States that change on almost every event are copied field by field, in one function per type, rather than with a
 * spread. V8 gives spread copies, and copies of those copies, a new hidden class each time. A spread of twelve fields
 * is then ten times slower (measured: 490 ns against 40 ns), and code that reads the copies slows down too.
 */
export type MutableCopy<T> = { -readonly [field in keyof T]: T[field] };
