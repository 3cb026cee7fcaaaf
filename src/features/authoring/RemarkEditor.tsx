import { useCallback, useEffect, useRef, useState } from 'react';
import { withDisplayNames } from '../../simulation/scenarios/names.ts';
import { useEscape } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { isEditingRemark, stopEditingRemark, toggleRemarkTarget, useRemarkTargets } from '../stage/remarkStore.ts';
import styles from './RemarkEditor.module.css';
import { findRemarkAt, saveRemark } from './remarks.ts';
import { useUnsentForm } from './useUnsentForm.tsx';

const MAX_REMARK_LENGTH = 300;

/** Edits a remark in place of the caption. The remark belongs to the time at which the editor was opened. */
export function RemarkEditor() {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const [atMicros] = useState(() => session.getState().viewMicros);
  const [opened] = useState(() => session.getState().opened);
  const { scenario } = session.getState();
  const {
    fields: { text },
    change,
    markSent,
    warning,
  } = useUnsentForm(['remark', atMicros, scenario], {
    text: findRemarkAt(scenario, atMicros)?.why ?? '',
  });
  const targets = useRemarkTargets() ?? [];
  // Clicking a process on the stage takes the focus, so return it to the input.
  const inputRef = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (targets.length > 0) inputRef.current?.focus({ preventScroll: true });
  }, [targets]);
  const latest = useRef({ text, targets, markSent });
  latest.current = { text, targets, markSent };

  const save = useCallback(() => {
    const { text, targets, markSent } = latest.current;
    markSent();
    stopEditingRemark();
    saveRemark(session, atMicros, text, targets);
  }, [session, atMicros]);
  const submit = () => {
    save();
    // Preview the remark as readers will see it.
    const { lookAt, scenario } = session.getState();
    const remark = findRemarkAt(scenario, atMicros);
    if (remark !== undefined) lookAt(atMicros, remark.why, remark.at);
  };
  // Playing or seeking saves the remark. Opening another run closes the editor and keeps the text as a draft.
  useEffect(() => {
    return session.subscribe((state) => {
      if (!isEditingRemark()) return;
      if (state.opened !== opened) stopEditingRemark();
      else if (state.playing || state.viewMicros !== atMicros) save();
    });
  }, [session, atMicros, opened, save]);
  useEscape(stopEditingRemark);
  return (
    <form
      className={styles.remark}
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <input
        ref={inputRef}
        // biome-ignore lint/a11y/noAutofocus: somebody asked to write
        autoFocus
        className={styles.text}
        aria-label="Your remark"
        placeholder="What should people see here?"
        maxLength={MAX_REMARK_LENGTH}
        value={text}
        onChange={({ target }) => change({ text: target.value })}
      />
      {targets.map((address) => (
        <button
          key={address}
          type="button"
          className={styles.subject}
          aria-label={`Not about ${withDisplayNames(world, address)}`}
          onClick={() => toggleRemarkTarget(address)}
        >
          {withDisplayNames(world, address)} ✕
        </button>
      ))}
      <button type="submit" className={styles.done}>
        Done
      </button>
      {warning}
    </form>
  );
}
