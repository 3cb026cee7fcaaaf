import { createContext, useContext } from 'react';

export const StaticPageContext = createContext(false);

/** Whether this renders to plain HTML at build time. No effect or event handler will ever run there. */
export const useIsStaticPage = (): boolean => useContext(StaticPageContext);
