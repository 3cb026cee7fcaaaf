import { formatMoment } from '#common/format/clock.ts';
import { MAX_TEXT_LENGTHS } from '#engine/simulation/scenarios/shape.ts';
import { IconButton, TrashIcon } from '../../../ui/index.ts';
import story from '../../story/Story.module.css';
import { getStopMicros, type TimedStop } from '../../story/steps.ts';
import { StaleNotice, TextField } from './fields.tsx';
import styles from './StoryEditor.module.css';

type Props = {
  readonly step: TimedStop;
  /** The picture shows its moment. */
  readonly isCurrent: boolean;
  readonly onFocus: () => void;
  readonly onChange: (step: TimedStop) => void;
  readonly onDelete: () => void;
};

export function StepFields({ step, isCurrent, onFocus, onChange, onDelete }: Props) {
  const { stale, drafted, ...own } = step;
  const time = formatMoment(getStopMicros(step));
  return (
    <li className={styles.step} aria-current={isCurrent ? 'step' : undefined}>
      <div className={styles.stepHeader}>
        <b>{time}</b>
        {drafted && <span className={story.tag}>Measured</span>}
        <IconButton label={`Delete the step at ${time}`} icon={<TrashIcon />} onClick={onDelete} />
      </div>
      <TextField
        aria-label={`Step at ${time}`}
        placeholder="What should readers see here?"
        autoFocus={step.why === ''}
        maxLength={MAX_TEXT_LENGTHS.stop}
        value={step.why}
        onFocus={onFocus}
        onChange={(why) => onChange({ ...own, why })}
      />
      {isCurrent && <p className={styles.hint}>Press processes in the picture to point this step at them.</p>}
      {stale && !drafted && <StaleNotice onConfirm={() => onChange(own)}>this step</StaleNotice>}
    </li>
  );
}
