import { playgroundScenario } from '#engine/simulation/scenarios/preset.ts';
import type { WebApp } from '../model/types.ts';

const playground = playgroundScenario<WebApp>('web-app', 'sandbox-web-app', {
  title: 'Playground: Web app',
  seed: 7,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'served',
  parameters: {},
});

export const library = [playground];

export type WebAppPresetId = (typeof library)[number]['preset'];
