import { formatExactMs } from '#common/format/duration.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { EMPTY_STORY } from '#engine/simulation/scenarios/authorsText.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getExtendedUntilMs } from '#runs/playback/playground.ts';
import { useRows } from '../../details/Actions/rows.ts';
import { SpanInput } from '../../details/Actions/SpanInput.tsx';
import { SpanRows } from '../../details/Actions/SpanRow.tsx';
import { parseValue, TIME } from '../../details/Actions/typedField.ts';
import { useSessionStore } from '../../session/useSession.ts';
import styles from './Incident.module.css';
import { NewAction } from './NewAction.tsx';
import { NormalDay } from './NormalDay.tsx';

/** The start of *Tell your incident*: a normal day, what happened to it, and when the story ends. */
export default function IncidentForm() {
  const { run, rows } = useRows();
  return (
    <div className={styles.form}>
      <section aria-label="A normal day">
        <h2>1. What’s a normal day like?</h2>
        <NormalDay run={run} />
      </section>
      <section aria-label="What happened">
        <h2>2. What went wrong, and what did you do?</h2>
        <SpanRows run={run} rows={rows} />
        <NewAction run={run} />
        <StoryEnd scenario={run.scenario} />
      </section>
    </div>
  );
}

const END = { ...TIME, label: 'End of the story', prefix: 'The story ends at', min: 1_000, placeholder: 'auto' };

function StoryEnd({ scenario }: { readonly scenario: Scenario }) {
  const session = useSessionStore();
  const { story = EMPTY_STORY, script } = scenario;
  const value = story.endMs === EMPTY_STORY.endMs ? undefined : story.endMs;
  const lastMs = script.at(-1)?.atMs ?? 0;
  function commit(text: string): string | undefined {
    const typed = parseValue(END, text);
    if (!typed.ok) return typed.problem.sentence;
    const endMs = typed.value ?? EMPTY_STORY.endMs;
    const untilMs = getExtendedUntilMs(scenario, msToMicros(endMs));
    session.getState().write({ story: { ...story, endMs, stale: true }, untilMs });
  }
  return (
    <div className={styles.setting}>
      <SpanInput name="end" field={{ ...END, value }} onCommit={commit} />
      {value !== undefined && value <= lastMs && (
        <p role="alert">The last action is at {formatExactMs(lastMs)}, so the story will end a little after that.</p>
      )}
    </div>
  );
}
