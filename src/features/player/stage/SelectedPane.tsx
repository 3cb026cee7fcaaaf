import { useStore } from 'zustand';
import type { Address } from '../../../simulation/kernel/types.ts';
import { getShownView } from '../../../state/offeredViews.ts';
import { Pane } from '../../desk/Pane.tsx';
import { useSelectedSession } from '../../panels/useSecondSession.ts';
import { SessionContext, useSession, useSessionStore } from '../../panels/useSession.ts';

/** The process that the pane shows beside the picture. In a comparison, it is that of the selected side. */
export function usePaneAddress(): Address | undefined {
  const selection = useStore(useSelectedSession(useSessionStore()), (state) => state.selection);
  const hasPicture = useSession(getShownView) === 'picture';
  return hasPicture && selection?.kind === 'address' ? selection.id : undefined;
}

export function SelectedPane({ className }: { readonly className?: string | undefined }) {
  const side = useSelectedSession(useSessionStore());
  const address = usePaneAddress();
  return <SessionContext value={side}>{address && <Pane address={address} className={className} />}</SessionContext>;
}
