import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import type { Session } from '#runs/playback/session.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { Button, cx, Panel } from '../../../ui/index.ts';
import shared from '../../session/parts/shared.module.css';
import { useFrame, useIsSharedRun, useSession, useSessionStore } from '../../session/useSession.ts';
import { leaveDetailsOnClick } from '../leaveDetails.ts';
import { getAvailableActions } from './availableActions.ts';
import { useRows } from './rows.ts';
import { SpanRows } from './SpanRow.tsx';
import { listSpans } from './spans.ts';

/** The Actions panel: the actions so far, which users can edit or untick, and those that are available now. */
export function Actions() {
  const session = useSessionStore();
  const isShared = useIsSharedRun();
  const { run, rows } = useRows();
  const own = rows.filter((row) => row.own);
  const others = rows.filter((row) => !row.own);
  return (
    <Panel question="What should happen, and when?">
      {own.length > 0 && (
        <section>
          <h3 className={shared.head}>{isShared ? 'The room’s actions' : 'Your actions'}</h3>
          <SpanRows run={run} rows={own} />
        </section>
      )}
      {others.length > 0 && (
        <details className={shared.section}>
          <summary className={shared.head}>The scenario’s actions</summary>
          <SpanRows run={run} rows={others} />
        </details>
      )}
      {rows.length > 0 && (
        <>
          <Button onClick={() => showResult(session)}>Skip to the result</Button>
          <p className={cx(shared.soft, shared.section)}>Untick an action to see the run without it.</p>
        </>
      )}
      <AvailableActions />
    </Panel>
  );
}

/** In viewing time. An action that has no end gets this long to show its effect. */
const EFFECT_MS = 10_000;

/** Goes ahead to where the last action ends, and uncovers the picture and the controls. */
function showResult(session: Session): void {
  // Safari leaves the focus in a field when a button is pressed, and the field commits on blur.
  if (document.activeElement instanceof HTMLInputElement) document.activeElement.blur();
  const { world, scenario, viewMicros, seek } = session.getState();
  const ends = listSpans({ world, scenario, playground: getPlayground(scenario) }).map(({ atMs, durationMs }) =>
    durationMs === undefined ? msToMicros(atMs) + viewingToMicros(scenario, EFFECT_MS) : msToMicros(atMs + durationMs),
  );
  seek(Math.max(viewMicros, ...ends));
  leaveDetailsOnClick();
}

function AvailableActions() {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const { view } = useFrame();
  return (
    <p className={cx(shared.buttons, shared.section)}>
      {getAvailableActions(world, view).map(({ label, sentence, command }) => (
        <Button key={label} size="small" title={sentence} onClick={() => session.getState().perform(command)}>
          {label}
        </Button>
      ))}
    </p>
  );
}
