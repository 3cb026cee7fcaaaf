import { type KeyboardEvent, type RefObject, useCallback, useState } from 'react';
import { type Direction, findNeighbour } from '#engine/scene/hitTest.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { MenuTarget } from './menuStore.ts';
import type { SceneController } from './sceneController.ts';

const ARROWS: { readonly [key: string]: Direction } = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
};

/** Roving tabindex for the stage: it is one tab stop, arrow keys move between nodes, Enter acts on one, Shift+Enter lists the data, and Shift+F10 opens its menu. */
export function useNodeNavigation(
  controller: SceneController,
  svg: RefObject<SVGSVGElement | null>,
  activate: (address: Address) => void,
  openMenu: (target: MenuTarget) => void,
) {
  const [focused, setTabStop] = useState<Address>();
  const { nodes } = controller.store.getState();
  const tabStop = nodes.some(({ address }) => address === focused) ? focused : nodes[0]?.address;

  const onKey = useCallback(
    (event: KeyboardEvent, address: Address) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      // If the focus came from a mouse click, Space toggles playback.
      if (event.key === ' ' && event.currentTarget.matches('[data-by-mouse]')) return;
      const currentNodes = controller.store.getState().nodes;
      const direction = ARROWS[event.key];
      if (event.key === 'Enter' && event.shiftKey) openMenu({ kind: 'data', address });
      else if (event.key === 'Enter' || event.key === ' ') {
        // A key that is held would kill and restart a process in turn.
        if (!event.repeat) activate(address);
      } else if (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey))
        openMenu({ kind: 'process', address });
      else if (direction !== undefined || event.key === 'Home' || event.key === 'End') {
        const next =
          direction !== undefined
            ? findNeighbour(currentNodes, address, direction)
            : currentNodes.at(event.key === 'Home' ? 0 : -1)?.address;
        if (next !== undefined) svg.current?.querySelector<SVGGElement>(`[data-address="${next}"]`)?.focus();
      } else return;
      event.preventDefault();
      event.stopPropagation();
    },
    [controller, svg, activate, openMenu],
  );
  return { tabStop, setTabStop, onKey };
}
