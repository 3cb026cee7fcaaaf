import { useLayoutEffect } from 'react';
import { discardCard, useSidePanel, useWhyQuery } from '../../state/sidePanel/sidePanel.ts';
import { Card } from './lazyCard.ts';

/** The open card, on a page that has no side panel. `className` places it. */
export function FloatingCard({ className }: { readonly className: string | undefined }) {
  const isOpen = useSidePanel(({ card }) => card !== undefined);
  const isAskingWhy = useWhyQuery() !== undefined;
  // A passive effect would clean up too late, and discard the card that the next page's link has opened.
  useLayoutEffect(() => discardCard, []);
  if (!isOpen || isAskingWhy) return null;
  return (
    <div className={className}>
      <Card />
    </div>
  );
}
