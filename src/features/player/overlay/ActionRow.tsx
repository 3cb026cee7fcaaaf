import { memo, type RefObject, useContext, useEffect, useLayoutEffect, useReducer, useRef, useState } from 'react';
import { cutOffCommand } from '../../../simulation/scenarios/cutOff.ts';
import { formatParameterValue, getUnitLabel } from '../../../simulation/scenarios/formatParameter.ts';
import { isOnCall } from '../../../simulation/scenarios/onCall.ts';
import { getSliderMax } from '../../../simulation/scenarios/parameters.ts';
import { getStageActions } from '../../../simulation/scenarios/stageActions.ts';
import type { Scenario, StageAction } from '../../../simulation/scenarios/types.ts';
import { useIsCodeAllowed } from '../../../state/allowedCodeStore.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { Button, cx, IconButton, lazyComponent, Slider, type SliderProps } from '../../../ui/index.ts';
import { ACTION_ICONS, RedoIcon, UndoIcon } from '../../panels/actionIcons.tsx';
import { ensurePlaying, performAndPlay, performStageAction } from '../../panels/actions.ts';
import { CanRevealAnswersContext } from '../../panels/answerReveal.ts';
import { setCutPreview } from '../../panels/cutPreviewStore.ts';
import { deferPanelUpdates } from '../../panels/sessionThrottle.ts';
import { useSession, useSessionStore } from '../../panels/useSession.ts';
import styles from './ActionRow.module.css';
import { SliderPopover } from './SliderPopover.tsx';

// Lazy, because it imports the exercises of every world.
const RuleNote = lazyComponent('the rule', () => import('./RuleNote.tsx'));

type ButtonStageAction = Extract<StageAction, { readonly kind: 'press' }>;
type OfKind<Kind extends StageAction['kind']> = Extract<StageAction, { readonly kind: Kind }>;

type ActionRowProps = {
  /** On the stage, or at the bottom of a phone. */
  readonly place: 'stage' | 'bottom';
};

/** The actions available on this run (buttons and sliders), with Undo and Redo. */
export const ActionRow = memo(function ActionRow({ place }: ActionRowProps) {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const scenario = useSession((state) => state.opened);
  const canUndo = useSession((state) => state.canUndo);
  const canRedo = useSession((state) => state.canRedo);
  const isRecorded = scenario.rule !== undefined;
  // A run recorded with a custom rule can be changed only if the rule's code is allowed to run.
  const code = useSession(({ scenario }) => scenario.code);
  const isAllowed = useIsCodeAllowed(code);
  const parameters = useSession((state) => state.scenario.parameters);
  const actions = isRecorded && !isAllowed ? [] : getStageActions(world, { ...scenario, parameters });
  // Some labels change during a run, and the row must fit again then.
  const labels = useSession(({ frame }) =>
    actions.map((item) => (item.kind === 'press' && item.getCurrentLabel?.(frame.view)) || item.label).join(),
  );
  // No undo during an on-call round.
  const canRevealAnswers = useContext(CanRevealAnswersContext);
  // Only the presenter can undo actions on the shared run.
  const { isFollowing } = useFollowing();
  const isUndoAllowed = useSession(({ opened }) => !isOnCall(opened) || canRevealAnswers()) && !isFollowing;
  const row = useRef<HTMLFieldSetElement>(null);
  const shortening = useLabelShortening(row, scenario, labels);
  return (
    <fieldset
      ref={row}
      aria-label="What you can do"
      className={cx(styles.row, place === 'bottom' && styles.bottomBar, shortening === 'all' && styles.tight)}
    >
      {actions.map((action) => (
        <Action key={action.id} action={action} isSmall={place === 'bottom'} shortening={shortening} />
      ))}
      {isRecorded && <RuleNote code={code} />}
      {isUndoAllowed && (
        <IconButton
          kind="quiet"
          label="Undo"
          keys="Ctrl+Z"
          icon={<UndoIcon />}
          className={styles.undo}
          aria-disabled={!canUndo}
          onClick={() => session.getState().undo()}
        />
      )}
      {isUndoAllowed && canRedo && (
        <IconButton
          kind="quiet"
          label="Redo"
          keys="Ctrl+Shift+Z"
          icon={<RedoIcon />}
          onClick={() => session.getState().redo()}
        />
      )}
    </fieldset>
  );
});

/** Which labels are shortened: none, all except the main action's, or all. With `all`, a phone drops the icons too. */
type LabelShortening = 'none' | 'others' | 'all';

/** Shortens as many labels as needed to fit the row on one line. Measures again after a resize or a font load. */
function useLabelShortening(row: RefObject<HTMLElement | null>, scenario: Scenario, labels: string): LabelShortening {
  const [revision, remeasure] = useReducer((count: number) => count + 1, 0);
  const [fitted, setFitted] = useState<{
    readonly scenario: Scenario;
    readonly revision: number;
    readonly shortening: LabelShortening;
  }>();
  const shortening = fitted?.scenario === scenario && fitted.revision === revision ? fitted.shortening : 'none';
  // biome-ignore lint/correctness/useExhaustiveDependencies: new labels change the width of the row, which the effect measures.
  useLayoutEffect(() => {
    const { scrollWidth, clientWidth } = row.current!;
    if (scrollWidth > clientWidth && shortening !== 'all')
      setFitted({ scenario, revision, shortening: shortening === 'none' ? 'others' : 'all' });
  }, [row, scenario, revision, shortening, labels]);
  useEffect(() => {
    const { fonts } = document;
    window.addEventListener('resize', remeasure);
    fonts?.addEventListener('loadingdone', remeasure);
    return () => {
      window.removeEventListener('resize', remeasure);
      fonts?.removeEventListener('loadingdone', remeasure);
    };
  }, []);
  return shortening;
}

function Action({
  action,
  isSmall,
  shortening,
}: {
  readonly action: StageAction;
  readonly isSmall: boolean;
  readonly shortening: LabelShortening;
}) {
  if (action.kind === 'press')
    return (
      <ButtonAction action={action} isShort={shortening === 'all' || (shortening === 'others' && !action.isMain)} />
    );
  const label = shortening === 'all' && !isSmall ? (action.shortLabel ?? action.label) : action.label;
  if (action.kind === 'cutOff') return <CutOffAction action={{ ...action, label }} isSmall={isSmall} />;
  return <ParameterAction action={{ ...action, label }} isSmall={isSmall} />;
}

function ButtonAction({ action, isShort }: { readonly action: ButtonStageAction; readonly isShort: boolean }) {
  const session = useSessionStore();
  const verb = useSession(({ frame }) => action.command(frame.view)?.do);
  const label = useSession(({ frame }) => action.getCurrentLabel?.(frame.view) ?? action.label);
  return (
    <span className={cx(styles.buttonAction, action.isMain && styles.main)}>
      <Button
        kind={verb === 'crash' ? 'danger' : 'quiet'}
        icon={ACTION_ICONS[action.icon]}
        title={action.key === undefined ? action.sentence : `${action.sentence} (${action.key})`}
        aria-label={isShort ? label : undefined}
        aria-keyshortcuts={action.key}
        aria-disabled={verb === undefined}
        onClick={() => deferPanelUpdates(() => performStageAction(session, action))}
      >
        {isShort ? (action.shortLabel ?? label) : label}
        {action.key !== undefined && (
          <span className={styles.key} aria-hidden="true">
            {action.key}
          </span>
        )}
      </Button>
    </span>
  );
}

function ParameterAction({ action, isSmall }: { readonly action: OfKind<'parameter'>; readonly isSmall: boolean }) {
  const session = useSessionStore();
  const parameter = useSession(({ world }) => world.parameters.find(({ name }) => name === action.parameter));
  const value = useSession(({ frame }) => frame.view.parameters[action.parameter]);
  if (parameter?.kind !== 'number') return null;
  return (
    <SliderAction
      isSmall={isSmall}
      action={action}
      value={Number(value)}
      min={parameter.min}
      max={action.max === undefined ? getSliderMax(parameter) : Math.max(action.max, Number(value))}
      step={parameter.step}
      scale={action.max === undefined ? parameter.scale : undefined}
      unit={getUnitLabel(parameter)}
      displayMultiplier={parameter.unit === 'probability' ? 100 : 1}
      valueLabels={parameter.words}
      format={(item) => formatParameterValue(parameter, item)}
      onCommit={(next) => {
        ensurePlaying(session);
        session.getState().setParameter(action.parameter, next);
      }}
    />
  );
}

/**
 * Slider that partitions off a number of servers, the leader first. While it is dragged, the stage previews which ones.
 */
function CutOffAction({ action, isSmall }: { readonly action: OfKind<'cutOff'>; readonly isSmall: boolean }) {
  const session = useSessionStore();
  const { most, of, now } = useSession(
    ({ frame }) => action.range(frame.view),
    (a, b) => a.most === b.most && a.of === b.of && a.now === b.now,
  );
  // Single failed links put no process on a side of its own, but "0 of 3" would suggest a healthy network.
  const hasFailedLinks = useSession(({ frame }) => frame.view.rules().some(({ kind }) => kind === 'cut'));
  useEffect(() => () => setCutPreview(), []);
  const getView = () => session.getState().frame.view;
  return (
    <SliderAction
      isSmall={isSmall}
      action={action}
      value={now}
      min={0}
      max={most}
      step={1}
      format={(count) => (count === 0 && hasFailedLinks ? 'partial' : `${count} of ${of}`)}
      onChange={(count) => setCutPreview(count === 0 || count === now ? undefined : action.sides(getView(), count)[0])}
      onCommit={(count) => {
        setCutPreview();
        const command = cutOffCommand(action, getView(), count);
        if (command !== undefined) performAndPlay(session, command);
      }}
    />
  );
}

/** An inline slider or, where space is tight, a button that shows the value and opens the slider in a popover. */
function SliderAction({
  action,
  isSmall,
  ...slider
}: Omit<SliderProps, 'label' | 'description'> & { readonly action: StageAction; readonly isSmall: boolean }) {
  const [anchor, setAnchor] = useState<HTMLButtonElement>();
  if (!isSmall)
    return (
      <div className={styles.slider}>
        {ACTION_ICONS[action.icon]}
        <Slider {...slider} inline label={action.label} description={action.sentence} />
      </div>
    );
  return (
    <>
      <Button
        className={styles.popoverTrigger}
        aria-haspopup="dialog"
        aria-expanded={anchor !== undefined}
        onClick={({ currentTarget }) => setAnchor(anchor ? undefined : currentTarget)}
      >
        <span>{action.shortLabel ?? action.label}</span> <strong>{slider.format?.(slider.value)}</strong>
      </Button>
      {anchor && (
        <SliderPopover
          {...slider}
          label={action.label}
          description={action.sentence}
          anchor={anchor}
          onClose={() => setAnchor(undefined)}
        />
      )}
    </>
  );
}
