import { type CSSProperties, type KeyboardEvent, type ReactNode, useId, useState } from 'react';
import { useFollowing } from '../../../state/liveSession.ts';
import { IconButton, PauseIcon, PlayIcon } from '../../../ui/index.ts';
import { BreakButtons, BreakSliders, FixSwitches } from '../../desk/Controls.tsx';
import { Dare, DareList, useHasDares } from '../../desk/Hint.tsx';
import { Tools, UndoButton } from '../../desk/Tools.tsx';
import { useDesk } from '../../desk/useDesk.ts';
import { togglePlayback } from '../../panels/togglePlayback.ts';
import { useIsPlaying, useSessionStore } from '../../panels/useSession.ts';
import { Readout } from '../readout/Readout.tsx';
import styles from './PhoneDesk.module.css';

const TAB_LABELS = { break: 'Break it', fix: 'Fix it', try: 'Try' };
type TabId = keyof typeof TAB_LABELS;

const COLUMNS = 2;

type PhoneDeskProps = { readonly transport: ReactNode; readonly listsDares: boolean };

/** The desk below a phone's picture. While the run is paused, the timeline takes the place of the controls. */
export function PhoneDesk({ transport, listsDares }: PhoneDeskProps) {
  const session = useSessionStore();
  const { sliders, switches } = useDesk();
  const { isFollowing } = useFollowing();
  const isPlaying = useIsPlaying();
  const showsTimeline = !isPlaying && !isFollowing;
  // Every tab has the height of the fullest, so that the picture keeps its size. The buttons share one cell.
  const rows = Math.ceil(Math.max(sliders.length + 1, switches.length) / COLUMNS);
  return (
    <>
      <Readout hasStatus figure="meters" hasLines={!showsTimeline} />
      <div className={styles.middle} style={{ '--rows': rows } as CSSProperties}>
        <Tabs isHidden={showsTimeline} listsDares={listsDares} />
        {showsTimeline && (
          <div className={styles.timeline}>
            <p>Paused. Drag to rewind, or press Play.</p>
            {transport}
          </div>
        )}
      </div>
      <div className={styles.foot}>
        {!isFollowing && (
          <IconButton
            kind={isPlaying ? 'plain' : 'primary'}
            label={isPlaying ? 'Pause' : 'Play'}
            icon={isPlaying ? <PauseIcon size={20} /> : <PlayIcon size={20} />}
            data-next
            onClick={() => togglePlayback(session)}
          />
        )}
        <Tools />
        <UndoButton />
      </div>
      {isFollowing && transport}
    </>
  );
}

function Tabs({ isHidden, listsDares }: { readonly isHidden: boolean; readonly listsDares: boolean }) {
  const id = useId();
  const { canAct } = useFollowing();
  const tabs: readonly TabId[] = useHasDares() ? ['break', 'fix', 'try'] : ['break', 'fix'];
  const [chosen, setChosen] = useState<TabId>(listsDares ? 'try' : 'break');
  const current = tabs.includes(chosen) ? chosen : 'break';
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step === undefined) return;
    const next = tabs.at((tabs.indexOf(current) + step) % tabs.length)!;
    setChosen(next);
    document.getElementById(`${id}-${next}`)?.focus();
  };
  return (
    <div className={styles.tabbed} hidden={isHidden}>
      <div className={styles.tabs} role="tablist" onKeyDown={onKeyDown}>
        {tabs.map((tab) => (
          <button
            key={tab}
            id={`${id}-${tab}`}
            type="button"
            role="tab"
            aria-selected={tab === current}
            aria-controls={id}
            tabIndex={tab === current ? 0 : -1}
            onClick={() => setChosen(tab)}
          >
            {TAB_LABELS[tab]}
          </button>
        ))}
      </div>
      <div id={id} className={styles.tabPanel} role="tabpanel" aria-labelledby={`${id}-${current}`}>
        {current !== 'try' && (
          <fieldset className={styles.grid} disabled={!canAct}>
            {current === 'fix' ? (
              <FixSwitches isStacked />
            ) : (
              <>
                <BreakSliders />
                <BreakButtons isShort />
              </>
            )}
          </fieldset>
        )}
        {listsDares ? current === 'try' && <DareList /> : <Dare isHidden={current !== 'try'} />}
      </div>
    </div>
  );
}
