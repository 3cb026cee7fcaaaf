import type { Address } from '../../../simulation/kernel/types.ts';
import { getShownView } from '../../../state/offeredViews.ts';
import { lazyExport, lazyModule } from '../../../ui/index.ts';
import { useSelectedSession } from '../../panels/useSecondSession.ts';
import { SessionContext, useSession, useSessionStore } from '../../panels/useSession.ts';

const Pane = lazyExport(
  'the pane',
  lazyModule(() => import('./Pane.tsx')),
  (module) => module.Pane,
);

/** The process that the pane shows: the selected one, beside the picture. */
export const usePaneAddress = (): Address | undefined =>
  useSession((state) =>
    state.selection?.kind === 'address' && getShownView(state) === 'picture' ? state.selection.id : undefined,
  );

/** In a comparison, it shows the selected side. */
export function SelectedPane({ className }: { readonly className?: string | undefined }) {
  const side = useSelectedSession(useSessionStore());
  const address = usePaneAddress();
  if (address === undefined) return null;
  return (
    <div className={className}>
      <SessionContext value={side}>
        <Pane address={address} />
      </SessionContext>
    </div>
  );
}
