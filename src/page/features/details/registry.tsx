import type { ComponentType } from 'react';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { getPanelIds, type PanelId } from '../../state/panelIds.ts';
import type { DetailsTabId } from '../../state/sidePanel/sidePanel.machine.ts';
import { type LazyModule, lazyExport, lazyModule } from '../../ui/index.ts';

/** A registered panel: its label, its tab and its component. */
export type PanelEntry = {
  readonly id: string;
  readonly label: string;
  readonly tab: DetailsTabId;
  readonly Panel: ComponentType;
};

function definePanel<Exports>(
  tab: DetailsTabId,
  id: PanelId,
  label: string,
  module: LazyModule<Exports>,
  select: (exports: Exports) => ComponentType,
): PanelEntry {
  return { id, label, tab, Panel: lazyExport(`the panel “${label}”`, module, select) };
}

const detailsPanels = lazyModule(() => import('./detailsPanels.ts'));
const raftPanels = lazyModule(() => import('./raftPanels.ts'));

/** The panels load when Details first opens. */
export const panels: readonly PanelEntry[] = [
  definePanel('charts', 'log-grid', 'Servers’ logs', raftPanels, (all) => all.LogGrid),
  definePanel('what-if', 'controls', 'Controls', detailsPanels, (all) => all.Controls),
  definePanel('what-if', 'actions', 'Actions', detailsPanels, (all) => all.Actions),
  definePanel('promises', 'promises', 'Guarantees', detailsPanels, (all) => all.Invariants),
  definePanel('story', 'log', 'Log', detailsPanels, (all) => all.Log),
  definePanel('charts', 'charts', 'Charts', detailsPanels, (all) => all.Charts),
  definePanel('jobs', 'jobs', 'Jobs', detailsPanels, (all) => all.Jobs),
];

export function findPanel(id: string): PanelEntry | undefined {
  return panels.find((entry) => entry.id === id);
}

/** The panels that a world offers, its own first. */
export function getWorldPanels(world: World): readonly PanelEntry[] {
  return getPanelIds(world).flatMap((id) => findPanel(id) ?? []);
}
