import type { SessionState } from '../../playback/types.ts';

export type ShareOptionProps = {
  /** The session state when the share dialog was opened. */
  readonly snapshot: SessionState;
  /** The absolute URL of the run. */
  readonly runUrl: string;
  /** The fragment that opens the current moment. */
  readonly pictureLink: string | undefined;
  /** A picture of the current moment. Undefined until it has been rendered. */
  readonly picture: RenderedPicture | undefined;
  readonly setStatus: (sentence: string) => void;
};

export type RenderedPicture = { readonly png: Blob; readonly url: string };
