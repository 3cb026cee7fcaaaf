import { useRef, useState } from 'react';
import { formatExactMs } from '#common/format/duration.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Run } from '#runs/forks/gestures.ts';
import { useTypedText } from '../../../state/typedText.ts';
import { Select } from '../../../ui/Select.tsx';
import actionStyles from '../../details/Actions/Actions.module.css';
import { SpanInput } from '../../details/Actions/SpanInput.tsx';
import { parseValue, TIME, type TypedField } from '../../details/Actions/typedField.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { type ActionChoice, listActionChoices } from './actionChoices.ts';
import { addAction } from './addAction.ts';
import { toSettingField } from './settingFields.ts';

/** Chooses what happens. The action joins the list as soon as its fields are filled in. */
export function NewAction({ run }: { readonly run: Run }) {
  const root = useRef<HTMLDivElement>(null);
  const [chosen = '', choose] = useTypedText('action');
  const choices = listActionChoices(run).map((one) => ({ ...one, label: applyTerms(run.world, one.label) }));
  const choice = choices.find(({ value }) => value === chosen);
  function close(): void {
    if (root.current?.contains(document.activeElement)) root.current.querySelector('select')!.focus();
    choose(undefined);
  }
  const options = [{ value: '', label: choice ? 'Cancel' : 'Add an action …' }, ...choices];
  return (
    <div ref={root}>
      <Select label="Add an action" hideLabel value={chosen} options={options} onChange={choose} />
      {choice && <ActionFields key={chosen} run={run} choice={choice} onAdded={close} />}
    </div>
  );
}

const reveal = (element: HTMLElement | null) => void element?.scrollIntoView({ block: 'nearest' });

type ActionFieldsProps = { readonly run: Run; readonly choice: ActionChoice; readonly onAdded: () => void };

function ActionFields({ run, choice, onAdded }: ActionFieldsProps) {
  const session = useSessionStore();
  const { parameter, label } = choice;
  const [numbers, setNumbers] = useState<{ readonly value?: number; readonly typedMs?: number }>({});
  const [problem, setProblem] = useState<string>();
  // Adding moves the focus, and the field would then commit again.
  const isAdding = useRef(false);
  function commit(key: keyof typeof numbers, field: TypedField, text: string): string | undefined {
    const typed = parseValue(field, text);
    const next = { ...numbers, [key]: typed.ok ? typed.value : undefined };
    const { value, typedMs } = next;
    setNumbers(next);
    if (!typed.ok) return typed.problem.sentence;
    if (isAdding.current || typedMs === undefined || (parameter && value === undefined)) return;
    isAdding.current = true;
    addAction(session, { choice, value, typedMs }, (isAdded) => {
      isAdding.current = isAdded;
      if (isAdded) onAdded();
      else setProblem(`“${label}” has nothing to act on at ${formatExactMs(typedMs)}. Try another time.`);
    });
  }
  const renderInput = (key: keyof typeof numbers, field: TypedField) => (
    <SpanInput
      name={`${choice.value} ${key}`}
      field={{ ...field, value: numbers[key] }}
      onCommit={(text) => commit(key, field, text)}
    />
  );
  return (
    <fieldset ref={reveal} className={actionStyles.fields} aria-label="New action">
      {parameter && renderInput('value', { ...toSettingField(run.world, parameter), prefix: 'becomes' })}
      {renderInput('typedMs', TIME)}
      {problem && (
        <p className={actionStyles.problem} role="alert">
          {problem}
        </p>
      )}
    </fieldset>
  );
}
