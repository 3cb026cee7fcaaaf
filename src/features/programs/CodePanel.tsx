import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button, PopoverButton } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { capitalize } from '../../utils/text.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import { CSharpLink } from '../exercises/CSharpLink.tsx';
import styles from './CodePanel.module.css';
import { EarlierVersions, UnsavedWarning } from './EarlierVersions.tsx';
import { Ending } from './Ending.tsx';
import { Output } from './Output.tsx';
import { PrimaryButton } from './PrimaryButton.tsx';
import { GLOBALS, ProgramEditor } from './ProgramEditor.tsx';
import type { ProgramStore } from './programStore.ts';
import { PatternNote, Task } from './Task.tsx';
import { useCanType } from './useCanType.ts';
import { findPattern, passesAllLevels } from './verdict.ts';

type Props = { readonly store: ProgramStore };

/** The ending makes way when the user opens a level, and is due again once the code has failed one. */
function useEnding(store: ProgramStore) {
  const [isDue, setDue] = useState(true);
  const isComplete = useStore(store, (state) => passesAllLevels(store.program, state));
  useEffect(
    () =>
      store.subscribe((state, before) => {
        if (Object.values(state.results).some((result) => result !== 'passed')) setDue(true);
        else if (state.level !== before.level && passesAllLevels(store.program, state)) setDue(false);
      }),
    [store],
  );
  return [isComplete && isDue, setDue] as const;
}

/** The level's task, the editor, the API and the page's primary button. */
export function CodePanel({ store }: Props) {
  const { program } = store;
  const state = useStore(store);
  const { level, run, mistake, ranCode } = state;
  const canType = useCanType();
  const canEdit = canType && ranCode !== undefined;
  const [showsAllCalls, setShowsAllCalls] = useState(false);
  const [showsEnding, setShowsEnding] = useEnding(store);
  const pattern = findPattern(program, state);
  const isDone = pattern !== undefined || showsEnding;
  const allCalls = [...program.api, ...GLOBALS];
  const introduced = allCalls.filter((entry) => level.introduces.includes(getName(entry)));
  const levelCalls = isDone ? [] : introduced;
  return (
    <section className={styles.panel} aria-label="Task and code">
      {showsEnding ? <Ending program={program} code={ranCode!} /> : <Task store={store} />}
      <ProgramEditor store={store} isReadOnly={!canEdit} />
      {mistake && (
        <p role="alert" className={styles.mistake}>
          {renderInlineCode(mistake.line ? `Line ${mistake.line}: ${mistake.sentence}` : capitalize(mistake.sentence))}
          <CSharpLink mistake={mistake} />
        </p>
      )}
      {run && !showsEnding && <Output calls={run.calls} />}
      {canEdit && <Api entries={showsAllCalls ? allCalls : levelCalls} />}
      {canType && pattern && <PatternNote pattern={pattern} />}
      <UnsavedWarning store={store} />
      <div className={styles.actions}>
        {ranCode !== undefined && <Hint store={store} />}
        {canEdit && (
          <Button kind="plain" pressed={showsAllCalls} onClick={() => setShowsAllCalls(!showsAllCalls)}>
            All calls
          </Button>
        )}
        <EarlierVersions store={store} />
        <PrimaryButton store={store} showsEnding={showsEnding} onShowEnding={setShowsEnding} />
      </div>
    </section>
  );
}

const getName = ({ signature }: Program['api'][number]): string => signature.replace(/\(.*/, '');

function Api({ entries }: { readonly entries: Program['api'] }) {
  if (entries.length === 0) return null;
  return (
    <dl className={styles.api} tabIndex={0}>
      {entries.map(({ signature, sentence }) => (
        <div key={signature}>
          <dt>{signature}</dt>
          <dd>{renderInlineCode(sentence)}</dd>
        </div>
      ))}
    </dl>
  );
}

function Hint({ store }: Props) {
  const { hint, solution } = useStore(store, (state) => state.level);
  const replacements = { 'Use a solution': solution, 'Start over': store.program.starter };
  return (
    <PopoverButton kind="plain" label="Hint">
      {(close) => (
        <div className={styles.hint}>
          <p>{renderInlineCode(hint)}</p>
          {Object.entries(replacements).map(([label, code]) => (
            <Button
              key={label}
              size="small"
              title="“Versions” brings your code back."
              onClick={() => {
                store.replaceCode(code);
                close();
              }}
            >
              {label}
            </Button>
          ))}
        </div>
      )}
    </PopoverButton>
  );
}
