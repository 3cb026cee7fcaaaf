import { create } from 'zustand';

type ReplayOrigin = {
  /** The finding on the configuration page whose replay was opened last, and that replay's title. */
  readonly origin: { readonly href: string; readonly findingId: string; readonly title: string } | undefined;
  /** The finding that gets the focus when that page opens. */
  readonly returnsTo: string | undefined;
};

export const useReplayOrigin = create<ReplayOrigin>(() => ({ origin: undefined, returnsTo: undefined }));
