import { lazyExport, lazyModule } from '../../../ui/index.ts';

/** The first picture doesn't wait for the scoreboard, whose room the readout keeps free. */
export const scoreboardParts = lazyModule(() => import('./scoreboardParts.ts'));

export const Scoreboard = lazyExport('the scoreboard', scoreboardParts, (parts) => parts.Scoreboard, { silent: true });
