import { createContext, useContext } from 'react';

/** True while a projected lesson shows only what the room needs. The facilitator's *Tools* button turns it off. */
export const PlainProjectorContext = createContext(false);

export const useIsPlainProjector = (): boolean => useContext(PlainProjectorContext);
