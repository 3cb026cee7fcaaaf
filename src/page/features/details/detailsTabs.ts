import { capitalize } from '#common/utils/text.ts';
import { getJobName } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { EDITOR_PANEL_ID } from '../../state/panelIds.ts';
import type { DetailsTabId } from '../../state/sidePanel/sidePanel.machine.ts';
import { findPanel, getWorldPanels, type PanelEntry } from './registry.tsx';

/** A tab of *Details*, and its panels from top to bottom. */
export type DetailsTab = {
  readonly id: DetailsTabId;
  readonly label: string;
  /** Empty only for the lesson editor, which the player fills itself. */
  readonly panels: readonly PanelEntry[];
};

const TABS: readonly Omit<DetailsTab, 'panels'>[] = [
  { id: 'what-if', label: 'What if' },
  { id: 'promises', label: 'Guarantees' },
  { id: 'story', label: 'Events' },
  { id: 'charts', label: 'Charts' },
  { id: 'jobs', label: 'Jobs' },
];

/** *Details* shows it only to an author. */
export const EDITOR_TAB: DetailsTab = { id: 'editor', label: 'Lesson editor', panels: [] };

/** A world's tabs, in their order. */
export function getDetailsTabs(world: World): readonly DetailsTab[] {
  const offered = getWorldPanels(world);
  return TABS.map((tab) => ({
    ...tab,
    label: tab.id === 'jobs' ? capitalize(getJobName(world, 'many')) : tab.label,
    panels: offered.filter((panel) => panel.tab === tab.id),
  }));
}

/** The tab that contains a panel. Links refer to panels, not tabs. */
export function findTabOfPanel(panelId: string): DetailsTabId | undefined {
  return panelId === EDITOR_PANEL_ID ? EDITOR_TAB.id : findPanel(panelId)?.tab;
}
