/** Simulated time or a duration: an integer number of microseconds. */
export type Micros = number;

/** Where a process lives: `worker-2`, or without a number where there is only one: `broker`. */
export type Address = string;

/** Plain data that survives being written down and read back. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

/** The named values of a message, fact, command or trace entry. */
export type Fields = { readonly [field: string]: Json | undefined };

/** The values of a world's parameters, by name; names end with their unit. */
export type Parameters = { readonly [name: string]: Json };

/**
 * What one process says to another.
 * `key` says what the message is about (`7.2`: job 7, second delivery). The link's draws are keyed by it, so that
 * another message more or less elsewhere does not change this one's latency; a message sent again carries another key.
 * Without a key the draws are keyed by a counter for each link and kind.
 */
export type Message = { readonly kind: string; readonly key?: string; readonly [field: string]: Json | undefined };

/** Something worth telling, in the past tense (`workFailed`). It becomes a trace entry of its own kind. */
export type Fact = { readonly kind: string; readonly [field: string]: Json | undefined };

/** What someone does to the world, as data; `do` names the verb. The script and live clicks both consist of these. */
export type Command = { readonly do: string; readonly [field: string]: Json | undefined };
