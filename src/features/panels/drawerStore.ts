import { create } from 'zustand';

export type DrawerId = 'what-if' | 'promises' | 'story' | 'charts' | 'jobs' | 'editor';

/** An open drawer, and the panel to scroll to in it. */
export type OpenDrawer = {
  readonly drawer: DrawerId;
  readonly panel?: string | undefined;
  readonly takesFocus?: boolean;
};

const useDrawerStore = create<{ readonly open: OpenDrawer | undefined }>(() => ({ open: undefined }));

export const useOpenDrawer = (): OpenDrawer | undefined => useDrawerStore((state) => state.open);

/** Opens a drawer. `undefined` closes the open one, which on a phone uncovers the stage. */
export function setOpenDrawer(open: OpenDrawer | undefined): void {
  useDrawerStore.setState({ open });
}
