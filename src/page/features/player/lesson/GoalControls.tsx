import { type ReactNode, useEffect, useEffectEvent, useId } from 'react';
import type { Goal } from '#engine/curriculum/goal.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import type { Poll } from '#runs/live-protocol/messages.ts';
import { countTries } from '#runs/live-protocol/submissions.ts';
import { useParticipant } from '../../../state/liveSession.ts';
import { Button, cx, useIsPhone } from '../../../ui/index.ts';
import { BreakButton } from '../../controls/Controls.tsx';
import { moveSlider, toControls } from '../../controls/controls.ts';
import { useRoom } from '../../lessons/roomStore.ts';
import { getSettingKey } from '../../lessons/tallies.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import styles from './GoalControls.module.css';
import type { Tuning } from './useTuning.ts';

type GoalControlsProps = {
  readonly goal: Goal;
  readonly poll: Poll;
  /** Set for a tuned goal. Other goals' controls act on the open run, and start it. */
  readonly tuning: Tuning | undefined;
  readonly isLocked: boolean;
};

/** A goal's buttons in one row, and a row of values for each slider. One may be a decoy, so none stands out. */
export function GoalControls(props: GoalControlsProps) {
  const world = useSession((state) => state.world);
  const opened = useSession((state) => state.opened);
  const isPhone = useIsPhone();
  const actions = getStageActions(world, opened);
  const buttons = actions.filter((action) => action.kind === 'press');
  return (
    <fieldset aria-label="What you can do" className={cx(styles.controls, isPhone && styles.phone)}>
      {buttons.length > 0 && (
        <Row label={props.goal.buttonsLabel}>
          {buttons.map((action) => (
            <BreakButton
              key={action.id}
              action={action}
              lockedReason={props.isLocked ? getLockedReason(props.goal) : undefined}
              isShort={!!props.goal.buttonsLabel}
            />
          ))}
        </Row>
      )}
      {actions.map((action) => action.kind !== 'press' && <ValueRow key={action.id} {...props} action={action} />)}
    </fieldset>
  );
}

const getLockedReason = ({ isTuned }: GoalControlsProps['goal']): string =>
  isTuned ? 'You can only choose values before an attempt of your own.' : 'Wait until your last action has played out.';

function Row({ label, children }: { readonly label: string | undefined; readonly children: ReactNode }) {
  const labelId = useId();
  if (label === undefined)
    return (
      <div className={styles.buttons} data-goal-row="">
        {children}
      </div>
    );
  return (
    <div className={styles.row} data-goal-row="">
      <span id={labelId}>{label}</span>
      <fieldset className={styles.values} aria-labelledby={labelId}>
        {children}
      </fieldset>
    </div>
  );
}

function ValueRow({ goal, poll, action, tuning, isLocked }: GoalControlsProps & { readonly action: StageAction }) {
  const session = useSessionStore();
  const { world, frame } = session.getState();
  const slider = toControls(world, [action]).sliders[0]!;
  const { parameter = '' } = slider;
  const valueInRun = useSession((state) => slider.read(state.frame.view)?.value);
  const participant = useParticipant();
  function choose(value: number): void {
    // A tuned goal's values count once they run.
    if (tuning) return tuning.choose(parameter, value);
    moveSlider(session, slider, value, false);
    participant?.reportTry(poll, action.id, value);
  }
  const values = (goal.values?.[action.id] ?? []).map((value) => ({ value, text: slider.format(value, frame.view) }));
  const tallies = useRoom()?.tallies;
  const key = getSettingKey(poll, action.id);
  const record = useEffectEvent(() => tallies?.recordSetting({ key, goal: goal.say, label: action.label, values }));
  useEffect(() => record(), []);
  const counts = values.map(({ value }) => countTries(tallies?.submissions ?? [], key, value));
  return (
    <Row label={action.label}>
      {values.map(({ value, text }, index) => (
        <Button
          key={value}
          title={isLocked ? getLockedReason(goal) : action.sentence}
          pressed={value === (tuning?.parameters[parameter] ?? valueInRun)}
          aria-disabled={isLocked}
          onClick={() => (isLocked ? session.setState({ notice: getLockedReason(goal) }) : choose(value))}
        >
          {text}
          {counts[index]! > 0 && <small className={styles.tries}>{` ${counts[index]} tried`}</small>}
        </Button>
      ))}
    </Row>
  );
}
