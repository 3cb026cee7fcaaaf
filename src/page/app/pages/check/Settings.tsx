import type { Subject } from '#tools/config-check/reader/types.ts';
import { getStackCheck } from '#tools/config-check/stacks.ts';
import { Button, Panel, Select } from '../../../ui/index.ts';
import styles from './CheckPage.module.css';
import type { FormField } from './formFields.ts';
import { editField, getEdits, resetEdits, useFormStore } from './formStore.ts';
import { TextField } from './TextField.tsx';
import { UndoRemoval } from './UndoRemoval.tsx';

type SettingsProps = {
  readonly subject: Subject;
  readonly subjects: readonly Subject[];
  readonly formFields: readonly FormField[];
};

/** A subject's settings. Those that no rule reads are folded. */
export function Settings({ subject, subjects, formFields }: SettingsProps) {
  const isEdited = useFormStore(({ edits }) => getEdits(edits, subject, subjects) !== undefined);
  const { replayOnly } = getStackCheck(subject.stack);
  const folded = formFields.filter(({ field }) => replayOnly.includes(field.id));
  const hasFoldedProblem = folded.some(({ error, field: { origin } }) => error || 'isMalformed' in origin);
  const render = (formField: FormField) => (
    <SettingField
      key={formField.field.id}
      {...formField}
      onChange={(text) => editField(subject, subjects, formField.field.id, text)}
    />
  );
  return (
    <Panel question="What are your settings?">
      <div className={styles.stack}>
        {formFields.filter((formField) => !folded.includes(formField)).map(render)}
        {folded.length > 0 && (
          <details
            className={styles.folded}
            ref={(element) => void (hasFoldedProblem && element?.setAttribute('open', ''))}
          >
            <summary>Settings that only the replays use</summary>
            <div className={styles.stack}>{folded.map(render)}</div>
          </details>
        )}
        <div className={styles.actions}>
          {isEdited && <Button onClick={() => resetEdits(subject, subjects)}>Reset my values</Button>}
          <UndoRemoval of="values" />
        </div>
      </div>
    </Panel>
  );
}

function SettingField({ field, text, choices, ...props }: FormField & { readonly onChange: (text: string) => void }) {
  // A long key wraps after its dots.
  const parts = field.origin.key
    .split(/(?<=\.)/)
    .flatMap((part, index, all) => [part, <wbr key={all.slice(0, index).join('')} />]);
  const label = <span translate="no">{parts}</span>;
  if (choices.length === 0) return <TextField {...props} label={label} value={text} />;
  const options = (text === '' ? ['', ...choices] : choices).map((value) => ({ value, label: value, isCode: true }));
  return <Select label={label} value={text} options={options} description={props.hint} onChange={props.onChange} />;
}
