import type { CloserLook } from '#engine/curriculum/step.ts';
import { afterSeek } from '#runs/playback/session.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { sendToPanel } from '../../../state/sidePanel/sidePanel.ts';
import { openCard } from '../../session/cards/openCard.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { PanelLink } from '../guide/PanelLink.tsx';
import styles from '../guide/text.module.css';

/** Opens a card on the run that has just played. A participant who follows gets the trainer's card instead. */
export function CloserLookLink({ look: { label, task, card, rewindsTo } }: { readonly look: CloserLook }) {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  if (isFollowing) return null;

  function open(): void {
    const { marks, pause, seek } = session.getState();
    const fault = marks.find(({ command }) => command.do === rewindsTo);
    pause();
    if (fault !== undefined) seek(fault.atMicros);
    afterSeek(session, () => {
      openCard(session, card);
      sendToPanel({ type: 'card.setTask', task });
    });
  }
  return (
    <div className={styles.links}>
      <PanelLink onPress={open}>{label}</PanelLink>
    </div>
  );
}
