import type { World } from '#engine/simulation/scenarios/types.ts';

/** Panels that only some worlds have (`World.panels`). */
const OPTIONAL_PANEL_IDS = ['log-grid'] as const;
const COMMON_PANEL_IDS = ['controls', 'actions', 'promises', 'log', 'charts', 'jobs'] as const;

/** Links refer to panels by these IDs, so they must not change. */
export type PanelId = (typeof OPTIONAL_PANEL_IDS | typeof COMMON_PANEL_IDS)[number];

/** A link may name the lesson editor as its panel, in any world. */
export const EDITOR_PANEL_ID = 'editor';

/** A link with this panel opens its run as a playground. */
export const PLAYGROUND_PANEL_ID = 'desk';

/** The panels that a world offers, its own first. */
export function getPanelIds(world: World): readonly PanelId[] {
  return [...OPTIONAL_PANEL_IDS.filter((id) => world.panels.includes(id)), ...COMMON_PANEL_IDS];
}
