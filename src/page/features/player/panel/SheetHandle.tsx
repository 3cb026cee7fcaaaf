import { useEffect, useRef, useState } from 'react';
import { ChevronDownIcon } from '../../../ui/index.ts';
import { useSessionStore } from '../../session/useSession.ts';
import styles from './SheetHandle.module.css';

/** A shorter move is a tap. */
const MIN_SWIPE_PX = 24;

/** Raises a phone's *Why?* over the picture, or lowers it, on a tap or a swipe. The layout reads `data-sheet`. */
export default function SheetHandle() {
  const session = useSessionStore();
  const [isRaised, setIsRaised] = useState(true);
  const startY = useRef(0);
  // Lower the sheet when the run plays or the playhead moves, so that the picture is visible.
  useEffect(
    () =>
      session.subscribe((state, before) => {
        if (!before.playing && (state.playing || state.viewMicros !== before.viewMicros)) setIsRaised(false);
      }),
    [session],
  );
  // Lower it on a tap on one of the answer's steps too, because that highlights a part of the picture.
  useEffect(() => {
    const lower = ({ target }: MouseEvent) => (target as Element).closest('[data-why] ol button') && setIsRaised(false);
    document.addEventListener('click', lower);
    return () => document.removeEventListener('click', lower);
  }, []);
  return (
    <button
      type="button"
      className={styles.handle}
      data-sheet={isRaised ? 'raised' : 'lowered'}
      onClick={() => setIsRaised(!isRaised)}
      onTouchStart={({ changedTouches }) => {
        startY.current = changedTouches[0]!.clientY;
      }}
      onTouchEnd={(event) => {
        const distance = event.changedTouches[0]!.clientY - startY.current;
        if (Math.abs(distance) < MIN_SWIPE_PX) return;
        event.preventDefault();
        setIsRaised(distance < 0);
      }}
    >
      <ChevronDownIcon size={16} />
      {isRaised ? 'Show the picture' : 'Show the whole answer'}
    </button>
  );
}
