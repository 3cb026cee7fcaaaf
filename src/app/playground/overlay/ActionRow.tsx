import { memo, type RefObject, useContext, useEffect, useLayoutEffect, useReducer, useRef, useState } from 'react';
import { ACTION_ICONS, RedoIcon, UndoIcon } from '../../../features/panels/actionIcons.tsx';
import { act, actionsOf, pressAction, startToAct } from '../../../features/panels/actions.ts';
import { setCutPreview } from '../../../features/panels/cutPreviewStore.ts';
import { AnswersContext } from '../../../features/panels/opening.ts';
import { deferPanelUpdates } from '../../../features/panels/sessionThrottle.ts';
import { useSession, useTheSession } from '../../../features/panels/useSession.ts';
import { cutOffCommand } from '../../../simulation/scenarios/cutOff.ts';
import { formatParameterValue, getUnitLabel } from '../../../simulation/scenarios/formatParameter.ts';
import { isOnCall } from '../../../simulation/scenarios/onCall.ts';
import type { Scenario, StageAction } from '../../../simulation/scenarios/types.ts';
import { useIsCodeAllowed } from '../../../state/allowedCodeStore.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { Button, cx, IconButton, lazyComponent, Slider, type SliderProps } from '../../../ui/index.ts';
import styles from './ActionRow.module.css';
import type { RuleNoteProps } from './RuleNote.tsx';
import { SmallSlider } from './SmallSlider.tsx';

// It imports the exercises of every world.
const RuleNote = lazyComponent('the rule', () => import('./RuleNote.tsx'));

type Press = Extract<StageAction, { readonly kind: 'press' }>;
type OfKind<Kind extends StageAction['kind']> = Extract<StageAction, { readonly kind: Kind }>;

/** What can be done to this run: buttons and small sliders, and the way back. On the stage, or at the thumb of a phone. */
export const ActionRow = memo(function ActionRow({
  isOnStage = false,
  show,
}: { readonly isOnStage?: boolean } & Pick<RuleNoteProps, 'show'>) {
  const session = useTheSession();
  const world = useSession((state) => state.world);
  const scenario = useSession((state) => state.opened);
  const canUndo = useSession((state) => state.canUndo);
  const canRedo = useSession((state) => state.canRedo);
  const isRecorded = scenario.rule !== undefined;
  // Nobody knows what a rule would decide in another run, unless its code may run.
  const code = useSession(({ scenario }) => scenario.code);
  const isAllowed = useIsCodeAllowed(code);
  const actions = isRecorded && !isAllowed ? [] : actionsOf(world, scenario);
  // Some labels change during a run, and the row must fit again then.
  const labels = useSession(({ frame }) =>
    actions.map((one) => one.kind === 'press' && one.labelNow?.(frame.view)).join(),
  );
  // Whoever is on call has no way back, until it is over.
  const mayAnswer = useContext(AnswersContext);
  // What others do is taken back on the wall.
  const { isFollowing } = useFollowing();
  const mayUndo = useSession(({ opened }) => !isOnCall(opened) || mayAnswer()) && !isFollowing;
  const row = useRef<HTMLFieldSetElement>(null);
  const short = useShort(row, scenario, labels);
  return (
    <fieldset ref={row} aria-label="What you can do" className={cx(styles.row, !isOnStage && styles.atThumb)}>
      {actions.map((action) => (
        <Action key={action.id} action={action} isSmall={!isOnStage} short={short} />
      ))}
      {isRecorded && <RuleNote {...{ code, show }} />}
      {mayUndo && (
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
      {mayUndo && canRedo && (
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

/** Which labels are short: none, all but that of the main action, or all. */
type Short = 'none' | 'others' | 'all';

/** As many labels are short as it takes for the row to stand on one line, in this window and with the letters that are here. */
function useShort(row: RefObject<HTMLElement | null>, scenario: Scenario, labels: string): Short {
  const [look, lookAgain] = useReducer((count: number) => count + 1, 0);
  const [fitted, setFitted] = useState<{ readonly scenario: Scenario; readonly look: number; readonly short: Short }>();
  const short = fitted?.scenario === scenario && fitted.look === look ? fitted.short : 'none';
  // biome-ignore lint/correctness/useExhaustiveDependencies: new labels change the width of the row, which the effect measures.
  useLayoutEffect(() => {
    const { scrollWidth, clientWidth } = row.current!;
    if (scrollWidth > clientWidth && short !== 'all')
      setFitted({ scenario, look, short: short === 'none' ? 'others' : 'all' });
  }, [row, scenario, look, short, labels]);
  useEffect(() => {
    const { fonts } = document;
    window.addEventListener('resize', lookAgain);
    fonts?.addEventListener('loadingdone', lookAgain);
    return () => {
      window.removeEventListener('resize', lookAgain);
      fonts?.removeEventListener('loadingdone', lookAgain);
    };
  }, []);
  return short;
}

function Action({
  action,
  isSmall,
  short,
}: {
  readonly action: StageAction;
  readonly isSmall: boolean;
  readonly short: Short;
}) {
  if (action.kind === 'press')
    return <PressAction action={action} isShort={short === 'all' || (short === 'others' && !action.isMain)} />;
  if (action.kind === 'cutOff') return <CutOffAction action={action} isSmall={isSmall} />;
  return <ParameterAction action={action} isSmall={isSmall} />;
}

function PressAction({ action, isShort }: { readonly action: Press; readonly isShort: boolean }) {
  const session = useTheSession();
  const isPossible = useSession(({ frame }) => action.command(frame.view) !== undefined);
  const label = useSession(({ frame }) => action.labelNow?.(frame.view) ?? action.label);
  const isHinted = useHint(action);
  return (
    <span className={cx(styles.press, action.isMain && styles.main)}>
      <Button
        kind={action.isMain ? 'danger' : 'quiet'}
        icon={ACTION_ICONS[action.icon]}
        title={action.key === undefined ? action.sentence : `${action.sentence} (${action.key})`}
        aria-label={isShort ? label : undefined}
        aria-keyshortcuts={action.key}
        aria-disabled={!isPossible}
        onClick={() => deferPanelUpdates(() => pressAction(session, action))}
      >
        {isShort ? (action.shortLabel ?? label) : label}
        {action.key !== undefined && (
          <span className={styles.key} aria-hidden="true">
            {action.key}
          </span>
        )}
      </Button>
      <span role="status">{isHinted && <span className={styles.hint}>Your turn: {label.toLowerCase()}.</span>}</span>
    </span>
  );
}

/** So long the run plays before someone who did nothing is told what there is to do. */
const HINT_AFTER_MS = 6_000;
const hinted = new WeakSet<Scenario>();

/** Whether to point at the action that the scenario invites to: once, when the run has played for a while and nobody did anything. */
function useHint(action: Press): boolean {
  const opened = useSession((state) => state.opened);
  const isUntouched = useSession((state) => state.scenario === opened);
  const isPlaying = useSession((state) => state.playing);
  const isAbout = useSession(({ frame }) => {
    const verb = action.isMain && action.command(frame.view)?.do;
    const isIn = (some: Scenario['script'] | Scenario['offers']) => some?.some((one) => one.do === verb) === true;
    // In somebody's own run it may have been done already.
    return isIn(opened.offers) && !isIn(opened.script);
  });
  const [hintedFor, setHintedFor] = useState<Scenario>();
  const isWaiting = isAbout && isUntouched && isPlaying && !hinted.has(opened);
  useEffect(() => {
    if (!isWaiting) return;
    const timer = setTimeout(() => {
      hinted.add(opened);
      setHintedFor(opened);
    }, HINT_AFTER_MS);
    return () => clearTimeout(timer);
  }, [isWaiting, opened]);
  if (hintedFor !== undefined && !isUntouched) setHintedFor(undefined);
  return hintedFor === opened;
}

function ParameterAction({ action, isSmall }: { readonly action: OfKind<'parameter'>; readonly isSmall: boolean }) {
  const session = useTheSession();
  const parameter = useSession(({ world }) => world.parameters.find(({ name }) => name === action.parameter));
  const value = useSession(({ frame }) => frame.view.parameters[action.parameter]);
  if (parameter?.kind !== 'number') return null;
  return (
    <SliderAction
      isSmall={isSmall}
      action={action}
      value={Number(value)}
      min={parameter.min}
      max={parameter.max}
      step={parameter.step}
      scale={parameter.scale}
      unit={getUnitLabel(parameter)}
      shownTimes={parameter.unit === 'probability' ? 100 : 1}
      words={parameter.words}
      say={(one) => formatParameterValue(parameter, one)}
      onCommit={(next) => {
        startToAct(session);
        session.getState().setParameter(action.parameter, next);
      }}
    />
  );
}

/** Cuts off so many, the leader first. While it is dragged, the stage marks whom it would be. */
function CutOffAction({ action, isSmall }: { readonly action: OfKind<'cutOff'>; readonly isSmall: boolean }) {
  const session = useTheSession();
  const { most, of, now } = useSession(
    ({ frame }) => action.range(frame.view),
    (a, b) => a.most === b.most && a.of === b.of && a.now === b.now,
  );
  useEffect(() => () => setCutPreview(), []);
  const viewNow = () => session.getState().frame.view;
  return (
    <SliderAction
      isSmall={isSmall}
      action={action}
      value={now}
      min={0}
      max={most}
      step={1}
      say={(count) => `${count} of ${of}`}
      onChange={(count) => setCutPreview(count === 0 || count === now ? undefined : action.sides(viewNow(), count)[0])}
      onCommit={(count) => {
        setCutPreview();
        const command = cutOffCommand(action, viewNow(), count);
        if (command !== undefined) act(session, command);
      }}
    />
  );
}

/** A slider in the row; where there is little room, a button with its value that opens it. */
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
        className={styles.opener}
        aria-haspopup="dialog"
        aria-expanded={anchor !== undefined}
        onClick={({ currentTarget }) => setAnchor(anchor ? undefined : currentTarget)}
      >
        <span>{action.shortLabel ?? action.label}</span> <strong>{slider.say?.(slider.value)}</strong>
      </Button>
      {anchor && (
        <SmallSlider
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
