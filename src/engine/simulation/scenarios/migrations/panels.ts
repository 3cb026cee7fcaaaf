import type { LinkView } from '../linkFormat.ts';

/** Released links may name these removed panels. Each opens the nearest remaining panel or view instead. */
export const PANEL_ALIASES: ReadonlyMap<string, Pick<LinkView, 'stageView' | 'panel'>> = new Map([
  ['leadership', { panel: 'charts' }],
  ['operations', { stageView: 'result' }],
]);

/** A link with this panel opens the card of its selection. */
export const CARD_PANEL_ID = 'inspector';

/** Replaces a removed panel with its alias. A view that the link names itself wins. */
export function resolvePanelAlias(view: LinkView): LinkView {
  const { panel = '', ...rest } = view;
  const alias = PANEL_ALIASES.get(panel);
  if (alias === undefined) return view;
  // An embed has no panels, so the id must not change what it shows.
  return view.ui === 'stage' ? rest : { ...alias, ...rest };
}
