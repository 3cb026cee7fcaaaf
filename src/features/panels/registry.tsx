import type { ComponentType } from 'react';
import type { World } from '../../simulation/scenarios/types.ts';
import { getPanelIds, type PanelId } from '../../state/panelIds.ts';
import { lazyComponent } from '../../ui/index.ts';

export type DrawerId = 'lesson' | 'what-if' | 'promises' | 'story' | 'charts' | 'jobs';

/** A panel as rooms offer it: its name, the drawer in which it stands, and the component. */
export type PanelEntry = {
  readonly id: string;
  readonly label: string;
  readonly drawer: DrawerId;
  readonly Panel: ComponentType;
};

function panel(
  drawer: DrawerId,
  id: PanelId,
  label: string,
  load: () => Promise<{ readonly default: ComponentType }>,
): PanelEntry {
  return { id, label, drawer, Panel: lazyComponent(`the panel “${label}”`, load) };
}

/** Each panel is loaded when its drawer opens. */
export const panels: readonly PanelEntry[] = [
  panel('charts', 'leadership', 'Leaders', () => import('./Leadership/Leadership.tsx')),
  panel('charts', 'log-grid', 'Servers’ logs', () => import('./LogGrid/LogGrid.tsx')),
  panel('charts', 'operations', 'Operations', () => import('./Operations/Operations.tsx')),
  panel('what-if', 'controls', 'Controls', () => import('./Controls/Controls.tsx')),
  panel('what-if', 'actions', 'Actions', () => import('./Actions/Actions.tsx')),
  panel('promises', 'promises', 'Promises', () => import('./Promises/Promises.tsx')),
  panel('story', 'inspector', 'Inspector', () => import('./Inspector/Inspector.tsx')),
  panel('story', 'log', 'Log', () => import('./Log/Log.tsx')),
  panel('charts', 'charts', 'Charts', () => import('./Charts/Charts.tsx')),
  panel('jobs', 'jobs', 'Jobs', () => import('./Jobs/Jobs.tsx')),
];

export function panelOf(id: string): PanelEntry | undefined {
  return panels.find((one) => one.id === id);
}

/** The panels that a world offers, its own first. */
export function panelsOf(world: World): readonly PanelEntry[] {
  return getPanelIds(world).flatMap((id) => panelOf(id) ?? []);
}
