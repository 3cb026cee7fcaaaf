import { useCallback, useEffect, useRef, useState } from 'react';
import { withDisplayNames } from '../../simulation/scenarios/names.ts';
import { isSameScenario } from '../../simulation/scenarios/scenario.ts';
import type { Micros, Scenario } from '../../simulation/scenarios/types.ts';
import { useEscape } from '../../ui/index.ts';
import { isEditingRemark, stopEditingRemark, toggleRemarkTarget, useRemarkTargets } from '../panels/remarkStore.ts';
import { useSession, useTheSession } from '../panels/useSession.ts';
import styles from './Remark.module.css';
import { putRemark, remarkAt } from './writing.ts';

const LETTERS_MOST = 300;

/** What somebody was writing when another run was opened. */
let left: { readonly scenario: Scenario; readonly atMicros: Micros; readonly text: string } | undefined;

/** The caption as a text field: one writes where others will read. It belongs to the moment at which it was opened. */
export function Remark() {
  const session = useTheSession();
  const world = useSession((state) => state.world);
  const [atMicros] = useState(() => session.getState().viewMicros);
  const [opened] = useState(() => session.getState().opened);
  const [text, setText] = useState(() => {
    const { scenario } = session.getState();
    const isSame = left?.atMicros === atMicros && isSameScenario(left.scenario, scenario);
    return isSame ? left!.text : (remarkAt(scenario, atMicros)?.why ?? '');
  });
  const meant = useRemarkTargets() ?? [];
  // A press on the stage takes the keys there; the author goes on writing.
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (meant.length > 0) field.current?.focus({ preventScroll: true });
  }, [meant]);
  const written = useRef({ text, meant });
  written.current = { text, meant };

  const finish = useCallback(() => {
    const { text, meant } = written.current;
    left = undefined;
    stopEditingRemark();
    putRemark(session, atMicros, text, meant);
  }, [session, atMicros]);
  const done = () => {
    finish();
    // So it will stand there for whoever reads it.
    const { lookAt, scenario } = session.getState();
    const said = remarkAt(scenario, atMicros);
    if (said !== undefined) lookAt(atMicros, said.why, said.at);
  };
  // Somebody who plays the run or looks elsewhere has written enough. In another run the words would be wrong: they wait for this one.
  useEffect(() => {
    return session.subscribe((state) => {
      if (!isEditingRemark()) return;
      if (state.opened !== opened) stopEditingRemark();
      else if (state.playing || state.viewMicros !== atMicros) finish();
    });
  }, [session, atMicros, opened, finish]);
  useEffect(() => {
    left = { scenario: session.getState().scenario, atMicros, text };
  }, [session, atMicros, text]);
  useEscape(stopEditingRemark);
  return (
    <form
      className={styles.remark}
      onSubmit={(event) => {
        event.preventDefault();
        done();
      }}
    >
      <input
        ref={field}
        // biome-ignore lint/a11y/noAutofocus: somebody asked to write
        autoFocus
        className={styles.text}
        aria-label="Your remark"
        placeholder="What should people see here?"
        maxLength={LETTERS_MOST}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      {meant.map((address) => (
        <button
          key={address}
          type="button"
          className={styles.meant}
          aria-label={`Not about ${withDisplayNames(world, address)}`}
          onClick={() => toggleRemarkTarget(address)}
        >
          {withDisplayNames(world, address)} ✕
        </button>
      ))}
      <button type="submit" className={styles.done}>
        Done
      </button>
    </form>
  );
}
