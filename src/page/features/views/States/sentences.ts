import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { Micros, RunningTimer, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { humanize } from '#engine/simulation/machines/statechart.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { formatDuration } from '../../../ui/index.ts';
import type { TransitionStep } from './transitionLog.ts';

/** `after:xstate.after.pollInterval.worker.resting` → "poll interval"; `answer:12` → "answer". */
const formatTimerName = (name: string): string =>
  humanize(name.replace(/^after:xstate\.after\./, '').split(/[.:]/)[0]!);

function formatTrigger(world: World, entry: TraceEntry): string | undefined {
  if (isKind(entry, 'timerFired')) return `“${formatTimerName(entry.data.name)}” timer`;
  if (isKind(entry, 'messageDelivered'))
    return `“${humanize(entry.data.message.kind)}” from ${withDisplayNames(world, entry.data.from)}`;
  if (entry.kind === 'commanded') return 'forced by a command';
  return entry.kind === 'diskSyncHeard' ? 'its disk write is complete' : undefined;
}

/** "It finds a willing majority (“pre-vote reply” from server 2)." */
export function describeStep(world: World, { entry, transitions }: TransitionStep, hasTrigger: boolean): string {
  const trigger = hasTrigger ? formatTrigger(world, entry) : undefined;
  const [first, ...others] = transitions.map(({ description = '' }) => applyTerms(world, description));
  return `It ${[trigger === undefined ? first : `${first} (${trigger})`, ...others].join(', then ')}.`;
}

/** A paused process handles its timers when it resumes. */
export function describeTimer(
  { name, dueMicros }: RunningTimer,
  nowMicros: Micros,
): { when: string; sentence: string } {
  const timer = `Its “${formatTimerName(name)}” timer`;
  if (dueMicros <= nowMicros) return { when: 'late', sentence: `${timer} has run out.` };
  const when = `in ${formatDuration(Math.ceil((dueMicros - nowMicros) / 1_000) * 1_000)}`;
  return { when, sentence: `${timer} is due.` };
}
