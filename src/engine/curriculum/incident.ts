import type { Command, ParamOverrides, WorldTypes } from '../simulation/kernel/types.ts';
import type { PlaygroundId } from '../simulation/scenarios/playgroundPreset.ts';

/*
 * The deck of *On call*. Challenge links name an incident, its seed and its options, so those never change.
 * Times are seconds of viewing, as in the playground.
 */

/** A change that a player can choose. Incidents share them, so that the wording can't give an answer away. */
export type Remedy<W extends WorldTypes = WorldTypes> = {
  /** The settings that it changes, in this order. */
  readonly set: ParamOverrides<W>;
} & (
  | {
      /** The catalogue's fix that it is, which gives its phrase, its name and its cost. */
      readonly fixId: string;
      /** Set if the fix's own phrase isn't exact for these settings. */
      readonly phrase?: string;
    }
  | { readonly fixId?: undefined; readonly phrase: string }
);

/** One thing that goes wrong, some seconds after the fault begins. A button waits for its moment, as in the playground. */
export type FaultStep = { readonly at: number } & (
  | { readonly press: string }
  | { readonly slide: string; readonly to: number }
  | { readonly command: Command }
  /** Restarts every process that is down. */
  | { readonly restart: true }
);

/** A `half` is one move of a pair that works. It stays in force, and a second alert asks for the other. */
export type OptionVerdict = 'fixes' | 'half' | 'helps' | 'fails';

/** By remedy. The sentence says why it worked, only helped or failed in this run. */
export type Options<RemedyId extends string = string> = {
  readonly [Id in RemedyId | 'nothing']?: readonly [verdict: OptionVerdict, sentence: string];
};

export type Incident<W extends WorldTypes = WorldTypes, RemedyId extends string = string> = {
  readonly id: string;
  /** Names the cause, so it's shown only afterwards. */
  readonly title: string;
  readonly setup: PlaygroundId;
  /** The settings that differ from the setup's, such as an earlier fix. */
  readonly start?: ParamOverrides<W>;
  /** What anyone on call would know of this system, if the picture doesn't show it. It must not hint at the cause. */
  readonly briefing?: string;
  readonly fault: readonly FaultStep[];
  /** A one-off fault begins again this long after its last step, so that a fix can show. */
  readonly repeatAfter?: number;
  readonly alert: {
    /** Only the symptom: "Clients are timing out". */
    readonly text: string;
    /** What the banner says once a fix has worked, if not “It has stopped”. */
    readonly endText?: string;
    readonly outcomeId: string;
    /** It fires when the meter reaches this. For a meter with a gauge, that's the share that fails, in percent. */
    readonly threshold: number;
    /** The run goes on for this long before it pauses, so that the picture has its evidence. */
    readonly delay?: number;
    /** For a text about a state that its meter only adds up: it's true while this other meter is at zero. */
    readonly whileZero?: string;
  };
  /** How long a try lasts, if not 24 s. It's shown in at most 12 s. */
  readonly trySeconds?: number;
  /** The meter whose failure the debrief explains, if the alert's only follows from it. */
  readonly explainedOutcomeId?: string;
  /** It follows the story's *Why*, which explains only one cause. */
  readonly secondCause?: string;
  /** The debrief ends with this. */
  readonly afterword?: string;
  /** A hard shift may deal it, because the system's behaviour and the cards show its cause without any label. */
  readonly canBeHard?: true;
  readonly seeds: readonly number[];
  /** Three or four. */
  readonly options: Options<RemedyId>;
  /** After each `half`: what is still wrong at the end of its try, and what the other options then do. */
  readonly secondMoves?: { readonly [Id in RemedyId]?: { readonly clue: string; readonly options: Options<RemedyId> } };
};

export type Deck<W extends WorldTypes = WorldTypes, RemedyId extends string = string> = {
  readonly remedies: { readonly [Id in RemedyId]: Remedy<W> };
  readonly incidents: readonly Incident<W, RemedyId>[];
};

export const BE_IDEMPOTENT =
  'No setting prevents every duplicate, so also make the work safe to repeat (“idempotent”).';

export const CHANGE_NOTHING: Remedy = { set: {}, phrase: 'Change nothing' };
