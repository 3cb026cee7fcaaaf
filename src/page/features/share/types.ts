import type { SessionState } from '#runs/playback/types.ts';
import type { FixTable } from '#runs/stories/table/fixTable.ts';

export type SharedStory = {
  /** The fragment that opens the story. */
  readonly link: string;
  readonly previewPath: string;
  /** The session state at the story's end. The headline's figures are true of no other moment. */
  readonly ending: SessionState;
  /** Undefined until the story has been drafted, and if that has failed. */
  readonly headline: string | undefined;
  readonly isDrafting: boolean;
  /** Only a playground's story has one. */
  readonly table: FixTable | undefined;
  readonly isTabulating: boolean;
};

export type ShareOptionProps = {
  /** The session state when the share dialog was opened, or at the end of a story that has its headline. */
  readonly snapshot: SessionState;
  /** Set if the user shares the story instead of the moment. */
  readonly story: SharedStory | undefined;
  /** The absolute URL of the run or its story. */
  readonly runUrl: string;
  /** The fragment that opens the snapshot's moment. */
  readonly pictureLink: string | undefined;
  /** A picture of the snapshot's moment. Undefined until it has been rendered. */
  readonly picture: RenderedPicture | undefined;
  readonly setStatus: (sentence: string) => void;
};

export type RenderedPicture = { readonly png: Blob; readonly url: string };
