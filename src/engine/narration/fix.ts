import type { FixCode } from '../recipes/fixCode.ts';
import type { Command, Micros, Parameters } from '../simulation/kernel/types.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';

/** What a real system calls a setting: Kafka, `max.poll.records`. */
export type VendorKey = {
  readonly vendor: string;
  readonly key: string;
  /** Set if the vendor refuses the fix's value: "at most 5 min". */
  readonly limit?: string;
  /** Why the key alone may not do it. */
  readonly caveat?: string;
};

/** What to know about a key, to stand in brackets after it. Empty if there is nothing. */
export const describeKey = ({ limit, caveat }: VendorKey): string => [limit, caveat].filter(Boolean).join('; ');

/** A change that comes after its deadline, but still removes a part of the harm. */
export type LateChange = {
  readonly atMicros: Micros;
  /** The share of the harm that it removes: above 0, at most 1. */
  readonly share: number;
  /** "At 6 s: 4 lost jobs (was 9)." */
  readonly text: string;
};

/** The period in which a change has its full effect. */
export type Deadline = {
  readonly fromMicros: Micros;
  /** 0 if it must be in place from the start. */
  readonly untilMicros: Micros;
  /** "Works if done within the first 26 s." */
  readonly text: string;
  /** In time order. */
  readonly late: readonly LateChange[];
};

/** What the replay of a fix showed. It `helps` if it removes at least a quarter of the harm. */
type FixOutcome = 'ends' | 'helps' | 'notChecked';

/** A change that reduces a run's harm, as plain data for `postMessage`. */
export type Fix = {
  /** An `action` is what an operator does during a fault. */
  readonly kind: 'setting' | 'action';
  /** Its id in the catalogue. An action and a player's own change have none. */
  readonly id?: string;
  /** "Raise the visibility timeout", "Restart worker 2". Unique in its list. */
  readonly title: string;
  /** "Change “Workers” from 12 to 4." */
  readonly description?: string;
  /** The settings that it changes. */
  readonly changes: Parameters;
  /** Names the changed run beside the original: "Workers: 4". */
  readonly label: string;
  readonly outcome: FixOutcome;
  /** What the replay measured, in sentences: "No duplicates (was 4). But 2 dead letters (was 0)." */
  readonly effect: string;
  /** What it costs in a real system, in sentences. */
  readonly price?: string;
  readonly code?: FixCode | undefined;
  readonly vendorKeys: readonly VendorKey[];
  /** A cloud service's setting, with code in backticks. It stands in place of `code` and `vendorKeys`. */
  readonly serviceAdvice?: string;
  /** The commands that make the change during a run. */
  readonly commands: readonly Command[];
  /** The changed run. */
  readonly scenario: Scenario;
  /** Computed for actions, and for settings on request. */
  readonly deadline?: Deadline;
};

/** Whether a fix of the catalogue makes repeated work harmless, which removes duplicates whatever their cause. */
export const isIdempotency = (fixId: string | undefined): boolean =>
  ['idempotent', 'idempotency-key', 'inbox'].some((id) => id === fixId);

/** The fixes that show without a press: the first, and another if that one is complete where the first may not be. */
export function listLeadingFixes({ fixes, foldedFixes }: Diagnosis): readonly Fix[] {
  const [first, ...others] = [...fixes, ...foldedFixes];
  if (fixes.length === 0 || first === undefined) return [];
  if (first.outcome === 'ends' && isIdempotency(first.id)) return [first];
  const complete = others.filter(({ outcome }) => outcome === 'ends');
  const second = complete.find(({ id }) => isIdempotency(id)) ?? (first.outcome === 'ends' ? undefined : complete[0]);
  return second ? [first, second] : [first];
}

/** A standard fix that doesn't work in this run. */
export type RejectedFix = Pick<Fix, 'title' | 'description'> & { readonly reason: string };

export type NamedFailure = {
  readonly id: string;
  readonly name: string;
  /** Its page in Troubleshoot, as `world/id`. Undefined if it has none. */
  readonly pageId: `${string}/${string}` | undefined;
};

/** One harm of a run, the named failure that explains it, and the fixes for that. */
export type Diagnosis = {
  readonly world: string;
  /** Undefined if no entry of the catalogue fits. */
  readonly failure: NamedFailure | undefined;
  /** The failure is present, but none of its fixes helps, so it may not be the cause. */
  readonly isOnlyPresent: boolean;
  /** The harm and its size: "20 jobs went to the dead-letter queue." Empty if no harm measures what was asked about. */
  readonly harm: string;
  /** Sentences with time links (`timeLink`). */
  readonly cause: string;
  /** The failure's mechanism, for a newcomer. Absent unless the failure is the cause. */
  readonly explanation?: string | undefined;
  /** What to do if there is no fix, or besides the fixes. */
  readonly advice: string | undefined;
  /** In the catalogue's order. */
  readonly fixes: readonly Fix[];
  /** They work too, but less well or for another failure. */
  readonly foldedFixes: readonly Fix[];
  readonly rejectedFixes: readonly RejectedFix[];
};

/** The fixes for a whole run, as far as they are known. */
export type FixReport = {
  /** The worst harm, and up to two others. Empty if nothing went wrong. */
  readonly failures: readonly Diagnosis[];
  /** What an operator could have done. */
  readonly actions: readonly Fix[];
};

export const formatFix = ({ title, description, effect }: Fix): string =>
  [`${title}.`, description, effect].filter(Boolean).join(' ');

/** "Poison message", or "Possibly: Poison message" if the replay could not confirm it. */
export const formatFailureName = ({ failure, isOnlyPresent }: Diagnosis): string | undefined =>
  failure && `${isOnlyPresent ? 'Possibly: ' : ''}${failure.name}`;

/** The harm, its cause and the advice, with time links. */
export const formatDiagnosis = ({ harm, cause, advice }: Diagnosis): string =>
  [harm, cause, advice].filter(Boolean).join(' ');
