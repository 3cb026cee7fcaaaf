import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import type { PhotoStoreFact } from './facts.ts';
import type { PhotoStoreCommand, PhotoStoreReply, PhotoStoreRequest } from './messages.ts';
import type { TokenBucket } from './tokenBucket.ts';

export type PhotoStoreSpec = {
  data: PhotoStoreData;
  params: Params;
  receives: PhotoStoreRequest;
  sends: PhotoStoreReply;
  facts: PhotoStoreFact;
  commands: PhotoStoreCommand;
  timers: 'serve' | 'refuse';
  disk: never;
};

/** A call that has no reply yet. `about` is the key of the request. */
export type Call = { readonly id: number; readonly from: Address; readonly about: string; readonly itemId: number };

/** The dependency that workers call for each job. The field names appear in the CLI's JSON: don't rename them. */
export type PhotoStoreData = {
  readonly serving: readonly Call[];
  readonly refusing: readonly Call[];
  readonly calls: number;
  readonly refused: number;
  readonly bucket?: TokenBucket;
};

export const NEW_PHOTO_STORE: PhotoStoreData = { serving: [], refusing: [], calls: 0, refused: 0 };
