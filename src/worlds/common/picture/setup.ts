import type { Command, ParamName, WorldTypes, WorldView } from '#engine/simulation/kernel/types.ts';
import type { FixRow } from '#engine/simulation/scenarios/fixRows.ts';
import type { PlaygroundId } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { PlaygroundSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import type { Dare } from './dare.ts';
import type { SetupOutcome } from './outcome.ts';

/** One of a world's playgrounds: the controls, meters and dares of a preset. */
export type Setup<
  W extends WorldTypes = WorldTypes,
  MetricId extends string = string,
  Name extends string = ParamName<W>,
> = {
  readonly preset: PlaygroundId;
  /** What the system does, in one sentence of at most 70 characters. It's the status line until the first action. */
  readonly summary: string;
  /** What the system is, for a story's reader who knows none of the field's terms. */
  readonly system: string;
  /** Whether the summary is true of a run with these parameters, which a link or *Keep playing* can bring. */
  matchesSummary(parameters: W['params']): boolean;
  /** The same for `system`, if that holds more widely than the summary. */
  matchesSystem?(parameters: W['params']): boolean;
  /** Whether *Keep playing* takes it for a scenario with these parameters. The first set-up takes the rest. */
  suits?(parameters: W['params']): boolean;
  /** The four to seven numeric parameters that describe a user's own system. *Tell your incident* asks for them. */
  readonly normalDay: readonly Name[];
  readonly buttons: readonly PlaygroundButton<W>[];
  /** A button of *Fix it* that deals with the harm that is left over. It shows only while it has a target. */
  readonly cleanupButton?: PlaygroundButton<W>;
  readonly sliders: readonly PlaygroundSlider<W, Name>[];
  /** The slider that a phone shows beside the first button. By default, the first slider. */
  readonly mainSliderId?: string;
  readonly fixes: readonly FixRow<W, Name>[];
  /** The ids of rows whose fixes may work only together, so that *What would help* tries them together too. */
  readonly fixPairs?: readonly (readonly [string, string])[];
  /** The scoreboard's columns. */
  readonly outcomes: readonly SetupOutcome<W, MetricId>[];
  /** The moves of *What would help* that neither choose a fix nor end a fault. */
  listRemedies?(view: WorldView<W>): readonly { verb: string; object: string; commands: readonly Command[] }[];
  /** How far a trial looks ahead, in viewing time, if 30 s are too short for the slowest fix. */
  readonly trialMs?: number;
  readonly dares: readonly [Dare<W>, Dare<W>, Dare<W>];
};

export type PlaygroundButton<W extends WorldTypes = WorldTypes> = Extract<
  StageAction<W>,
  { readonly kind: 'press' }
> & {
  /** For a button that toggles: whether its fault is in force. *What would help* then tries another press. */
  isOn?(view: WorldView<W>): boolean;
  /** The button is hidden in a run that can never have its target. */
  appliesTo?(parameters: W['params']): boolean;
  /** The commands that must come before its own, for that to have an effect. */
  prepare?(view: WorldView<W>): readonly Command[];
  /** Set for a button of *Fix it*: the parameter that it switches on. */
  readonly repairParameter?: string;
};
