import { useState } from 'react';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { getOfferedParameters } from '#engine/simulation/scenarios/services.ts';
import { MAX_OWN_ROWS, MAX_REMOVED_ROWS } from '#engine/simulation/scenarios/shape.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import type { FixTable } from '#runs/stories/table/fixTable.ts';
import { toMarkdownTable } from '#runs/stories/table/tableText.ts';
import { getLoadedWorld } from '../../../state/catalogues.ts';
import { useCopy } from '../../../ui/CopyButton.tsx';
import { Button, IconButton, Select, StatusLine, TrashIcon } from '../../../ui/index.ts';
import { ParameterControl } from '../../details/Controls/ParameterControl.tsx';
import { FixTableView, TableStatus } from '../../story/FixTableView.tsx';
import type { Edits } from './edits.ts';
import styles from './StoryEditor.module.css';
import type { EditorDraft } from './useDraft.ts';

type RowEdits = Pick<Edits, 'rows' | 'removedRows'>;
type Choice = FixTable['offers'][number] & { readonly group: string };

type Props = {
  readonly scenario: Scenario;
  readonly edits: RowEdits;
  readonly draft: EditorDraft;
  readonly onChange: (changes: Partial<RowEdits>) => void;
  readonly onDeleteRow: (index: number) => void;
};

/** The table of fixes, from which an author can remove our rows, and to which they can add their own. */
export function TableFields({ scenario, edits: { rows, removedRows }, draft, onChange, onDeleteRow }: Props) {
  const { table, tableProgress, isTableOutdated } = draft;
  const { status, copy } = useCopy();
  const world = withTerms(getLoadedWorld(scenario.world)!, scenario);
  // A setting starts at its present value, and a switch at its other one.
  const settings = getOfferedParameters(world, scenario)
    .filter(({ role, kind }) => role !== 'given' && kind !== 'numbers')
    .map(({ name, label, kind, group }): Choice => {
      const value = scenario.parameters[name]!;
      return { name: label, group, changes: { [name]: kind === 'boolean' ? !value : value } };
    });
  const choices = [...(table?.offers ?? []).map((offer) => ({ ...offer, group: 'Fixes' })), ...settings];

  function changeRow(index: number, row: Parameters): void {
    if (Object.keys(row).length > 0) onChange({ rows: rows.with(index, row) });
    else onDeleteRow(index);
  }
  const removeRow = (id: string) =>
    onChange({ removedRows: [...new Set([...removedRows, id])].slice(-MAX_REMOVED_ROWS) });

  return (
    <section aria-label="Table of fixes">
      <h2 className={styles.label}>Table of fixes</h2>
      {table && (
        <div className={styles.table} aria-busy={isTableOutdated}>
          <FixTableView
            table={{ ...table, rows: table.rows.filter(({ id }) => !removedRows.includes(id)) }}
            renderLabel={({ id, kind, label: name }, label) => (
              <span className={styles.rowLabel}>
                {label}
                {(kind === 'fix' || kind === 'without') && (
                  <IconButton
                    size="small"
                    label={`Remove the row ${name}`}
                    icon={<TrashIcon />}
                    onClick={() => removeRow(id)}
                  />
                )}
              </span>
            )}
          />
        </div>
      )}
      {(tableProgress || !(table || draft.progress)) && <TableStatus tableProgress={tableProgress} />}
      {rows.map((row, index) => (
        <fieldset key={index} className={styles.ownRow}>
          <legend className={styles.label}>{`Your row ${index + 1}`}</legend>
          {world.parameters
            .filter(({ name }) => name in row)
            .map((parameter) => {
              const { [parameter.name]: value, ...others } = row;
              return (
                <div key={parameter.name}>
                  <ParameterControl
                    parameter={{ ...parameter, changes: 'now' }}
                    value={value!}
                    changed={false}
                    isPlayground
                    onCommit={(typed) => changeRow(index, { ...row, [parameter.name]: typed })}
                  />
                  <IconButton
                    size="small"
                    label={`Remove ${parameter.label}`}
                    icon={<TrashIcon />}
                    onClick={() => changeRow(index, others)}
                  />
                </div>
              );
            })}
          <ChoiceList
            label="Combine it with"
            choices={choices}
            onChoose={(changes) => changeRow(index, { ...changes, ...row })}
          />
        </fieldset>
      ))}
      {rows.length < MAX_OWN_ROWS ? (
        <ChoiceList
          label="Add your own fix"
          choices={choices}
          onChoose={(changes) => onChange({ rows: [...rows, changes] })}
        />
      ) : (
        <p
          className={styles.hint}
        >{`A table has at most ${MAX_OWN_ROWS} rows of your own. Remove one to add another.`}</p>
      )}
      <div className={styles.saved}>
        {table && (
          <Button size="small" disabled={isTableOutdated} onClick={() => copy(toMarkdownTable(table))}>
            Copy as Markdown
          </Button>
        )}
        {removedRows.length > 0 && (
          <Button size="small" onClick={() => onChange({ removedRows: [] })}>
            Restore the removed rows
          </Button>
        )}
      </div>
      <StatusLine>{status}</StatusLine>
    </section>
  );
}

type ChoiceListProps = {
  readonly label: string;
  readonly choices: readonly Choice[];
  onChoose(changes: Parameters): void;
};

/** A button confirms the choice, because an arrow key changes a closed list's value. */
function ChoiceList({ label, choices, onChoose }: ChoiceListProps) {
  const [chosenKey, setKey] = useState('');
  const options = choices.map(({ name, group }) => ({ value: `${group}/${name}`, label: name, group }));
  const chosen = choices[options.findIndex(({ value }) => value === chosenKey)];
  function add(): void {
    onChoose(chosen!.changes);
    setKey('');
  }
  return (
    <div className={styles.choice}>
      <Select
        label={label}
        value={chosenKey}
        options={[{ value: '', label: 'Choose a fix or a setting' }, ...options]}
        onChange={setKey}
      />
      {chosen && <Button onClick={add}>Add</Button>}
    </div>
  );
}
