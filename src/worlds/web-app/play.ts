import { makeCatalogue } from '#engine/simulation/scenarios/catalogue.ts';
import { library } from './library/index.ts';
import { world } from './world.ts';

export { lanes } from './picture/messageLanes.ts';
export { playgrounds } from './picture/playground.ts';
export { stage } from './picture/stage.ts';

/** The web app and its presets. */
export const catalogue = makeCatalogue([world], library);
