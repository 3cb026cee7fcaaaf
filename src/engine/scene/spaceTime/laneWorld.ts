import type { Address, MessageOf, ProcessView, WorldTypes, WorldView } from '../../simulation/kernel/types.ts';
import type { MessageAppearance, Tone } from '../scene.ts';
import type { SceneDescription } from '../sceneDescription.ts';

/** A process's status, shown as a band on its lane: "leads term 2", "job 3". */
export type LaneStatus = {
  /** Label alternatives, from longest to shortest. */
  readonly labels: readonly string[];
  readonly hue?: number;
  readonly tone?: Tone;
  /** The process is not running. */
  readonly isDown?: boolean;
  /** The tone of the process's most severe fault, if it has one. */
  readonly faultTone?: Tone;
  /** The job that the process works on. */
  readonly jobId?: number;
};

/** How a world describes its lanes. */
export type LaneDescription<W extends WorldTypes = WorldTypes> = {
  /** A lane's abbreviated name: "S1". */
  shortName(address: Address, view?: WorldView): string;
  /**
   * The status of a running process, if it deserves a band. Called again after each significant trace entry of the
   * process.
   */
  getStatus(process: ProcessView<W>): LaneStatus | undefined;
  /** The jobs that a message carries or refers to. A world that has this opens with one job's path in front. */
  getJobIds?(message: MessageOf<W>): readonly number[];
  /** Replaces the scene's appearance, where that doesn't say which job a message carries. */
  getLaneAppearance?(message: MessageOf<W>): MessageAppearance | undefined;
  /** The legend: each message symbol, with its label. `isUsed` is for one that only some runs have. */
  readonly legend: readonly {
    readonly appearance: MessageAppearance;
    readonly label: string;
    isUsed?(parameters: WorldView<W>['parameters']): boolean;
  }[];
  /** A glossary of terms used on the bands and above the diagram. */
  readonly words?: readonly { readonly word: string; readonly means: string }[];
};

/** What the space-time diagram needs from a world. By default, messages look the same as in the scene. */
export type LaneWorld = LaneDescription & Pick<SceneDescription, 'getMessageAppearance' | 'getFaults' | 'read'>;
