import { createContext } from 'react';

/** Whether the user can switch the stage's view. Games and embeds have no switch, so there would be no way back. */
export const CanSwitchViewContext = createContext(false);
