import type { SettingValue, VendorRow } from '#engine/vendors/row.ts';
import type { StackId } from '#engine/vendors/stacks.ts';

/** The name of pasted text and of standard input. */
export const UNNAMED = '-';

export type ConfigFile = { readonly name: string; readonly text: string };

export type Place = { readonly file: string; readonly line: number };

/** One key of a stack. */
export type Field = {
  /** Unique in its stack. It is the row's setting, except where two keys make up one setting. */
  readonly id: string;
  /** Its usual spelling first. */
  readonly rows: readonly [VendorRow, ...VendorRow[]];
};

/** What the readers need to know of a stack. */
export type StackKeys = {
  readonly id: StackId;
  readonly fields: readonly Field[];
  /** The fields that only some subjects have, such as a framework's timeout. A subject has all of a group or none. */
  readonly optionalGroups?: readonly (readonly Field[])[];
  /** A key that a file doesn't have, in the style of those that it has. */
  spell(row: VendorRow, usedKeys: readonly string[]): string;
  /** Why a loose key that is absent may still be set. It follows "assumed: ". */
  readonly elsewhere: string;
  /** Replaces `elsewhere` if the user has given C# too. */
  readonly elsewhereWithCSharp?: string;
  /**
   * For a loose key, a name for the client that it configures, or undefined if it configures something else, such as a
   * producer. `prefix` has the lower-case words before the key's own.
   */
  getClient(prefix: readonly string[], key: string, row: VendorRow): string | undefined;
};

/** Why a value may be another one. `why` is a clause. */
export type Assumption = { readonly why: string; readonly isLowerBound?: true };

/** `key` is spelt as the user writes it. `why` is a clause. */
type Origin = { readonly key: string } & (
  | ({ readonly kind: 'line' | 'fallback' } & Place)
  | { readonly kind: 'default' }
  | { readonly kind: 'user'; readonly isFromLink?: true }
  | ({ readonly kind: 'assumed' } & Assumption)
  | ({ readonly kind: 'unknown'; readonly why: string; readonly isMalformed?: true } & Partial<Place>)
);

/** Identifies the place where a setting is written, or would be added. It holds no text of a value, because files hold secrets. */
export type Definition = symbol | string;

/** A field as one subject has it. Only an unknown one has no value. */
export type FieldValue = {
  readonly id: string;
  readonly row: VendorRow;
  readonly value: SettingValue | undefined;
  readonly origin: Origin;
  /** Subjects share a setting if its id and its definition are the same. */
  readonly definition?: Definition | undefined;
};

/** The signals that a preStop hook sends to its own worker, each with the time for which it sleeps before. */
export type HookFacts = {
  /** Sidekiq's TSTP: it takes no more jobs, and finishes those that it has. */
  readonly quietAfterMs?: number | undefined;
  /** The hook quiets Sidekiq, and waits in a loop. */
  readonly waitsForJobs?: boolean;
  readonly sigtermAfterMs?: number | undefined;
};

/** What a reader saw besides the fields. */
export type Facts = HookFacts & {
  readonly hasManualAcks?: boolean;
  /** The C# calls `StoreOffset`, and never `Commit`. */
  readonly onlyStoresOffsets?: boolean;
  readonly isFifo?: boolean;
  readonly isDeadLetterQueue?: boolean;
  /** Of the queue and its dead-letter queue, only one is FIFO. */
  readonly hasMixedQueueTypes?: boolean;
  readonly isOnManagedInstances?: boolean;
  readonly isTriggerDisabled?: boolean;
  readonly hasProvisionedPollers?: boolean;
  /** How many other SQS triggers share the function's reserved concurrency. */
  readonly otherTriggers?: number | undefined;
  /** The sum of their maximum concurrencies, as far as those are known. */
  readonly otherTriggersCap?: number | undefined;
};

/** A key that looks like a field's, but that the client never sees as that. Without a `rightKey`, it is misplaced. */
export type IgnoredKey = Place & { readonly fieldId: string; readonly key: string; readonly rightKey?: string };

/** A consumer, a queue with its function, a workload or a lease. Each is judged alone. */
export type Subject = Place & {
  readonly stack: StackId;
  readonly name: string;
  /** Tells it from others of the same name, as a trigger's own name does. */
  readonly label?: string | undefined;
  readonly values: readonly FieldValue[];
  /** The files tell its stack, without a hint from the user. */
  readonly isRecognised?: true;
  /** The search for loose keys found it, which reads all of its stack's keys in the file. */
  readonly isLoose?: true;
  readonly facts?: Facts;
  readonly ignoredKeys?: readonly IgnoredKey[];
  readonly notes?: readonly string[];
  /** The well-known server that it runs. It has no jobs, so no rule applies. */
  readonly server?: string | undefined;
  /** A Job or a CronJob, which is judged only if the files have nothing else. */
  readonly isJob?: boolean;
  /** Set if it can't be judged at all. */
  readonly refusal?: Refusal | undefined;
};

export type Refusal = {
  readonly reason:
    | 'unresolved'
    | 'value'
    | 'notModelled'
    | 'code'
    | 'resources'
    | 'template'
    | 'syntax'
    | 'nothing'
    | 'leftOut'
    | 'size';
  readonly lines: readonly number[];
  /** The affected settings. */
  readonly settings: readonly string[];
  /** It never quotes a value, because files hold secrets. */
  readonly sentence: string;
};

/** "application.yml:7", or "line 7" in text without a name. */
export const formatPlace = ({ file, line }: Place): string => (file === UNNAMED ? `line ${line}` : `${file}:${line}`);

type Named = Pick<Subject, 'name' | 'file' | 'line'>;

export const describeNotJudged = (subject: Named, why: string): string =>
  `${subject.name} (${formatPlace(subject)}) is not judged: ${why}.`;

export const describeServer = (subject: Named & Pick<Subject, 'server'>): string =>
  describeNotJudged(subject, `it runs ${subject.server}, which has no jobs`);
