import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Run } from '#runs/forks/gestures.ts';
import type { Session } from '#runs/playback/session.ts';
import { getResolvedAddress } from '#runs/playback/targets.ts';
import { Checkbox, formatTime } from '../../../ui/index.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { EventList } from '../parts/EventList.tsx';
import styles from './Actions.module.css';
import { editSpan } from './editSpan.ts';
import { keepRowKey, type Row } from './rows.ts';
import { SpanInput } from './SpanInput.tsx';
import { listFields, parseField, type SpanField } from './spanFields.ts';
import type { Span } from './spans.ts';

function resolveRole(session: Session, role: string, { atMs, entries }: Span): string | undefined {
  const { world, frontier } = session.getState();
  const hit = entries[0]!.target === role ? getResolvedAddress(entries[0]!, frontier) : undefined;
  return hit ?? world.kernel.resolveRole(role, session.history().peek(Math.max(0, msToMicros(atMs) - 1)).view, () => 0);
}

export function SpanRows({ run, rows }: { readonly run: Run; readonly rows: readonly Row[] }) {
  return (
    <ol className={styles.rows}>
      {rows.map((row) => (
        <li key={row.key}>
          <SpanRow run={run} row={row} />
        </li>
      ))}
    </ol>
  );
}

/** An action with its checkbox, and while it's on, its strength, time and duration. */
function SpanRow({ run, row }: { readonly run: Run; readonly row: Row }) {
  const session = useSessionStore();
  const { span, name, isOn, indexes } = row;
  const isMissed = useSession(({ marks }) => isOn && marks[indexes[0]!]?.missed === true);
  const atMicros = msToMicros(span.atMs);
  const label = `${name} at ${formatTime(atMicros)}`;

  function toggle(): void {
    const { removeEntry, enableEntry } = session.getState();
    (isOn ? removeEntry : enableEntry)(indexes[0]!, ...indexes.slice(1));
  }
  function commit(field: SpanField, text: string): string | undefined {
    const change = parseField(field, text);
    const edit = change.ok ? editSpan(run, span, change.value, (role) => resolveRole(session, role, span)) : change;
    if (!edit.ok) return edit.problem.sentence;
    keepRowKey(span, edit.value[0]!);
    session.getState().replaceEntries(indexes, edit.value);
  }

  const before = <Checkbox label={label} hideLabel checked={isOn} onChange={toggle} />;
  const text = isMissed ? `${name}: no effect` : name;
  return (
    <fieldset aria-label={name}>
      <EventList moments={[{ key: 0, atMicros, text, level: 'action', isDisabled: !isOn, before }]} />
      {isOn && (
        <div className={styles.fields}>
          {listFields(run, span).map((field) => (
            <SpanInput key={field.label} field={field} onCommit={(typed) => commit(field, typed)} />
          ))}
        </div>
      )}
    </fieldset>
  );
}
