import { useState } from 'react';
import type { Micros, ProcessView, RunningTimer } from '../../../simulation/kernel/types.ts';
import { withDisplayNames } from '../../../simulation/scenarios/names.ts';
import { Button, CloseIcon, formatCounted, formatDuration, formatTime, IconButton, Panel } from '../../../ui/index.ts';
import { nodeActions } from '../NodeMenu/nodeActions.ts';
import { KeyFacts } from '../parts/KeyFacts.tsx';
import { Moments, momentOf } from '../parts/Moments.tsx';
import shared from '../parts/shared.module.css';
import { useFrame, useSession, useTheSession } from '../useSession.ts';
import { describeState } from './describe.ts';
import styles from './Inspector.module.css';
import { rowsOf } from './rowsOf.ts';

/** What is selected: a process with what it does and knows, or a job with all that happened to it. */
export function Inspector() {
  const selection = useSession((state) => state.selection);
  if (selection === undefined)
    return <Panel question="What is it doing?" empty="Nothing is selected. Select something on the stage." />;
  return selection.kind === 'item' ? <Job id={selection.id} /> : <Process address={selection.id} />;
}

function Close() {
  const session = useTheSession();
  return (
    <IconButton size="small" label="Close" icon={<CloseIcon />} onClick={() => session.getState().select(undefined)} />
  );
}

function Job({ id }: { readonly id: number }) {
  return (
    <Panel question={`What happened to job ${id}?`} actions={<Close />}>
      <Story of={{ itemId: id }} />
    </Panel>
  );
}

/** All that is told of it, the future dimmed. */
function Story({ of: { itemId, address } }: { readonly of: { readonly itemId?: number; readonly address?: string } }) {
  const session = useTheSession();
  useFrame(1_000);
  const rows = session.getState().tell(itemId === undefined ? { address, last: STORY_MOST } : { itemId });
  if (rows.length === 0) return <p className={shared.soft}>Nothing yet.</p>;
  return <Moments moments={rows.map(momentOf)} />;
}

const STORY_MOST = 100;

function Process({ address }: { readonly address: string }) {
  const session = useTheSession();
  const { view, atMicros } = useFrame();
  const world = useSession((state) => state.world);
  const [isToldOf, setToldOf] = useState<string>();
  const process = view.process(address);
  const question = `What is ${withDisplayNames(world, address)} doing?`;
  if (process === undefined)
    return <Panel question={question} actions={<Close />} empty="It does not exist at this moment." />;
  const { status, statusSinceMicros, timers, disk } = process;
  const data = status === 'crashed' ? undefined : process.inspect();
  return (
    <Panel question={question} actions={<Close />} className={styles.inspector}>
      {status !== 'up' && (
        <p>
          <strong>{`${status === 'paused' ? 'Paused' : 'Down'} since ${formatTime(statusSinceMicros)}`}</strong>
        </p>
      )}
      {(status === 'crashed'
        ? ['Its memory is gone. What was on its disk is still there.']
        : describeState(process)
      ).map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      <KeyFacts process={process} className={styles.facts} />
      <p className={styles.actions}>
        {nodeActions(world, view, address).map(({ command, label, sentence }) => (
          <Button
            key={JSON.stringify(command)}
            size="small"
            title={sentence}
            onClick={() => session.getState().perform(command)}
          >
            {label}
          </Button>
        ))}
      </p>
      {oddities(process).map((fact) => (
        <p key={fact}>{fact}</p>
      ))}
      <Timers timers={timers} nowMicros={atMicros} />
      <Data title="All that it knows" value={data} nowMicros={atMicros} isOpen={false} />
      <Data title="What is on its disk" value={disk} nowMicros={atMicros} isOpen={status === 'crashed'} />
      <details
        key={address}
        className={shared.section}
        onToggle={({ currentTarget }) => setToldOf(currentTarget.open ? address : undefined)}
      >
        <summary className={shared.head}>What it did</summary>
        {isToldOf === address && <Story of={{ address }} />}
      </details>
    </Panel>
  );
}

type DataProps = {
  readonly title: string;
  readonly value: unknown;
  readonly nowMicros: Micros;
  readonly isOpen: boolean;
};

function Data({ title, value, nowMicros, isOpen }: DataProps) {
  const world = useSession((state) => state.world);
  const rows = value === undefined ? [] : rowsOf(value, nowMicros);
  if (rows.length === 0) return null;
  return (
    <details className={shared.section} open={isOpen}>
      <summary className={shared.head}>{title}</summary>
      <dl>
        {rows.map(({ path, label, depth, words }) => (
          <div key={path} className={styles.row} style={{ paddingInlineStart: `${depth * 0.9}rem` }}>
            <dt>{withDisplayNames(world, label)}</dt>
            <dd>{withDisplayNames(world, words)}</dd>
          </div>
        ))}
      </dl>
    </details>
  );
}

const TIMERS_MOST = 12;

function Timers({ timers, nowMicros }: { readonly timers: readonly RunningTimer[]; readonly nowMicros: Micros }) {
  const world = useSession((state) => state.world);
  if (timers.length === 0) return null;
  return (
    <section className={shared.section}>
      <h3 className={shared.head}>Running timers</h3>
      <dl>
        {timers.slice(0, TIMERS_MOST).map(({ name, dueMicros }) => (
          <div key={name} className={styles.row}>
            <dt>{withDisplayNames(world, name.replace(/^after:xstate\.after\./, 'after ').replaceAll(':', ' '))}</dt>
            <dd>
              {dueMicros > nowMicros ? formatDuration(Math.round((dueMicros - nowMicros) / 10_000) * 10_000) : 'late'}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** What is not as usual with it: clock, pace, held messages. */
function oddities({ heldCount, pausedUntilMicros, slowFactor, clock }: ProcessView): readonly string[] {
  const errorMicros = clock.readingMicros - clock.anchorMicros;
  return [
    ...(heldCount > 0
      ? [`${formatCounted(heldCount, 'message or timer waits', 'messages and timers wait')} for it.`]
      : []),
    ...(pausedUntilMicros !== undefined ? [`It continues at ${formatTime(pausedUntilMicros)}.`] : []),
    ...(slowFactor !== 1 ? [`Its work takes ${slowFactor} times as long.`] : []),
    ...(errorMicros !== 0
      ? [`Its clock was set ${formatDuration(Math.abs(errorMicros))} ${errorMicros > 0 ? 'ahead' : 'back'}.`]
      : []),
    ...(clock.ratePpm !== 1_000_000 ? [`Its clock runs at ${clock.ratePpm / 1_000_000} times the true speed.`] : []),
  ];
}

export default Inspector;
