import type { SessionState } from '../../playback/types.ts';

export type WayProps = {
  /** The run as it stood when somebody began to share it. */
  readonly seen: SessionState;
  /** The whole address of the link to this run. */
  readonly address: string;
  /** The moment in view, as soon as it is drawn. */
  readonly picture: Taken | undefined;
  readonly say: (sentence: string) => void;
};

export type Taken = { readonly png: Blob; readonly url: string };
