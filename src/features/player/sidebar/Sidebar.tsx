import { type ReactNode, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { Button, ChevronDownIcon, ChevronLeftIcon, ChevronRightIcon, cx, IconButton } from '../../../ui/index.ts';
import { getPanelButton, usePanelStore } from '../../lessons/sidebarStore.ts';
import { useIsPlainWall } from '../../lessons/wallContext.ts';
import { PanelBoundary } from '../../panels/PanelBoundary.tsx';
import { usePanelDetails } from './panelDetailsStore.ts';
import styles from './Sidebar.module.css';
import { useOverflowMark } from './useOverflowMark.ts';
import { useScrollReset } from './useScrollReset.ts';

export type SidebarProps = {
  readonly isPhone: boolean;
  /** It stays mounted while it is hidden, because it holds the run's phase. */
  readonly isHidden: boolean;
  /** The step or the scenario. It sets the buttons with `usePanelControls`. */
  readonly children: ReactNode;
  /** Takes the content's place: another drawer, the answer to *Why?*, or the fixes. */
  readonly cover: ReactNode;
  readonly isCovered: boolean;
  readonly onUncover: () => void;
  /** False during an on-call round, which has its own. */
  readonly hasPrimary: boolean;
  /** On a phone, the run's controls are between the content and the buttons. */
  readonly controls: ReactNode;
  /** Further buttons, at the start of the row. */
  readonly tools: ReactNode;
  /** Set on a wall, where *Tools* shows and hides the controls that the room doesn't need. */
  readonly onToggleTools?: (() => void) | undefined;
};

const setDetailsSlot = (slot: HTMLElement | null) => usePanelDetails.setState({ slot });

/** The one panel for a lesson's text, the bet and the verdict, with the page's one primary button at its foot. */
export function Sidebar(props: SidebarProps) {
  const { isPhone, isHidden, children, cover, isCovered, onUncover, hasPrimary, controls, tools } = props;
  const uncover = useEffectEvent(onUncover);
  useLayoutEffect(() => {
    if (!isCovered) return;
    usePanelStore.setState({ uncover: { label: 'Back to the guide', onPress: () => uncover() } });
    return () => usePanelStore.setState({ uncover: undefined });
  }, [isCovered]);
  const isPlainWall = useIsPlainWall();
  const state = usePanelStore();
  const details = usePanelDetails();
  const showsDetails = details.isOpen && !isCovered;
  const showsCover = isCovered || showsDetails;
  const [action, back] = [getPanelButton('primary', state), getPanelButton('back', state)];
  const hasToggle = details.isOffered && !isCovered;
  // A phone that follows the wall has no other button, and a second row would push the verdict's end out of view.
  const areControlsInFoot = hasToggle && action === undefined && back === undefined;
  const [body, content] = [useScrollReset(), useScrollReset()];
  const coverElement = useRef<HTMLDivElement>(null);
  useOverflowMark(body, isPhone);
  useOverflowMark(content, isPhone);
  useOverflowMark(coverElement, isPhone);
  const more = isPhone && (
    <div className={styles.more}>
      <span className={styles.arrow}>
        <ChevronDownIcon />
      </span>
    </div>
  );
  return (
    <section
      className={cx(styles.panel, isPhone && styles.phone)}
      aria-label="Guide"
      hidden={isHidden}
      data-layout={isCovered ? 'text' : state.layout}
    >
      <div ref={body} className={styles.body}>
        <div ref={content} className={styles.content} hidden={showsCover} tabIndex={-1} data-panel-content="">
          <PanelBoundary name="the guide">{children}</PanelBoundary>
        </div>
        {more}
        <div ref={coverElement} className={styles.cover} hidden={!showsCover} tabIndex={-1} data-panel-content="">
          {cover}
          <div ref={setDetailsSlot} className={styles.details} hidden={!showsDetails} />
        </div>
        {more}
        {!areControlsInFoot && controls}
        {more}
      </div>
      <div className={styles.foot}>
        {tools}
        {back && (
          <IconButton
            kind="quiet"
            label={back.label}
            icon={back.icon ?? <ChevronLeftIcon size={20} />}
            onClick={back.onPress}
          />
        )}
        {props.onToggleTools && (
          <Button kind="quiet" aria-pressed={!isPlainWall} onClick={props.onToggleTools}>
            Tools
          </Button>
        )}
        {hasToggle && (
          <Button
            kind="quiet"
            className={styles.toggle}
            aria-expanded={details.isOpen}
            onClick={() => usePanelDetails.setState({ isOpen: !details.isOpen })}
          >
            {details.isOpen ? 'Less' : 'More'}
          </Button>
        )}
        {areControlsInFoot && <div className={styles.controls}>{controls}</div>}
        {action && hasPrimary && (
          <Button
            kind={action.isQuiet ? 'quiet' : 'primary'}
            className={styles.primary}
            icon={action.icon}
            aria-disabled={action.isDisabled || undefined}
            aria-keyshortcuts={action.isEnterOnly ? 'Enter' : undefined}
            data-enter-only={action.isEnterOnly || undefined}
            data-primary
            data-next={!isHidden || undefined}
            onClick={() => action.isDisabled || action.onPress()}
          >
            {action.label}
            {action.leadsOn && <ChevronRightIcon />}
          </Button>
        )}
      </div>
    </section>
  );
}
