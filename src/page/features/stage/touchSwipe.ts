import { createContext } from 'react';

/** Whether a finger's swipe across the picture cuts links. Inside another page, it scrolls that page instead. */
export const CanSwipeByTouchContext = createContext(false);
