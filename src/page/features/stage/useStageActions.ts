import { type RefObject, useEffect, useMemo } from 'react';
import type { Address, Command } from '#engine/simulation/kernel/types.ts';
import type { Session } from '#runs/playback/session.ts';
import { useFollowing } from '../../state/liveSession.ts';
import type { Anchor } from '../../ui/index.ts';
import { performAndResume, tapNode } from '../session/actions.ts';
import { openCard } from '../session/cards/openCard.ts';
import { type ClickContext, getClickEffect, type StageTarget } from './clickEffects.ts';
import { discardStageMenu, type MenuTarget, openStageMenu } from './menuStore.ts';
import type { SceneController } from './sceneController.ts';
import { useCanInjectFaults, useIsInspecting, useIsToolRequested, usePointerKind, useTool } from './tools/toolStore.ts';
import type { PointerKind } from './tools/tools.ts';

export type StageActions = ReturnType<typeof useStageActions>;

/** What the pointer and the keyboard can do to the stage's targets. */
export function useStageActions(session: Session, controller: SceneController, svg: RefObject<SVGSVGElement | null>) {
  const mouseTool = useTool('mouse');
  const touchTool = useTool('touch');
  const pointerInUse = usePointerKind();
  const isToolRequested = useIsToolRequested();
  const isInspecting = useIsInspecting();
  const canInjectFaults = useCanInjectFaults();
  const { canAct, isFollowing } = useFollowing();

  useEffect(() => {
    const unsubscribe = session.subscribe((state, before) => {
      if (state.opened !== before.opened) discardStageMenu(session);
    });
    return () => {
      unsubscribe();
      discardStageMenu(session);
    };
  }, [session]);

  return useMemo(() => {
    function getContext(pointer: PointerKind): ClickContext {
      const tool = pointer === 'mouse' ? mouseTool : touchTool;
      return { tool, isToolRequested, isInspecting, controller, canAct, canInjectFaults };
    }
    const context = getContext(pointerInUse);
    const findNode = (address: Address) => svg.current?.querySelector(`[data-address="${address}"]`);

    /** A process's menu opens beside its node, and a link's `at` the pointer. Returns false if the target has none. */
    function openMenu(target: MenuTarget, at?: Anchor): boolean {
      const anchor = target.kind === 'link' ? at : findNode(target.address);
      if (!anchor || (target.kind === 'link' && !canInjectFaults)) return false;
      openStageMenu({ session, target, anchor }, isFollowing);
      return true;
    }

    const perform = (commands: readonly Command[]) => performAndResume(session, commands);

    function openMessage({ id, flight }: Extract<StageTarget, { kind: 'message' }>): void {
      // The message may have arrived between the press and the click.
      const { viewMicros, playing, seek } = session.getState();
      if (playing && flight && !flight.held && !isFollowing && viewMicros >= flight.dueMicros)
        seek(Math.round((flight.sentMicros + flight.dueMicros) / 2));
      openCard(session, { kind: 'message', id });
    }

    function inspect(target: StageTarget, at?: Anchor): void {
      if ('address' in target) openCard(session, { kind: 'process', address: target.address });
      else if (target.kind === 'link') openMenu(target, at);
      else if (target.kind === 'message') openMessage(target);
      else openCard(session, target);
    }

    /** Returns false if the tool doesn't apply to the target. */
    function activate(target: StageTarget, at?: Anchor, pressContext = context): boolean {
      const effect = getClickEffect(session.getState(), pressContext, target);
      if (effect?.commands !== undefined) perform(effect.commands);
      else if (effect !== undefined) inspect(target, at);
      return effect !== undefined;
    }

    /** For a keyboard or a screen reader. */
    function activateNode(address: Address): void {
      const target = { kind: 'process', address } as const;
      if (tapNode(session, address)) return;
      if (!activate(target)) openMenu(target);
    }

    return { context, getContext, openMenu, perform, activate, activateNode };
  }, [
    session,
    controller,
    svg,
    mouseTool,
    touchTool,
    pointerInUse,
    isToolRequested,
    isInspecting,
    canAct,
    canInjectFaults,
    isFollowing,
  ]);
}
