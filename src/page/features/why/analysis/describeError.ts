import { describeEventLimit, type EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';

const adviseShorterFile = (shorterMs: number) =>
  `To ask about a shorter run, save this one as a file, and set its “untilMs” to ${shorterMs}.`;

/** The message for a failed analysis. `limit` is set if the run had too many events. */
export const describeError = ({ limit }: { readonly limit?: EventLimit | undefined }): string =>
  limit === undefined
    ? 'Lockstep couldn’t work out the answer. Try asking again.'
    : describeEventLimit(limit, adviseShorterFile);
