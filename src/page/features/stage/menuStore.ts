import { create } from 'zustand';
import type { Session } from '#runs/playback/session.ts';
import type { Anchor } from '../../ui/index.ts';
import type { StageTarget } from './clickEffects.ts';

/** `peers` lists a process's links, and `data` the picture's jobs, messages and entries, starting with its own. */
export type MenuTarget =
  | Extract<StageTarget, { kind: 'process' | 'link' }>
  | { readonly kind: 'peers'; readonly address: string }
  | { readonly kind: 'data'; readonly address: string };

export type OpenMenu = {
  /** The stage of this session renders the menu. A comparison has two. */
  readonly session: Session;
  readonly target: MenuTarget;
  readonly anchor: Anchor;
};

const useMenuStore = create<{ readonly menu?: OpenMenu; readonly hasPaused?: boolean }>(() => ({}));

export const useStageMenu = (session: Session): OpenMenu | undefined =>
  useMenuStore(({ menu }) => (menu?.session === session ? menu : undefined));

/** Pauses the run until the menu closes. A playground pauses only for menus with messages, which would arrive meanwhile. */
export function openStageMenu(menu: OpenMenu, isFollowing: boolean): void {
  const { playing, isPlayground, autoPause } = menu.session.getState();
  const hasMessages = menu.target.kind === 'data';
  const pauses = playing && !isFollowing && (hasMessages || !isPlayground);
  if (pauses) autoPause();
  useMenuStore.setState(({ hasPaused }) => ({ menu, hasPaused: hasPaused || pauses }));
}

export function closeStageMenu(): void {
  const { menu, hasPaused } = useMenuStore.getState();
  useMenuStore.setState({}, true);
  if (hasPaused) menu?.session.getState().play();
}

/** Closes this session's menu without resuming, because its run or its stage has gone. */
export function discardStageMenu(session: Session): void {
  if (useMenuStore.getState().menu?.session === session) useMenuStore.setState({}, true);
}
