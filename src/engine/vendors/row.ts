import type { StackId } from './stacks.ts';

/** How the vendor writes a value. */
export type VendorUnit =
  | 'count'
  /** Per second, with or without a fraction: `0.5`. */
  | 'rate'
  | 'ms'
  | 's'
  /** `15s`, `1m30s` */
  | 'goDuration'
  /** `PT1M` in Azure's templates. Its .NET SDK has a TimeSpan for the same key. */
  | 'isoDuration'
  /** .NET's `00:01:00`. */
  | 'timeSpan'
  /** Milliseconds, `10s` or `PT10S`. */
  | 'springDuration'
  /** One of the row's `values`. Flags are words too. */
  | 'word'
  /** A list of words or Java classes. Only its first entry counts. */
  | 'list'
  /** Any text turns the setting on. */
  | 'presence';

export type SettingValue = number | string | boolean;

export type VendorRow = {
  readonly stacks: readonly StackId[];
  /** The name of our parameter. */
  readonly setting: string;
  /** Spellings of one key, the usual one first. Empty if the stack has no key, so that the default always applies. */
  readonly keys: readonly string[];
  readonly unit: VendorUnit;
  /** The vendor's default, as a value of our setting: a duration is in milliseconds. */
  readonly default: SettingValue;
  /** The vendor's words, and its numbers that mean something else here, each with our value. */
  readonly values?: { readonly [theirs: string]: SettingValue };
  /** The words in the order of a .NET enum, whose numbers a configuration may give instead. */
  readonly enumWords?: readonly string[];
  /** The values that the vendor accepts, in our setting's unit. */
  readonly range?: { readonly min?: number; readonly max?: number };
  /** Further settings that the vendor derives from this key, each as a function of `setting`'s value. */
  readonly derives?: { readonly [setting: string]: (value: number) => number };
  /** It is the default for what is created later, so it can't fix a running system. */
  readonly isOnlyForNew?: true;
  /** Why setting the key may not be enough, or not possible. A fix names it beside the key. */
  readonly caveat?: string;
  /** Another key for the same setting. This row counts only while that key has its default. */
  readonly overriddenBy?: string;
  readonly source: string;
};
