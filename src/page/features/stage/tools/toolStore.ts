import { createContext, useContext, useLayoutEffect } from 'react';
import { create, useStore } from 'zustand';
import type { Session } from '#runs/playback/session.ts';
import { hasBet } from '../../../state/bets.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { useSidePanel, useWhyQuery } from '../../../state/sidePanel/sidePanel.ts';
import { useIsTouchScreen } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import { type PointerKind, resolveTool, type Tool } from './tools.ts';

/** `ToolSituation` explains the other fields. */
type ToolState = {
  readonly chosenTool?: Tool | undefined;
  readonly stepTool?: Tool | undefined;
  readonly isProtected?: boolean;
  /** What was last used on the picture, because a laptop may have a touch screen too. */
  readonly lastPointer?: PointerKind | undefined;
};

const useToolStore = create<ToolState>(() => ({}));

/** `undefined` lets the situation decide again. */
export const setTool = (chosenTool: Tool | undefined): void => useToolStore.setState({ chosenTool });

export const setStepTool = (stepTool: Tool | undefined): void => useToolStore.setState({ stepTool });

export function setLastPointer(lastPointer: PointerKind): void {
  if (lastPointer !== useToolStore.getState().lastPointer) useToolStore.setState({ lastPointer });
}

export const resetTool = (): void =>
  useToolStore.setState({ chosenTool: undefined, isProtected: false, lastPointer: undefined });

/** False in a mode without tools. The stage, its menus and the cards then offer no faults. */
export const CanInjectFaultsContext = createContext(true);

export function useCanInjectFaults(): boolean {
  const { canAct } = useFollowing();
  return useContext(CanInjectFaultsContext) && canAct;
}

export function useIsToolChosen(): boolean {
  const isChosen = useToolStore(({ chosenTool }) => chosenTool !== undefined);
  return useCanInjectFaults() && isChosen;
}

export const useIsToolRequested = (): boolean =>
  useToolStore(({ chosenTool, stepTool }) => (chosenTool ?? stepTool) !== undefined);

function useIsReading(): boolean {
  const hasCard = useSidePanel(({ card }) => card !== undefined);
  return useWhyQuery() !== undefined || hasCard;
}

export function useIsInspecting(): boolean {
  const isChosen = useToolStore(({ chosenTool }) => chosenTool === 'inspect');
  return useIsReading() || isChosen;
}

export function usePointerKind(): PointerKind {
  const primary = useIsTouchScreen() ? 'touch' : 'mouse';
  return useToolStore(({ lastPointer }) => lastPointer ?? primary);
}

/** What a click on the picture does, by default with the pointer that is in use. */
export function useTool(pointer?: PointerKind): Tool {
  const pointerInUse = usePointerKind();
  const canInjectFaults = useCanInjectFaults();
  const { isFollowing } = useFollowing();
  const { chosenTool, stepTool, isProtected = false } = useToolStore();
  const isReading = useIsReading();
  const situation = { canInjectFaults, chosenTool, stepTool, isProtected, isFollowing, isReading };
  return useSession(({ playing }) =>
    resolveTool({ ...situation, pointer: pointer ?? pointerInUse, isPlaying: playing }),
  );
}

/** Drops the chosen tool when the setup changes, and whenever a run opens that a stray click would spoil. */
export function useToolReset(session: Session, isInLesson: boolean, hasProgram = false): void {
  const setup = useStore(session, ({ opened, isPlayground }) => `${opened.preset ?? opened.title} ${isPlayground}`);
  // biome-ignore lint/correctness/useExhaustiveDependencies: these are the triggers.
  useLayoutEffect(resetTool, [setup, isInLesson, hasProgram]);

  const openCount = useStore(session, (state) => state.openCount);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `setup` and `openCount` are the triggers.
  useLayoutEffect(() => {
    const { isPlayground, opened, canUndo } = session.getState();
    // After a reload, Undo can bring back the bet of a changed run.
    const canHaveBet = hasBet(opened) || (canUndo && opened.question !== undefined);
    const isProtected = !isPlayground && !hasProgram && (isInLesson || canHaveBet || opened.rule !== undefined);
    useToolStore.setState({ isProtected, ...(isProtected && { chosenTool: undefined }) });
  }, [session, isInLesson, hasProgram, setup, openCount]);
}
