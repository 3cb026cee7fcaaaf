import type { World } from '../../simulation/scenarios/types.ts';
import { type DrawerId, type PanelEntry, panelOf, panelsOf } from './registry.tsx';

/** An entry of the side rail, and the panels in its drawer from top to bottom. */
export type Drawer = {
  readonly id: DrawerId;
  readonly label: string;
  readonly icon: 'book' | 'sliders' | 'lamp' | 'list' | 'chart' | 'stack';
  /** Empty only for the lesson drawer, which the playground fills itself. */
  readonly panels: readonly PanelEntry[];
};

const DRAWERS: readonly Omit<Drawer, 'panels'>[] = [
  { id: 'lesson', label: 'Lesson', icon: 'book' },
  { id: 'what-if', label: 'What if', icon: 'sliders' },
  { id: 'promises', label: 'Promises', icon: 'lamp' },
  { id: 'story', label: 'Story', icon: 'list' },
  { id: 'charts', label: 'Charts', icon: 'chart' },
  { id: 'jobs', label: 'Jobs', icon: 'stack' },
];

/** A world's drawers, in the order of the rail. */
export function drawersOf(world: World): readonly Drawer[] {
  const offered = panelsOf(world);
  return DRAWERS.map((drawer) => ({ ...drawer, panels: offered.filter((panel) => panel.drawer === drawer.id) }));
}

/** The drawer that contains a panel. Links and scenarios refer to panels, not drawers. */
export function drawerWith(panelId: string): DrawerId | undefined {
  return panelOf(panelId)?.drawer;
}
