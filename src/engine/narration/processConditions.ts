import { formatTime } from '#common/format/clock.ts';
import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { formatFactor } from '#common/format/inWords.ts';
import { findBlockingRule, getExtraDelay } from '../simulation/kernel/network.ts';
import { TRUE_RATE_PPM } from '../simulation/kernel/processClock.ts';
import type { Address, ProcessView, WorldView } from '../simulation/kernel/types.ts';
import { formatFew, type NoteContext, type Sentences } from './processNotes.ts';

/** The faults and planned stops that affect a process now, whether or not it knows of them. */
export function describeConditions(process: ProcessView, view: WorldView, context: NoteContext): Sentences {
  return [
    ...describeStatus(process),
    ...describePlannedStop(process),
    ...describeTiming(process, context),
    ...describeNetwork(view, context),
  ];
}

export function describeStatus({
  status,
  statusSinceMicros,
  stop,
  refusesConnections,
  heldCount,
}: ProcessView): Sentences {
  if (status === 'up') return [];
  const time = formatTime(statusSinceMicros);
  if (status === 'paused')
    return [
      `It froze at ${time}.`,
      heldCount > 0 && `${formatCounted(heldCount, 'message or timer is', 'messages and timers are')} waiting for it.`,
    ];
  const endings = {
    crashed: `It crashed at ${time}`,
    exited: `It exited at ${time}`,
    killed: `It was killed when its grace period ended at ${time}`,
  };
  return [
    `${endings[stop ?? 'crashed']}, so its memory is gone.`,
    refusesConnections && 'Its machine is up but refuses connections.',
  ];
}

export function describePlannedStop({ termination, version, isOutdated }: ProcessView): Sentences {
  const limit =
    termination?.deadlineMicros === undefined
      ? 'It may take as long as it needs.'
      : `Unless it stops first, it will be killed at ${formatTime(termination.deadlineMicros)}.`;
  return [
    termination && `It was told to stop at ${formatTime(termination.sinceMicros)}. ${limit}`,
    version !== undefined && `It has version ${version}, ${isOutdated ? 'an old' : 'the new'} one.`,
  ];
}

function describeTiming({ slowFactor, clock }: ProcessView, { clockMicros, nowMicros }: NoteContext): Sentences {
  const skewMicros = clockMicros - nowMicros;
  return [
    slowFactor !== 1 && `Its work takes ${formatFactor(slowFactor)} as long.`,
    skewMicros !== 0 && `Its clock is ${formatDuration(Math.abs(skewMicros))} ${skewMicros > 0 ? 'ahead' : 'behind'}.`,
    clock.ratePpm !== TRUE_RATE_PPM && `Its clock runs at ${clock.ratePpm / TRUE_RATE_PPM} times the true speed.`,
  ];
}

/** Leaves out a rule that waits for a message, because that fault is still to come. */
function describeNetwork(view: WorldView, { address, getName }: NoteContext): Sentences {
  const rules = view.rules();
  if (rules.length === 0) return [];
  const others = view.addresses().filter((other) => other !== address);
  const canSend = (to: Address) => findBlockingRule(rules, address, to) === undefined;
  const canHear = (from: Address) => findBlockingRule(rules, from, address) === undefined;
  function list(matches: (other: Address) => boolean): string | undefined {
    const found = others.filter(matches);
    return found.length > 1 && found.length === others.length ? 'all the others' : formatFew(found.map(getName));
  }
  const cutOff = list((other) => !canSend(other) && !canHear(other));
  const unreached = list((other) => !canSend(other) && canHear(other));
  const unheard = list((other) => canSend(other) && !canHear(other));
  const slowTo = list((other) => canSend(other) && getExtraDelay(rules, address, other) > 0);
  const slowFrom = list((other) => canHear(other) && getExtraDelay(rules, other, address) > 0);
  return [
    cutOff && `It’s cut off from ${cutOff}.`,
    unreached && `Messages to ${unreached} get lost.`,
    unheard && `Messages from ${unheard} get lost.`,
    slowTo && `Messages ${slowTo === slowFrom ? 'to and from' : 'to'} ${slowTo} are delayed.`,
    slowFrom && slowFrom !== slowTo && `Messages from ${slowFrom} are delayed.`,
  ];
}
