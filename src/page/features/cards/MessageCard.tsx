import { useMemo } from 'react';
import { capitalize } from '#common/utils/text.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isProgramRun } from '#engine/simulation/programs/protocol.ts';
import { getJobName, withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { findMessage, LOSS_REASONS, listJobIds, type MessageRecord } from '#runs/playback/messageHistory.ts';
import { seekEvent } from '#runs/playback/stepSearch.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { getWorldModule } from '../../state/worldModules.ts';
import { Button, CrossIcon, formatDuration, formatTime, lazyComponent, StepIcon } from '../../ui/index.ts';
import { performAtPlayhead } from '../session/actions.ts';
import { askWhy } from '../session/askWhy.ts';
import { hasElections } from '../session/cards/elections.ts';
import { openCard } from '../session/cards/openCard.ts';
import { getStepRules, stepToArrival } from '../session/steps/stepActions.ts';
import { useFrame, useSessionStore } from '../session/useSession.ts';
import { useCanInjectFaults } from '../stage/tools/toolStore.ts';
import { CardHead } from './CardHead.tsx';
import styles from './Cards.module.css';
import { MessageFields } from './MessageFields.tsx';

const MessageElection = lazyComponent('its election', () => import('./election/MessageElection.tsx'), { silent: true });

/** A batch can carry hundreds of jobs. */
const MAX_JOB_LINKS = 5;

function describeStatus({ status, sentMicros }: MessageRecord, nowMicros: Micros): string {
  switch (status.kind) {
    case 'unsent':
      return `Not sent yet. It leaves at ${formatTime(sentMicros)}.`;
    case 'inFlight':
      if (status.dueMicros <= nowMicros) return 'It is arriving right now, so it’s too late to drop or delay it.';
      return `On its way, and due in ${formatDuration(status.dueMicros - nowMicros)}.`;
    case 'held':
      return 'It has arrived, but its recipient is frozen.';
    case 'delivered':
      return `Delivered at ${formatTime(status.atMicros)}, after ${formatDuration(status.atMicros - sentMicros)}.`;
    case 'dropped':
      return `It never arrived, because ${LOSS_REASONS[status.reason]}.`;
  }
}

/** A message's fields, what became of it, and what the user can do to it. */
export function MessageCard({ id }: { readonly id: number }) {
  const session = useSessionStore();
  const frame = useFrame();
  const { world, scenario, viewMicros } = session.getState();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the frame changes when the playhead moves.
  const record = useMemo(() => findMessage(session, id), [session, id, frame]);
  if (record === undefined)
    return (
      <>
        <CardHead title="Message" note="" />
        <p className={styles.soft}>
          This run hasn’t sent that message so far. Choose one in the picture or in Messages.
        </p>
      </>
    );
  const { from, to, message } = record;
  const summary = getWorldModule(world.id).get()?.drawing.read?.(message, frame.view.parameters);
  return (
    <>
      <CardHead
        title={<span translate="no">{capitalize(message.kind)}</span>}
        note={withDisplayNames(world, `${from} → ${to}`)}
      />
      {summary && <p>{applyTerms(world, summary)}</p>}
      <p className={styles.soft} role="status">
        {describeStatus(record, viewMicros)}
      </p>
      <MessageFields message={message} />
      <MessageActions id={id} record={record} />
      {!isProgramRun(scenario) && (
        <div className={styles.links}>
          <Button kind="plain" onClick={() => askWhy(session, { kind: 'entry', id })}>
            Why was it sent?
          </Button>
          {hasElections({ world, scenario }) && <MessageElection id={id} record={record} />}
          {(getStepRules(session).listJobIds ?? listJobIds)(message)
            .slice(0, MAX_JOB_LINKS)
            .map((jobId) => (
              <Button key={jobId} kind="plain" onClick={() => openCard(session, { kind: 'job', id: jobId })}>
                {`Trace ${getJobName(world)} ${jobId}`}
              </Button>
            ))}
        </div>
      )}
    </>
  );
}

function MessageActions({ id, record }: { readonly id: number; readonly record: MessageRecord }) {
  const session = useSessionStore();
  const canInjectFaults = useCanInjectFaults();
  const { isFollowing } = useFollowing();
  const { status, sentEvent, sentMicros } = record;
  const isInFlight = status.kind === 'inFlight';
  // An action takes effect after every event of the current instant.
  const canIntercept = isInFlight && status.dueMicros > session.getState().viewMicros;
  // One second on screen, at the scenario's own speed.
  const byMs = Math.max(1, Math.round(session.getState().opened.speed * 1_000));
  return (
    <div className={styles.actions}>
      {sentEvent !== undefined && !isFollowing && (
        <Button onClick={() => seekEvent(session, { toMicros: sentMicros, toEvent: sentEvent })}>
          Go to when it’s sent
        </Button>
      )}
      {isInFlight && !isFollowing && (
        <Button icon={<StepIcon />} title="Step to its arrival" onClick={() => stepToArrival(session, id)}>
          Deliver
        </Button>
      )}
      {canIntercept && canInjectFaults && (
        <>
          <Button icon={<CrossIcon />} onClick={() => performAtPlayhead(session, { do: 'drop', message: id })}>
            Drop
          </Button>
          <Button onClick={() => performAtPlayhead(session, { do: 'delay', message: id, byMs })}>
            {`Delay ${formatDuration(byMs * 1_000)}`}
          </Button>
        </>
      )}
    </div>
  );
}
