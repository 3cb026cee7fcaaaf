/*
 * The ids of the preview pages, `s/<id>/`. A scenario's or playground's id is its preset. A page's fragment is either a
 * whole route (`#/play?…`, `#/story?…`), or keys to add to the page's own route (`#t=100`). `scripts/site/forward.js` reads both.
 */

export const toWorkshopPageId = (lesson: string): string => `workshop-${lesson}`;

export const toTourPageId = (name: string): string => `tour-${name}`;

export const toWorldPageId = (world: string): string => `world-${world}`;
