import type { Address, ProcessView, WorldTypes } from '../../kernel/types.ts';
import type { Tone } from '../pen.ts';
import type { Face } from '../picture.ts';
import type { StageWorld } from '../stageWorld.ts';

/** What somebody is for a while, as a band on its lane: "leads term 2", "job 3". */
export type Standing = {
  /** The wording that says most first. */
  readonly says: readonly string[];
  readonly hue?: number;
  readonly tone?: Tone;
  /** It does nothing meanwhile. */
  readonly isDown?: boolean;
};

/** How a world describes its lanes. */
export type LaneDescription<W extends WorldTypes = WorldTypes> = {
  /** What a lane is called where there is little room: "S1". */
  shortName(address: Address): string;
  /** What a process that is up is now, if that is worth a band. It is asked again when the process has noted something. */
  standing(process: ProcessView<W>): Standing | undefined;
  /** What the signs of messages mean. */
  readonly legend: readonly { readonly face: Face; readonly says: string }[];
  /** Words on the bands and above the picture that not everybody knows. */
  readonly words?: readonly { readonly word: string; readonly means: string }[];
};

/** A world as its messages show it: they look as on the stage. */
export type LaneWorld = LaneDescription & Pick<StageWorld, 'faceOf' | 'read'>;
