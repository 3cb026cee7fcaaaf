import { getJobNoun } from '../../simulation/scenarios/names.ts';
import type { World } from '../../simulation/scenarios/types.ts';
import { EDITOR_PANEL_ID } from '../../state/panelIds.ts';
import { capitalize } from '../../utils/text.ts';
import type { DrawerId } from './drawerStore.ts';
import { findPanel, getWorldPanels, type PanelEntry } from './registry.tsx';

/** A tab of *Details*, and the panels in its drawer from top to bottom. */
export type Drawer = {
  readonly id: DrawerId;
  readonly label: string;
  /** Empty only for the lesson editor, which the player fills itself. */
  readonly panels: readonly PanelEntry[];
};

const DRAWERS: readonly Omit<Drawer, 'panels'>[] = [
  { id: 'what-if', label: 'What if' },
  { id: 'promises', label: 'Guarantees' },
  { id: 'story', label: 'Events' },
  { id: 'charts', label: 'Charts' },
  { id: 'jobs', label: 'Jobs' },
];

/** *Details* shows it only to an author. */
export const EDITOR_DRAWER: Drawer = { id: 'editor', label: 'Lesson editor', panels: [] };

/** A world's drawers, in the order of their tabs. */
export function getDrawers(world: World): readonly Drawer[] {
  const offered = getWorldPanels(world);
  return DRAWERS.map((drawer) => ({
    ...drawer,
    label: drawer.id === 'jobs' ? `${capitalize(getJobNoun(world))}s` : drawer.label,
    panels: offered.filter((panel) => panel.drawer === drawer.id),
  }));
}

/** The drawer that contains a panel. Links and scenarios refer to panels, not drawers. */
export function findDrawerOfPanel(panelId: string): DrawerId | undefined {
  return panelId === EDITOR_PANEL_ID ? EDITOR_DRAWER.id : findPanel(panelId)?.drawer;
}
