import { type KeyboardEvent, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button, CheckIcon, CrossIcon, PlayIcon, PopoverButton, useIsPhone, useMediaQuery } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { capitalize } from '../../utils/text.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import { Editor } from '../exercises/lazyEditor.ts';
import type { LineMark } from '../exercises/lineMarks.ts';
import { EarlierVersions, UnsavedWarning } from './EarlierVersions.tsx';
import styles from './Program.module.css';
import { getPositions } from './positions.ts';
import type { ProgramStore } from './programStore.ts';

type Props = { readonly store: ProgramStore };

/** A link from the terminal can carry C#, which the page shows but can't run. */
const isCSharp = (code: string): boolean => /\basync Task\b/.test(code);

/** A narrow or zoomed window on a laptop still has a keyboard. */
function useCanType(): boolean {
  const isTouch = useMediaQuery('(pointer: coarse)');
  return !(useIsPhone() && isTouch);
}

/** The level's task, the editor, the API and the page's primary button. */
export function CodePanel({ store }: Props) {
  const { level, run, results, isHarmShown, mistake, ranCode } = useStore(store);
  const canEdit = useCanType() && ranCode !== undefined;
  const [showsAllCalls, setShowsAllCalls] = useState(level.introduces === undefined);
  function runOnShortcut(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || ranCode === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    store.run();
  }
  const { api } = store.program;
  function getStatus(index: number): 'passed' | 'failed' | undefined {
    if (mistake !== undefined) return undefined;
    if (isHarmShown) return run?.harms[index] ? 'failed' : 'passed';
    return results[level.id] === 'passed' ? 'passed' : undefined;
  }
  return (
    <aside className={styles.panel} aria-label="Your program" onKeyDownCapture={runOnShortcut}>
      <div className={styles.body}>
        <div className={styles.task}>
          <p>{renderInlineCode(level.brief)}</p>
          <ul>
            {level.checks.map(({ title }, index) => (
              <li key={title} data-status={getStatus(index)}>
                {getStatus(index) === 'failed' ? (
                  <CrossIcon size={14} />
                ) : getStatus(index) ? (
                  <CheckIcon size={14} />
                ) : (
                  <i />
                )}
                {title}
              </li>
            ))}
          </ul>
        </div>
        <div className={styles.code}>
          <ProgramEditor store={store} isReadOnly={!canEdit} />
        </div>
        {canEdit && (
          <Api entries={api.filter((entry) => showsAllCalls || level.introduces?.includes(getName(entry)))} />
        )}
      </div>
      {mistake && (
        <p role="alert" className={styles.mistake}>
          {renderInlineCode(mistake.line ? `Line ${mistake.line}: ${mistake.sentence}` : capitalize(mistake.sentence))}
        </p>
      )}
      <UnsavedWarning store={store} />
      <footer>
        {ranCode !== undefined && <Hint store={store} />}
        {canEdit && (
          <Button kind="plain" pressed={showsAllCalls} onClick={() => setShowsAllCalls(!showsAllCalls)}>
            All calls
          </Button>
        )}
        <EarlierVersions store={store} />
        <PrimaryButton store={store} />
      </footer>
    </aside>
  );
}

const getName = ({ signature }: Program['api'][number]): string => signature.replace(/\(.*/, '');

function Api({ entries }: { readonly entries: Program['api'] }) {
  if (entries.length === 0) return null;
  return (
    <dl className={styles.api}>
      {entries.map(({ signature, sentence }) => (
        <div key={signature}>
          <dt>{signature}</dt>
          <dd>{sentence}</dd>
        </div>
      ))}
    </dl>
  );
}

function ProgramEditor({ store, isReadOnly }: Props & { readonly isReadOnly: boolean }) {
  const { code, run, session, mistake } = useStore(store);
  const [marks, setMarks] = useState<readonly LineMark[]>([]);
  // After an edit, the run's line numbers are those of other code.
  const rows = run?.scenario.code === code ? run.calls : undefined;
  useEffect(() => {
    const update = () => {
      const next = session && rows ? getPositions(session.getState(), rows) : [];
      setMarks((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next));
    };
    update();
    return session?.subscribe((state, before) => state.frame !== before.frame && update());
  }, [session, rows]);
  return (
    <Editor
      key={String(isReadOnly)}
      label="Your program"
      language={isCSharp(code) ? 'csharp' : 'typescript'}
      value={code}
      marks={marks}
      errorLine={mistake?.line}
      completions={store.program.api.map(getName)}
      onChange={isReadOnly ? undefined : store.edit}
    />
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

/** Runs the code, or leads to the first level that it doesn't pass. A phone, on which nobody types a program, applies the fix. */
function PrimaryButton({ store }: Props) {
  const { levels } = store.program;
  const { level, code, ranCode, results, mistake } = useStore(store);
  const canType = useCanType();
  const button = (label: string, onClick: () => void) => (
    <Button kind="primary" onClick={onClick}>
      {label}
    </Button>
  );
  if (ranCode === undefined)
    return isCSharp(code) ? <p>C# runs in the terminal.</p> : button('Run this code', store.run);
  if (code === ranCode && results[level.id] === 'passed' && mistake === undefined) {
    const next = levels.find(({ id }) => results[id] !== 'passed');
    if (next === undefined)
      return (
        <p data-status="passed">
          <CheckIcon /> Your program passes all {levels.length} levels.
        </p>
      );
    const isEarlier = levels.indexOf(next) < levels.indexOf(level);
    if (results[next.id] === undefined) return <p>Trying the other levels …</p>;
    return button(isEarlier ? `Now “${next.title}” fails` : `Next: ${next.title}`, () => store.selectLevel(next));
  }
  if (!canType) return button('Show the fix', () => store.replaceCode(level.solution));
  return (
    <Button kind="primary" icon={<PlayIcon />} title="Run (Ctrl+Enter)" onClick={store.run}>
      Run
    </Button>
  );
}
