import { useEffect, useMemo, useState } from 'react';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { describeUnusedSettings } from '#engine/simulation/scenarios/unusedSettings.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { CloseIcon } from '../../../ui/index.ts';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';
import { getRefusal } from '../../session/refusal.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { useOtherRunItems } from '../../timeline/editItems.ts';
import styles from './Notice.module.css';

type NoticeProps = {
  readonly link?: OpenedLink | undefined;
  /** A lesson may pick a setting because it has no effect, and then explains that itself. */
  readonly isInLesson?: boolean;
};

/** A toast about the page rather than the run: an edit in the past, an armed button, a link from another version. */
export function Notice({ link, isInLesson = false }: NoticeProps) {
  const notice = useNotice(link, isInLesson);
  const waiting = useSession(describeArmed);
  const otherRunItems = useOtherRunItems();
  const isRefusal = useSession((state) => state.notice !== undefined && state.notice === getRefusal());
  const items = useIsPlainProjector() || isRefusal ? [] : otherRunItems;
  return (
    <div className={styles.container} role="status" data-notices="">
      {waiting && <p className={styles.waiting}>{waiting}</p>}
      {notice && (
        <div className={styles.notice} data-notice="" data-run-choice={items.length > 0 ? '' : undefined}>
          <p>{notice.text}</p>
          <span>
            {items.map(({ id, label, onSelect }) => (
              <button key={id} type="button" onClick={onSelect}>
                {label}
              </button>
            ))}
            <button type="button" aria-label="Close this notice" onClick={notice.close}>
              <CloseIcon />
            </button>
          </span>
        </div>
      )}
    </div>
  );
}

const describeArmed = ({ armed, world, playing }: SessionState): string =>
  armed
    .map(({ button, actor }) => {
      const moment = applyTerms(world, button.wait!.text);
      return `${actor ? `${actor} is waiting` : 'Waiting'} for ${playing ? moment : `Play, and then for ${moment}`}`;
    })
    .join('. ');

/** During playback, a notice is dismissed after this time to uncover the picture or the caption. */
const NOTICE_TIMEOUT_MS = 6_000;

/** Returns the session's notice or else the link's, until it is closed or the user acts. */
function useNotice(link: OpenedLink | undefined, isInLesson: boolean) {
  const session = useSessionStore();
  const notice = useSession((state) => state.notice);
  const isPlaying = useSession((state) => state.playing);
  const isAsOpened = useSession((state) => state.scenario === state.opened);
  const world = useSession((state) => state.world);
  const unused = useMemo(
    () => (!isInLesson && link?.scenario.world === world.id ? describeUnusedSettings(link.scenario, world) : undefined),
    [isInLesson, link, world],
  );
  const [dismissedLink, setDismissedLink] = useState<OpenedLink>();
  useEffect(() => {
    if (!isPlaying) return;
    const dismiss = () => (notice === undefined ? setDismissedLink(link) : session.setState({ notice: undefined }));
    const timer = setTimeout(dismiss, NOTICE_TIMEOUT_MS);
    return () => clearTimeout(timer);
  }, [session, isPlaying, notice, link]);
  if (notice !== undefined) return { text: notice, close: () => session.setState({ notice: undefined }) };
  const text = dismissedLink === link || !isAsOpened ? undefined : (link?.notice ?? unused);
  return text === undefined ? undefined : { text, close: () => setDismissedLink(link) };
}
