import { createContext } from 'react';

/** Whether the user can switch to the view *State machine*, and back. Games, comparisons and embeds can't. */
export const CanSwitchViewContext = createContext(false);
