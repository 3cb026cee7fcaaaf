import { Button } from '../../../ui/index.ts';
import { usePanelStore } from '../../lessons/panelStore.ts';
import { usePanelDetails } from './panelDetailsStore.ts';

/** Opens and closes the details of the panel's content, if it has any. */
export function MoreToggle({ className }: { readonly className?: string | undefined }) {
  const { isOffered, isOpen } = usePanelDetails();
  const isCovered = usePanelStore(({ uncover }) => uncover !== undefined);
  if (!isOffered || isCovered) return null;
  return (
    <Button
      className={className}
      aria-expanded={isOpen}
      data-more-toggle
      onClick={() => usePanelDetails.setState({ isOpen: !isOpen })}
    >
      {isOpen ? 'Less' : 'More'}
    </Button>
  );
}
