/** Simulated time or a duration: an integer number of microseconds. */
export type Micros = number;

/** Identifies a process: `worker-2`, or just `broker` if it is the only one of its kind. */
export type Address = string;

/** JSON-serialisable data. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

/** The named values of a message, fact, command or trace entry. */
export type Fields = { readonly [field: string]: Json | undefined };

/** The values of a world's parameters, by name; names end with their unit. */
export type Parameters = { readonly [name: string]: Json };

/**
 * A message between processes. `key` identifies its subject (`7.2`: job 7, second delivery) and seeds the link's draws,
 * so other traffic doesn't change its latency. A retransmission needs a new key. Without a key, draws use a counter per
 * link and message kind.
 */
export type Message = { readonly kind: string; readonly key?: string; readonly [field: string]: Json | undefined };

/** A domain event, named in the past tense (`workFailed`). It becomes a trace entry of that kind. */
export type Fact = { readonly kind: string; readonly [field: string]: Json | undefined };

/** An action on the world, from the script or from the user. `do` is the verb. */
export type Command = { readonly do: string; readonly [field: string]: Json | undefined };
