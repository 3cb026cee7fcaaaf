import { type KeyboardEvent, type RefObject, useCallback, useState } from 'react';
import { type Direction, findNeighbour } from '../../../scene/hitTest.ts';
import type { Address } from '../../../simulation/kernel/types.ts';
import type { Show } from './show.ts';

const ARROWS: { readonly [key: string]: Direction } = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
};

/** The stage is one stop of the Tab key. Arrows walk from node to node, Enter opens the menu of one. */
export function useWalking(show: Show, svg: RefObject<SVGSVGElement | null>, press: (address: Address) => void) {
  const [chosen, setStop] = useState<Address>();
  const { nodes } = show.store.getState();
  const stop = nodes.some(({ address }) => address === chosen) ? chosen : nodes[0]?.address;

  const onKey = useCallback(
    (event: KeyboardEvent, address: Address) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      // The mouse left the focus here: Space is for the whole run.
      if (event.key === ' ' && event.currentTarget.matches('[data-by-mouse]')) return;
      const all = show.store.getState().nodes;
      const direction = ARROWS[event.key];
      if (event.key === 'Enter' || event.key === ' ') press(address);
      else if (direction !== undefined || event.key === 'Home' || event.key === 'End') {
        const next =
          direction !== undefined
            ? findNeighbour(all, address, direction)
            : all.at(event.key === 'Home' ? 0 : -1)?.address;
        if (next !== undefined) svg.current?.querySelector<SVGGElement>(`[data-address="${next}"]`)?.focus();
      } else return;
      event.preventDefault();
      event.stopPropagation();
    },
    [show, svg, press],
  );
  return { stop, setStop, onKey };
}
