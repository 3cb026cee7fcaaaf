import type { Session } from '../../../playback/session.ts';
import { findChainMessage } from '../../../scene/spaceTime/causalChain.ts';
import type { LaneWorld } from '../../../scene/spaceTime/laneWorld.ts';
import type { TraceSegment } from '../../../scene/spaceTime/traceSegment.ts';
import { isKind } from '../../../simulation/kernel/trace.ts';
import type { TraceEntry } from '../../../simulation/kernel/types.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '../../../simulation/scenarios/names.ts';
import { formatDuration } from '../../../ui/index.ts';

/** "Server 4 to server 2: Request for a vote in term 2 (takes 11 ms)". */
export function wordsOf(session: Session, world: LaneWorld, told: readonly TraceSegment[], entry: TraceEntry): string {
  const { world: described } = session.getState();
  const { id, kind, address, causeId } = entry;
  if (isKind(entry, 'messageSent') || isKind(entry, 'messageDelivered') || isKind(entry, 'messageDropped')) {
    const isSent = entry.kind === 'messageSent';
    const [from, to] = isSent ? [address, entry.data.to] : [entry.data.from, address];
    const { message } = entry.data;
    const link = findChainMessage(told, isSent ? id : causeId);
    const took = link && `${link.isLost ? 'lost after' : 'takes'} ${formatDuration(link.endMicros - link.sentMicros)}`;
    const says = world.read?.(message) ?? inWords(message.kind);
    return `${withDisplayNamesCapitalised(described, from)} to ${withDisplayNames(described, to)}: ${says}${took === undefined ? '' : ` (${took})`}`;
  }
  return (
    described.tell(entry)?.text ?? `${withDisplayNamesCapitalised(described, address)}: ${inWords(kind).toLowerCase()}`
  );
}

/** `requestVote` → "Request vote". */
function inWords(kind: string): string {
  const words = kind.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return words.charAt(0).toUpperCase() + words.slice(1);
}
