import type { Address, WorldView } from '../../kernel/types.ts';
import type { CardSubject } from '../cardSubject.ts';
import type { LinkView } from '../linkFormat.ts';
import type { World } from '../types.ts';
import { CARD_PANEL_ID } from './panels.ts';

type ShownRun = { readonly world: World; readonly frame: { readonly view: WorldView } };

/** Links up to 1.9.0 name a process with `sel`, and those up to 1.8.0 a job too. */
export function findLinkedSubject(
  { card, selection, panel }: LinkView,
  state: ShownRun,
  isPictureShown: boolean,
): CardSubject | undefined {
  // The event log had the selected process above it.
  const asksForCard = panel === CARD_PANEL_ID || (panel === 'log' && selection?.kind === 'address');
  // A card would cover any other panel, such as the charts.
  if (!asksForCard && panel !== undefined && panel !== 'desk') return card;
  if (selection?.kind === 'item') return card ?? { kind: 'job', id: selection.id };
  // The other views show the selected process themselves.
  if (!asksForCard && !isPictureShown) return card;
  const address = selection?.id ?? (asksForCard ? findMainProcess(state) : undefined);
  if (address === undefined || state.frame.view.process(address) === undefined) return card;
  // A process's card steps too, so it stands for both.
  return card === undefined || card.kind === 'step' ? { kind: 'process', address } : card;
}

function findMainProcess({ world, frame: { view } }: ShownRun): Address | undefined {
  const main = world.processes.find(({ isMain }) => isMain);
  return view.addresses().find((address) => view.process(address)!.kind === main?.kind) ?? view.addresses()[0];
}
