import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { usePositionStore } from '../../../state/positionStore.ts';
import { sendToPanel } from '../../../state/sidePanel/sidePanel.ts';
import { Button, ChevronLeftIcon, ChevronRightIcon, cx, IconButton, useIsPhone } from '../../../ui/index.ts';
import { getPanelButton, usePanelStore } from '../../lessons/panelStore.ts';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';
import { MoreBelow, useOverflowMark } from '../../session/layout/MoreBelow.tsx';
import { PanelBoundary } from '../../session/PanelBoundary.tsx';
import { MoreToggle } from '../guide/MoreToggle.tsx';
import { usePanelDetails } from '../guide/panelDetailsStore.ts';
import { useScrollReset } from '../guide/useScrollReset.ts';
import type { PlayerParts } from '../playerParts.ts';
import { Cover, type CoverState } from './Cover.tsx';
import { RecordedRule, ScenarioActions } from './ScenarioActions.tsx';
import styles from './SidePanel.module.css';

type SidePanelProps = {
  readonly parts: PlayerParts;
  readonly cover: CoverState | undefined;
  /** It stays mounted while it is hidden, because a guide holds the run's phase. */
  readonly children: ReactNode;
  /** Set on a projector, where *Tools* shows and hides the controls that the room doesn't need. */
  readonly onToggleTools: (() => void) | undefined;
};

const setDetailsSlot = (slot: HTMLElement | null) => usePanelDetails.setState({ slot });

/** A playground's controls, or a guide with the scenario's actions and the page's one primary button. */
export function SidePanel({
  parts: { panel, actions, time, hasDock },
  cover,
  children,
  onToggleTools,
}: SidePanelProps) {
  const isPhone = useIsPhone();
  const isCovered = cover !== undefined;
  useUncoverAction(isCovered);
  const showsDetails = usePanelDetails(({ isOpen }) => isOpen) && !isCovered;
  const showsCover = isCovered || showsDetails;
  const isHidden = panel === 'none' && !isCovered;
  const hasControls = panel === 'controls';
  const content = useScrollReset();
  const hasVerdict = usePositionStore(({ verdictShownAtMs }) => verdictShownAtMs !== undefined);
  // The focus moves to the verdict, so that a late Enter can't leave it unread.
  useLayoutEffect(() => {
    if (hasVerdict && document.activeElement?.matches('[data-primary]'))
      content.current?.focus({ preventScroll: true });
  }, [hasVerdict, content]);
  const coverElement = useRef<HTMLDivElement>(null);
  useOverflowMark(content, isPhone);
  // A laptop may hide its scrollbars too, and an answer's suggestions come last.
  useOverflowMark(coverElement, true);
  return (
    <section
      className={cx(styles.panel, isPhone && styles.phone, hasVerdict && !hasDock && styles.atVerdict)}
      aria-label={hasControls ? 'Controls' : 'Guide'}
      hidden={isHidden}
      data-panel={panel}
    >
      <div ref={content} className={styles.content} hidden={showsCover} tabIndex={-1} data-panel-content="">
        <PanelBoundary name={hasControls ? 'the controls' : 'the guide'}>{children}</PanelBoundary>
      </div>
      {isPhone && <MoreBelow />}
      <div ref={coverElement} className={styles.cover} hidden={!showsCover} tabIndex={-1} data-panel-content="">
        {cover && <Cover {...cover} />}
        <div ref={setDetailsSlot} className={styles.details} hidden={!showsDetails} />
      </div>
      <MoreBelow />
      <div className={styles.actions} hidden={showsCover}>
        <ScenarioActions actions={actions} />
        <RecordedRule />
      </div>
      <div className={styles.foot}>
        {hasControls
          ? isCovered &&
            !isPhone && (
              <Button className={styles.primary} onClick={uncover}>
                Back to the controls
              </Button>
            )
          : panel !== 'program' && (
              <GuideButtons
                hasVerdict={hasVerdict}
                hasMoreToggle={!isPhone || time !== 'following'}
                hasPrimary={!isHidden}
                onToggleTools={onToggleTools}
              />
            )}
      </div>
    </section>
  );
}

const uncover = () => sendToPanel({ type: 'uncover' });

/** While there is a cover, the primary button and a clicker close it. */
function useUncoverAction(isCovered: boolean): void {
  useLayoutEffect(() => {
    if (!isCovered) return;
    usePanelStore.setState({ uncover: { label: 'Back to the guide', onPress: uncover } });
    return () => usePanelStore.setState({ uncover: undefined });
  }, [isCovered]);
}

type GuideButtonsProps = Pick<SidePanelProps, 'onToggleTools'> & {
  readonly hasPrimary: boolean;
  readonly hasVerdict: boolean;
  /** False if the following bar has it. */
  readonly hasMoreToggle: boolean;
};

/** The buttons that the guide has set with `usePanelControls`. */
function GuideButtons({ hasPrimary, hasVerdict, hasMoreToggle, onToggleTools }: GuideButtonsProps) {
  const isPlainProjector = useIsPlainProjector();
  const state = usePanelStore();
  const details = usePanelDetails();
  const [action, back] = [getPanelButton('primary', state), getPanelButton('back', state)];
  const isCovered = state.uncover !== undefined;
  const hasMore = details.isOffered && !isCovered;
  return (
    <>
      {back && (
        <IconButton
          kind="quiet"
          label={back.label}
          icon={back.icon ?? <ChevronLeftIcon size={20} />}
          onClick={back.onPress}
        />
      )}
      {hasVerdict && action && !back && <span className={styles.backSlot} />}
      {onToggleTools && (
        <Button kind="quiet" aria-pressed={!isPlainProjector} onClick={onToggleTools}>
          Tools
        </Button>
      )}
      {hasVerdict && action && !hasMore && <span className={styles.runSlot} />}
      {hasMoreToggle && <MoreToggle className={hasVerdict ? styles.runSlot : styles.toggle} />}
      {state.skip && !isCovered && (
        <Button kind={state.skip.leadsOn ? 'quiet' : 'plain'} onClick={state.skip.onPress}>
          {state.skip.label}
        </Button>
      )}
      {action && hasPrimary && (
        <Button
          kind={action.isQuiet ? 'quiet' : 'primary'}
          className={cx(styles.primary, action.isRunControl && styles.runSlot)}
          icon={action.isRunControl || hasVerdict ? undefined : action.icon}
          aria-disabled={action.isDisabled || undefined}
          aria-keyshortcuts={action.isEnterOnly ? 'Enter' : undefined}
          data-enter-only={action.isEnterOnly || undefined}
          data-primary
          data-next
          onClick={() => action.isDisabled || action.onPress()}
        >
          {action.label}
          {action.leadsOn && <ChevronRightIcon />}
        </Button>
      )}
    </>
  );
}
