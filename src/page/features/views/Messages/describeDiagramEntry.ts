import { toSentenceCase } from '#common/utils/text.ts';
import { findChainMessage } from '#engine/scene/spaceTime/causalChain.ts';
import type { LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import type { TraceSegment } from '#engine/scene/spaceTime/traceSegment.ts';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Session } from '#runs/playback/session.ts';
import { formatDuration } from '../../../ui/index.ts';

/** "Server 4 to server 2: Request for a vote in term 2 (takes 11 ms)". */
export function describeDiagramEntry(
  session: Session,
  world: LaneWorld,
  segments: readonly TraceSegment[],
  entry: TraceEntry,
): string {
  const { world: definition, frame } = session.getState();
  const { parameters } = frame.view;
  const { id, kind, address, causeId } = entry;
  if (isKind(entry, 'messageSent') || isKind(entry, 'messageDelivered') || isKind(entry, 'messageDropped')) {
    const isSent = entry.kind === 'messageSent';
    const [from, to] = isSent ? [address, entry.data.to] : [entry.data.from, address];
    const { message } = entry.data;
    const link = findChainMessage(segments, isSent ? id : causeId);
    const timing =
      link && `${link.isLost ? 'lost after' : 'takes'} ${formatDuration(link.endMicros - link.sentMicros)}`;
    const summary = applyTerms(definition, world.read?.(message, parameters) ?? toSentenceCase(message.kind));
    return `${withDisplayNamesCapitalised(definition, from)} to ${withDisplayNames(definition, to)}: ${summary}${timing === undefined ? '' : ` (${timing})`}`;
  }
  return (
    definition.describeEntry(entry, undefined, parameters)?.text ??
    `${withDisplayNamesCapitalised(definition, address)}: ${toSentenceCase(kind).toLowerCase()}`
  );
}
