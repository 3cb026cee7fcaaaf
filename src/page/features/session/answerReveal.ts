import { createContext } from 'react';

/** Whether answers may be revealed. They are withheld until the run has shown what it asks about. */
export const CanRevealAnswersContext = createContext<() => boolean>(() => true);
