import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Session } from '#runs/playback/session.ts';
import { useSidePanel } from '../../state/sidePanel/sidePanel.ts';

/** Marks each job that the user sends. Its card doesn't open, because that would cover the controls. */
export function markSentJobs(session: Session): () => void {
  let sentMicros: number | undefined;
  return session.subscribe(({ lastOwnAction, viewMicros, selection, queryEventLog, select }, before) => {
    if (lastOwnAction !== before.lastOwnAction && lastOwnAction?.do === 'submit')
      sentMicros = msToMicros(lastOwnAction.atMs);
    if (sentMicros === undefined || viewMicros < sentMicros) return;
    const rows = queryEventLog({ untilMicros: sentMicros, last: 5 });
    const id = rows.find(({ entry, sentence }) => entry.atMicros === sentMicros && sentence.itemId)?.sentence.itemId;
    sentMicros = undefined;
    // A new selection would close an open card, or change the state machine in view.
    const isInspecting = selection?.kind === 'address' || useSidePanel.getState().card !== undefined;
    if (id !== undefined && !isInspecting) select({ kind: 'item', id });
  });
}
