import type { Service } from '#engine/simulation/scenarios/types.ts';

export const toServiceChoices = <Id extends string>(services: Record<Id, Service>) =>
  Object.fromEntries([
    ['none', ['None', 'Uses generic terms.']],
    ...Object.entries<Service>(services).map(([id, { name }]) => [
      id,
      [name, `Uses the terms and settings of ${name}.`],
    ]),
  ]) as Record<Id | 'none', readonly [string, string]>;
