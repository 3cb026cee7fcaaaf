import { useState } from 'react';
import { capitalize } from '#common/utils/text.ts';
import type { EndingKind, JobTrace, TraceRow } from '#engine/scene/jobTrace.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { getJobName, withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { getRaftView } from '#worlds/raft/picture/raftView.ts';
import { Button, cx, formatDuration, formatTime, lazyComponent, useIsPhone } from '../../ui/index.ts';
import { performAtPlayhead } from '../session/actions.ts';
import { askWhy } from '../session/askWhy.ts';
import { readJobTrace } from '../session/cards/jobTraces.ts';
import { openCard } from '../session/cards/openCard.ts';
import { usePauseAndSeek } from '../session/parts/usePauseAndSeek.ts';
import { useFrame, useSession, useSessionStore } from '../session/useSession.ts';
import { useCanInjectFaults } from '../stage/tools/toolStore.ts';
import { CardHead } from './CardHead.tsx';
import styles from './Cards.module.css';
import { Waterfall } from './Waterfall.tsx';

const JobLogEntry = lazyComponent('the log entry', () => import('./logEntry/JobLogEntry.tsx'));

const ENDING_LABELS: Readonly<Record<EndingKind, string>> = {
  done: 'done',
  accepted: 'confirmed',
  unconfirmed: 'unconfirmed',
  deadLettered: 'dead-lettered',
  lost: 'lost',
  rejected: 'rejected',
  timedOut: 'timed out',
  failed: 'failed',
};

/** A job's trace up to the playhead. */
export function JobCard({ id }: { readonly id: number }) {
  const session = useSessionStore();
  const pauseAndSeek = usePauseAndSeek();
  const { view } = useFrame(100);
  const world = useSession((state) => state.world);
  const nowMicros = useSession((state) => state.viewMicros);
  const trace = readJobTrace(session, id);
  // A click on a span rewinds, and so hides the later ones. The axis stays, and a button leads forward again.
  const [beforeRewind, setBeforeRewind] = useState({ nowMicros: 0, endMicros: 0 });
  const isRewound = nowMicros < beforeRewind.nowMicros;
  const name = `${getJobName(world)} ${id}`;

  function rewind(micros: Micros): void {
    if (!isRewound) setBeforeRewind({ nowMicros, endMicros: trace.endMicros });
    pauseAndSeek(micros);
  }

  if (trace.rows.length === 0)
    return (
      <>
        <CardHead title={capitalize(name)} note="" />
        <p>{`There is no ${name} at this point in the run.`}</p>
        {session.history().eventLog.isPruned && (
          <p>Or it’s too old, because a run this long keeps only its recent traces.</p>
        )}
      </>
    );
  return (
    <>
      <CardHead title={capitalize(name)} note={describeEnding(trace)}>
        <Button kind="plain" onClick={() => askWhy(session, { kind: 'job', id })}>
          Why?
        </Button>
      </CardHead>
      <HolderLinks trace={trace} />
      {getRaftView(world, view) && <JobLogEntry job={id} trace={trace} />}
      <Waterfall
        trace={trace}
        nowMicros={nowMicros}
        axisEndMicros={Math.max(trace.endMicros, isRewound ? beforeRewind.endMicros : 0)}
        onSeek={rewind}
      />
      <div className={cx(styles.actions, styles.bottom)}>
        {isRewound && (
          <Button onClick={() => pauseAndSeek(beforeRewind.nowMicros)}>
            {`Forward to ${formatTime(beforeRewind.nowMicros)}`}
          </Button>
        )}
        <KillButtons trace={trace} />
      </div>
    </>
  );
}

function describeEnding({ rows, ending, startMicros, endMicros }: JobTrace): string {
  if (ending === undefined) return `${formatDuration(endMicros - startMicros)} so far`;
  const { kind, atMicros } = ending;
  const after = atMicros === undefined ? '' : ` after ${formatDuration(atMicros - startMicros)}`;
  const isAlsoTimedOut = kind === 'done' && rows.some((row) => row.ending === 'timedOut');
  return `${isAlsoTimedOut ? 'timed out, but ' : ''}${ENDING_LABELS[kind]}${after}`;
}

/** The process that has the job during a span, or that it is being delivered to. */
function findHolder({ kind, heldBy, dependsOn }: TraceRow): Address | undefined {
  if (heldBy !== undefined) return heldBy;
  return kind === 'request' ? dependsOn : undefined;
}

/** Opens the processes that have worked on the job, and those that have it now. Before any attempt, it offers all that have had it. */
function HolderLinks({ trace }: { readonly trace: JobTrace }) {
  const session = useSessionStore();
  const { world, frame } = session.getState();
  const hasAttempt = trace.rows.some(({ kind }) => kind === 'attempt');
  const holders = trace.rows
    .filter(({ kind, end }) => kind === 'attempt' || end === undefined || !hasAttempt)
    .flatMap((row) => findHolder(row) ?? [])
    .filter((address) => frame.view.process(address) !== undefined);
  if (holders.length === 0) return null;
  return (
    <div className={styles.links}>
      {[...new Set(holders)].map((address) => (
        <Button key={address} kind="plain" size="small" onClick={() => openCard(session, { kind: 'process', address })}>
          {`Open ${withDisplayNames(world, address)}`}
        </Button>
      ))}
    </div>
  );
}

function KillButtons({ trace }: { readonly trace: JobTrace }) {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const isPhone = useIsPhone();
  if (!useCanInjectFaults()) return null;
  const { view } = session.getState().frame;
  const holders = trace.rows
    .filter(({ end }) => end === undefined)
    .flatMap((row) => findHolder(row) ?? [])
    .filter((address) => (view.process(address)?.status ?? 'crashed') !== 'crashed');
  return [...new Set(holders)].map((target) => (
    <Button
      key={target}
      className={cx(isPhone && styles.awayFromStep)}
      onClick={() => performAtPlayhead(session, { do: 'crash', target })}
    >
      {`Kill ${withDisplayNames(world, target)}`}
    </Button>
  ));
}
