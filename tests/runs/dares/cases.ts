import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Step } from './playSetup.ts';

type Attempts = { readonly [name: string]: readonly Step[] };

/** How a set-up must behave. Times are seconds of viewing. */
type SetupCases = {
  readonly zeroWhenUntouched: readonly string[];
  /** `holds` compares the arms' figures. `+id` is a rise since `from`, `^id` the peak in that time, and `id` the last value. */
  readonly checks: readonly {
    readonly what: string;
    readonly steps: readonly Step[];
    readonly arms: Attempts;
    readonly from: number;
    readonly to: number;
    readonly figures: readonly string[];
    readonly holds: string;
    /** In how many of the runs it must hold, if not in all. */
    readonly share?: number;
  }[];
  /** By "row:option". In `steps`, the fix is the last change. Without it, *What helps* offers it at `askAt`. */
  readonly gains: {
    readonly [setting: string]: {
      readonly steps: readonly Step[];
      /** How long the gain takes, if more than 20 s. */
      readonly seconds?: number;
      readonly askAt?: number;
      /** The outcome to ask about, if the status line names another harm. */
      readonly meter?: string;
      readonly notOffered?: string;
    };
  };
  readonly dares: {
    readonly [id: string]: {
      readonly seconds: number;
      readonly solution: readonly Step[];
      readonly otherSolutions: Attempts;
      readonly cheats: Attempts;
    };
  };
};

export const readCases = (preset: string): SetupCases =>
  JSON.parse(readFileSync(join(import.meta.dirname, 'cases', `${preset}.json`), 'utf8'));
