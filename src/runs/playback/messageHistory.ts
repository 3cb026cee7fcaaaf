import { type DropReason, isKind } from '#engine/simulation/kernel/trace.ts';
import type { InFlight, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { BEFORE_BOOT } from './history.ts';
import type { Session } from './session.ts';

/** What has become of a message by the moment in view. */
type MessageStatus =
  | { readonly kind: 'inFlight'; readonly dueMicros: Micros }
  | { readonly kind: 'held' }
  | { readonly kind: 'unsent' }
  | { readonly kind: 'delivered'; readonly atMicros: Micros }
  | { readonly kind: 'dropped'; readonly atMicros: Micros; readonly reason: DropReason };

export type MessageRecord = Pick<InFlight, 'from' | 'to' | 'message' | 'sentMicros'> & {
  readonly status: MessageStatus;
  /** The event that sent it. It's only looked up for a message that isn't in flight. */
  readonly sentEvent?: number;
};

export const LOSS_REASONS: Readonly<Record<DropReason, string>> = {
  partitioned: 'the network was partitioned',
  cut: 'its link was cut',
  lost: 'the network lost it',
  cutWhileInFlight: 'its link was cut while it was on its way',
  recipientDown: 'its recipient was down',
  noSuchRecipient: 'its recipient didn’t exist',
  byHand: 'it was dropped',
};

/** Whether this entry is the arrival or the loss of a message. */
export const endsMessage = (entry: TraceEntry, id: number): boolean =>
  isKind(entry, 'messageDropped')
    ? entry.data.messageId === id
    : entry.kind === 'messageDelivered' && entry.causeId === id;

/** Finds a message by the id of its `messageSent` entry, in the part of the run that has been executed. */
export function findMessage(session: Session, id: number): MessageRecord | undefined {
  const { frame } = session.getState();
  const flight = frame.view.inFlight().find((other) => other.id === id);
  if (flight)
    return { ...flight, status: flight.held ? { kind: 'held' } : { kind: 'inFlight', dueMicros: flight.dueMicros } };
  let sent: Omit<MessageRecord, 'status'> | undefined;
  for (const { entry, event } of replayFromEntry(session, id)) {
    const { address, atMicros } = entry;
    if (sent === undefined) {
      if (entry.id !== id || !isKind(entry, 'messageSent')) return undefined;
      sent = { ...entry.data, from: address, sentMicros: atMicros, sentEvent: event };
      if (id > frame.entryCount) return { ...sent, status: { kind: 'unsent' } };
    }
    if (!endsMessage(entry, id)) continue;
    if (isKind(entry, 'messageDropped'))
      return { ...sent, status: { kind: 'dropped', atMicros, reason: entry.data.reason } };
    return { ...sent, status: { kind: 'delivered', atMicros } };
  }
  return undefined;
}

function* replayFromEntry(session: Session, id: number): Generator<{ entry: TraceEntry; event: number }> {
  const history = session.history();
  const start = history.keyframePositions().findLast(({ lastId }) => lastId < id)?.eventCount ?? BEFORE_BOOT;
  for (let event = start + 1; event <= history.frontier.eventCount; event++) {
    const entries: TraceEntry[] = [];
    history.replay(event - 1, event, (entry) => entries.push(entry));
    for (const entry of entries) if (entry.id >= id) yield { entry, event };
  }
}

/** The jobs that a message names, at any depth. The worlds have different released names for them. */
export function listJobIds(fields: object): readonly number[] {
  const ids = Object.entries(fields).flatMap(([name, value]): readonly unknown[] => {
    if (name === 'itemId' || name === 'jobId') return [value];
    if (typeof value !== 'object' || value === null) return [];
    return name === 'item' || name === 'job' ? [value.id] : listJobIds(value);
  });
  return [...new Set(ids.filter((id) => typeof id === 'number'))];
}
