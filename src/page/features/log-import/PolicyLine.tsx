import { useId } from 'react';
import { describeMaxDelay, getPolicy, type ImportedLog, type QueuePolicy } from '#tools/log-parser/index.ts';
import { MAX_ATTEMPTS } from '#tools/log-parser/replay/settings/attemptLimit.ts';
import { MAX_BACKOFF_MS } from '#tools/log-parser/replay/settings/backoff.ts';
import { NumberField } from '../../ui/index.ts';
import styles from './LogImportDialog.module.css';

/** The limits are those of the world's parameters. */
const FIELDS = {
  workers: { label: 'Workers', min: 1, max: 100 },
  maxAttempts: { label: 'Maximum attempts', min: 0, max: MAX_ATTEMPTS },
  delayMs: { label: 'Wait before the first retry', min: 0, max: MAX_BACKOFF_MS, step: 100, unit: 'ms' },
  factor: { label: 'Backoff factor', min: 1, max: 10, step: 0.1 },
} as const;

type PolicyLineProps = {
  readonly imported: ImportedLog;
  readonly edits: Partial<QueuePolicy>;
  readonly onChange: (edits: Partial<QueuePolicy>) => void;
};

/** The settings that were inferred from a log, as a line of fields that the user can correct. */
export function PolicyLine({ imported, edits, onChange }: PolicyLineProps) {
  const { settings, assumed, maxDelayMs, overview } = imported;
  const id = useId();
  const policy = { ...getPolicy(settings), ...edits };
  const { workers, maxAttempts, delayMs } = policy;
  const renderField = (field: keyof QueuePolicy, words: string) => (
    <span className={styles.policyField}>
      <NumberField
        {...FIELDS[field]}
        hideLabel
        value={policy[field]}
        describedBy={`${id}-${field}`}
        onCommit={(value) => onChange({ ...edits, [field]: value })}
      />
      <span id={`${id}-${field}`}>
        {words}
        {assumed[field] && edits[field] === undefined && <em> (assumed)</em>}
      </span>
    </span>
  );
  const jitter = delayMs > 0 && settings.jitter !== undefined ? `, with ${settings.jitter} jitter` : '';
  const isBackoffEdited = edits.delayMs !== undefined || edits.factor !== undefined;
  const growth = `times as long each time${isBackoffEdited ? '' : describeMaxDelay(maxDelayMs)}`;
  return (
    <>
      <fieldset className={styles.policy}>
        <legend>Your queue’s settings. Correct them, because every what-if starts from them.</legend>
        {renderField('workers', workers === 1 ? 'worker' : 'workers')}
        {renderField('maxAttempts', ['means unlimited attempts', 'attempt'][maxAttempts] ?? 'attempts')}
        {maxAttempts !== 1 && renderField('delayMs', `between them${jitter}`)}
        {maxAttempts !== 1 && maxAttempts !== 2 && delayMs > 0 && renderField('factor', growth)}
      </fieldset>
      {overview.workersCaveat && <p className={styles.muted}>{overview.workersCaveat}</p>}
    </>
  );
}
