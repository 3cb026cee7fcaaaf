import type { QueueLog } from '../../log-parser/index.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { runMany } from '../lessons/lab.ts';

/** How long jobs waited on average before their first attempt: in the record, and where the settings decide. */
export type Trust = { readonly reallyMs: number; readonly simulatedMs: number; readonly precisionMs: number };

/** From this share on, a prediction would mislead. */
const FAR_OFF = 0.2;
/** A difference below that means nothing to anybody. */
const NOTHING_MS = 50;

export const isTrusted = ({ reallyMs, simulatedMs, precisionMs }: Trust): boolean =>
  Math.abs(reallyMs - simulatedMs) <= Math.max(NOTHING_MS, precisionMs / 2, FAR_OFF * reallyMs);

/** Of those jobs whose first attempt is in the file. */
const waitsIn = ({ jobs }: QueueLog): readonly number[] =>
  jobs.flatMap(({ arrivedMs, attempts: [first], unseen }) => (first && !unseen ? [first.startMs - arrivedMs] : []));

/** Most logs without a single wait don't have the times of arrival, so there is nothing to compare. */
const MOSTLY = 0.8;

/** Simulates the very settings of the record: only what comes out right there may be asked what would have been. */
export async function trustIn(
  log: QueueLog,
  scenario: Scenario,
  isCancelled: () => boolean,
): Promise<Trust | undefined> {
  const waits = waitsIn(log);
  // Where times are rounded, jobs of the same moment stand a little apart.
  const isNone = (wait: number) => wait <= log.precisionMs / 10;
  if (waits.filter(isNone).length >= MOSTLY * waits.length) return undefined;
  const reallyMs = waits.reduce((sum, wait) => sum + wait, 0) / waits.length;
  let simulatedMs: number | undefined;
  await runMany(
    scenario,
    [{ seed: scenario.seed, vary: { asRecorded: false } }],
    ({ measures }) => {
      simulatedMs = Number(measures.waitingTimeMeanMs);
    },
    isCancelled,
  );
  return simulatedMs === undefined ? undefined : { reallyMs, simulatedMs, precisionMs: log.precisionMs };
}
