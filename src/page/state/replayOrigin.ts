import { create } from 'zustand';
import type { JsonObject } from '#engine/simulation/scenarios/json.ts';

type ReplayOrigin = {
  /** The finding on the configuration page whose replay was opened last. `finding` is that scenario's. */
  readonly origin:
    | { readonly href: string; readonly findingId: string; readonly finding: JsonObject | undefined }
    | undefined;
  /** The finding that gets the focus when that page opens. */
  readonly returnsTo: string | undefined;
  /** The `finding` of a replay that came by a link. That page fills its form from it. */
  readonly linked: JsonObject | undefined;
};

export const useReplayOrigin = create<ReplayOrigin>(() => ({
  origin: undefined,
  returnsTo: undefined,
  linked: undefined,
}));
