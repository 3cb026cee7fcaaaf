import type { PageId } from '#engine/failures/failureTexts.ts';
import type { FixCode } from '#engine/recipes/fixCode.ts';
import type { Parameters, Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Refusal } from './reader/types.ts';

/** An entry in the catalogue of failures. */
export type FailureRef = {
  readonly world: string;
  readonly id: string;
  readonly name: string;
  readonly pageId: PageId;
};

/** The time for one job under a time limit. */
export type Budget = { readonly id: string; readonly ms: number; readonly isTight: boolean };

export type Replayed = {
  /** Undefined if there is nothing to replay, or if a number is beyond the simulation's ranges, which the text says. */
  readonly scenario: Scenario | undefined;
  /** What the replay uses for values that we don't have: "the default visibility timeout". */
  readonly assumptions: string | undefined;
};

export type ConfigFix = Replayed & {
  /** The key to change, as the user spells it, and its new value in that key's unit. */
  readonly key: string;
  readonly value: string;
  /** Other keys that must change with it. */
  readonly also?: readonly { readonly key: string; readonly value: string }[];
  /** What must change in other subjects, because they share a changed setting. */
  readonly elsewhere?: readonly { readonly subject: string; readonly key: string; readonly value: string }[];
  /** Names every change, and its price. */
  readonly text: string;
  /** All settings after the fix. */
  readonly settings: Parameters;
  readonly code: FixCode | undefined;
};

export type ConfigFinding = Replayed & {
  readonly id: string;
  readonly title: string;
  /** "Breaks above 600 ms a record." */
  readonly threshold: string;
  readonly explanation: string;
  readonly failure: FailureRef | undefined;
  readonly fixes: readonly ConfigFix[];
};

/** The result for one subject. */
export type SubjectReport = {
  /** Without unknown values. */
  readonly settings: Parameters;
  readonly findings: readonly ConfigFinding[];
  /** One text for each rule that passed. */
  readonly margins: readonly string[];
  /** The explanations of the findings about validity. */
  readonly warnings: readonly string[];
  readonly notes: readonly string[];
  readonly budgets: readonly Budget[];
  /** The skipped rules, and the values that have a wrong form. */
  readonly refusals: readonly Refusal[];
  /** The ids of the fields that those wait for. */
  readonly missing: readonly string[];
  /** The ids of the fields that a rule has read. */
  readonly used: readonly string[];
};
