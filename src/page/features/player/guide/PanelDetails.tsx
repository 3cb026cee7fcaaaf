import { type ReactNode, useLayoutEffect } from 'react';
import { createPortal } from 'react-dom';
import { usePanelDetails } from './panelDetailsStore.ts';

/** Adds the *More* button to the panel, which shows `children` in the panel's cover. Only one may be mounted. */
export function PanelDetails({ children }: { readonly children: ReactNode }) {
  const { isOpen, slot } = usePanelDetails();
  useLayoutEffect(() => {
    usePanelDetails.setState({ isOffered: true });
    return () => usePanelDetails.setState({ isOffered: false, isOpen: false });
  }, []);
  return isOpen && slot && createPortal(children, slot);
}
