import type { ReactNode } from 'react';
import { useFollowing } from '../../../state/liveSession.ts';
import { getShownView } from '../../../state/offeredViews.ts';
import { createIcon } from '../../../ui/createIcon.tsx';
import { cx, useIsPhone, VisuallyHidden, WarningIcon } from '../../../ui/index.ts';
import { usePanelStore } from '../../lessons/panelStore.ts';
import { useAuthoredText } from '../../session/useAuthoredText.ts';
import { useSelectedSession } from '../../session/useSecondSession.ts';
import { useIsPlaying, useSession, useSessionStore } from '../../session/useSession.ts';
import { askAboutStatus } from './askAboutStatus.ts';
import styles from './Readout.module.css';
import type { Status } from './status.ts';
import { HarmAnnouncement, WhyButton } from './statusParts.tsx';
import { useStatus } from './useStatus.ts';
import { useTextFit } from './useTextFit.ts';

/** Beside the headline or on a phone, two lines of the large font hold this many characters. */
const MAX_LARGE_LENGTH = { laptop: 56, phone: 44 };

const EyeIcon = createIcon(
  <path d="M2 10s3-5.4 8-5.4 8 5.4 8 5.4-3 5.4-8 5.4S2 10 2 10Zm5.8 0a2.2 2.2 0 1 0 4.4 0 2.2 2.2 0 1 0-4.4 0" />,
);

type Wording = { readonly text: string; readonly icon?: ReactNode; readonly tone?: string | undefined };

function describeStatus(status: Status, hint: string | undefined): Wording {
  switch (status.kind) {
    case 'undecided':
      return { text: hint ?? '', icon: hint && <EyeIcon /> };
    case 'alarm':
      return { text: status.text, icon: <WarningIcon />, tone: status.alarm.tone };
    case 'violation':
      return { text: status.text, icon: <WarningIcon />, tone: 'failed' };
    default:
      return { text: '' };
  }
}

/** One sentence about the run, or about a comparison's selected side, and *Why?* if it names a harm. */
export function StatusLine() {
  const side = useSelectedSession(useSessionStore());
  const isPhone = useIsPhone();
  const status = useStatus(side);
  // Among a choice's options, only the right one has a hint.
  const isGoalOrChoice = usePanelStore((state) => state.isStepVariant);
  // A step that only borrows the picture has its own subject, while the hint is about the scenario's question.
  const hasNoVerdict = usePanelStore((state) => state.hasNoVerdict);
  const hint = useSession((state) => (getShownView(state) === 'picture' ? state.scenario.watch : undefined));
  const { text, icon, tone } = describeStatus(status, isGoalOrChoice || hasNoVerdict ? undefined : hint);
  const hintText = useAuthoredText('watch');
  const sideLabel = useSession(({ scenario, selectedSide }) => scenario.compare?.[selectedSide].label);
  const isLong = text.length > MAX_LARGE_LENGTH[isPhone ? 'phone' : 'laptop'];

  const alarm = status.kind === 'alarm' ? status.alarm : undefined;
  const hasHarm = alarm !== undefined || status.kind === 'violation';
  const { isFollowing } = useFollowing();
  const isPlaying = useIsPlaying();
  // A scenario's answer needs a paused run, and only the presenter can pause.
  const canAsk = !(isFollowing && isPlaying);
  const paragraph = useTextFit([sideLabel, text, canAsk && hasHarm].join());
  return (
    <div className={styles.status} data-tone={tone}>
      {icon}
      <p ref={paragraph} className={cx(isLong && styles.long)}>
        {sideLabel && text && status.kind !== 'undecided' && <span className={styles.side}>{sideLabel}: </span>}
        <span data-status={status.kind} {...(text === hint && hintText)}>
          {text}
        </span>
      </p>
      {canAsk && <WhyButton hasHarm={hasHarm} onAsk={() => askAboutStatus(side, status)} />}
      <VisuallyHidden>
        {/* The last run's harm may be the answer to this run's question. */}
        {status.kind !== 'undecided' && (
          <HarmAnnouncement harm={alarm} hasRecovered={status.kind === 'calm'} sentence={text} />
        )}
      </VisuallyHidden>
    </div>
  );
}
