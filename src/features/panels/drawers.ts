import type { World } from '../../simulation/scenarios/types.ts';
import { type DrawerId, type PanelEntry, panelOf, panelsOf } from './registry.tsx';

/** An entry of the rail, and what its drawer holds from top to bottom. */
export type Drawer = {
  readonly id: DrawerId;
  readonly label: string;
  readonly icon: 'book' | 'sliders' | 'lamp' | 'list' | 'chart' | 'stack';
  /** Empty only for the lesson, which the room fills itself. */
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

/** The rail of a world, in its order. */
export function drawersOf(world: World): readonly Drawer[] {
  const offered = panelsOf(world);
  return DRAWERS.map((drawer) => ({ ...drawer, panels: offered.filter((panel) => panel.drawer === drawer.id) }));
}

/** The drawer in which a panel stands: links and scenarios name panels. */
export function drawerWith(panelId: string): DrawerId | undefined {
  return panelOf(panelId)?.drawer;
}
