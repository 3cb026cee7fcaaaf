import type { Address } from '#engine/simulation/kernel/types.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { readProcess } from '#runs/playback/processReport.ts';
import type { Session } from '#runs/playback/session.ts';
import { Dialog, Lazy } from '../../ui/index.ts';
import { ProcessFacts } from '../cards/ProcessFacts.tsx';
import { getWorldCards, getWorldCardsModule } from '../session/cards/worldCards.ts';

type Props = {
  readonly session: Session;
  readonly address: Address;
  /** The card shows only what the process itself knows. */
  readonly hidesFaults: boolean | undefined;
  onClose(): void;
};

/** A process's card at the alert, without the buttons that would change the run. */
export function ProcessDialog({ session, address, hidesFaults, onClose }: Props) {
  const { world, scenario, frame, viewMicros } = session.getState();
  function showFacts() {
    const notes = getWorldCards(world.id).processNotes;
    const report = readProcess({ world, scenario, view: frame.view, nowMicros: viewMicros, notes }, address);
    if (report === undefined) return <p>There’s no such process at this point in the run.</p>;
    return <ProcessFacts report={hidesFaults ? { ...report, conditions: [] } : report} />;
  }
  return (
    <Dialog title={withDisplayNamesCapitalised(world, address)} size="small" onClose={onClose}>
      <Lazy name="the card" module={getWorldCardsModule(world.id)}>
        {showFacts}
      </Lazy>
    </Dialog>
  );
}
