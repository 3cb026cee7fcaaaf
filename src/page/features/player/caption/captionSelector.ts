import type { Caption } from '#engine/narration/types.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { formatCommand } from '#engine/simulation/scenarios/formatCommand.ts';
import { getSpeedFactor } from '#runs/playback/slowMotion.ts';
import { findStopAt } from '#runs/playback/stops.ts';
import type { Frame, SessionActions, SessionState } from '#runs/playback/types.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { formatDuration } from '../../../ui/index.ts';

/** A sentence shown in the caption area. */
export type CaptionLine = {
  readonly id: string;
  readonly text: string;
  /** The playhead's position when the sentence first applies. */
  readonly atMicros: Micros;
  /** The processes that it refers to, for screen readers. The picture highlights them. */
  readonly highlightedAddresses?: readonly string[];
  /** It replaces a notice, and screen readers always announce it. */
  readonly isAnnouncement?: boolean;
  /** The subject of its *Why?* button. */
  readonly about?: WhySubject;
};

type State = SessionState & Pick<SessionActions, 'queryEventLog'>;

/** How long each kind of sentence applies, in wall time at the speed before any slowdown. */
const ACTION_MS = 1_500;
const REPLY_MS = 4_000;
const VIOLATION_MS = 5_000;

/** Outcomes are compared only if the old run had continued at least this long after the edit, in wall time. */
const MIN_COMPARISON_MS = 2_000;

/**
 * Creates a function that selects the sentence for the moment in view, given the narration's caption for that moment.
 * Nothing is queued: every sentence belongs to a span of one run, and is gone once the playhead has left it.
 */
export function createCaptionSelector(initial: State) {
  let previous = initial;
  /** What the user asked for: both runs' outcomes after an edit in the past. */
  let reply: CaptionLine | undefined;
  /** How far the replaced run had got, and its outcome at that time. */
  let replacedRun: { readonly atMicros: Micros; readonly outcome: string } | undefined;

  function updateReply(state: State): void {
    const hasStopped = state.stoppedBecause !== undefined && previous.stoppedBecause === undefined;
    if (state.scenario !== previous.scenario || state.selection !== previous.selection || hasStopped) reply = undefined;
    if (state.previousRun !== previous.previousRun) {
      const { frontier } = previous;
      const isLong = frontier.atMicros - state.viewMicros >= msToMicros(MIN_COMPARISON_MS) * state.speed;
      // A playground compares with its counterfactual, and a second "other run" would seem to contradict that.
      replacedRun =
        state.previousRun !== undefined && isLong && !state.isPlayground
          ? { atMicros: frontier.atMicros, outcome: formatOutcome(previous, frontier) }
          : undefined;
    }
    if (replacedRun !== undefined && state.viewMicros >= replacedRun.atMicros) {
      reply = compareOutcomes(state, replacedRun.atMicros, replacedRun.outcome);
      replacedRun = undefined;
    }
    if (reply !== undefined && !isRecent(state, reply.atMicros, REPLY_MS)) reply = undefined;
    previous = state;
  }

  return (state: State, caption: Caption | undefined): CaptionLine | undefined => {
    updateReply(state);
    const line = hasBegun(state) ? describeMoment(state, caption) : undefined;
    const isKeyMoment = line?.about !== undefined || getSpeedFactor(state) < 1;
    if (reply !== undefined && line !== undefined && isKeyMoment && line.atMicros > reply.atMicros) reply = undefined;
    return reply ?? describeStop(state) ?? line;
  };
}

const isRecent = ({ viewMicros, speed }: SessionState, atMicros: Micros, wallMs: number): boolean =>
  atMicros <= viewMicros && viewMicros < atMicros + msToMicros(wallMs) * speed;

/** The latest of the narration's caption, the user's action and a violation. The caption wins a tie. */
function describeMoment(state: SessionState, caption: Caption | undefined): CaptionLine | undefined {
  return [caption && toLine(state, caption), describeAction(state), describeViolation(state)].reduce((latest, line) =>
    line !== undefined && (latest === undefined || line.atMicros > latest.atMicros) ? line : latest,
  );
}

function toLine({ frame }: SessionState, caption: Caption): CaptionLine {
  const { ruleId, atMs, text, violationMicros, about } = caption;
  const violation =
    violationMicros === undefined
      ? undefined
      : getViolations(frame).find(({ atMicros }) => atMicros === violationMicros);
  return {
    id: `${ruleId} ${atMs}`,
    text,
    atMicros: Math.max(msToMicros(atMs), violation?.atMicros ?? 0),
    ...(about && { about }),
    ...(violation && { about: { kind: 'promise', id: violation.id } }),
  };
}

/**
 * Confirms the user's action without waiting for the narration, which can take seconds on a long run. In a playground
 * the narration is prompt, and this sentence would only repeat the control.
 */
function describeAction(state: SessionState): CaptionLine | undefined {
  if (state.isPlayground) return undefined;
  const mark = state.marks.findLast(({ own, atMicros }) => own && atMicros <= state.viewMicros);
  if (mark === undefined || mark.missed || !isRecent(state, mark.atMicros, ACTION_MS)) return undefined;
  const { atMicros, command } = mark;
  const actor = state.otherActors?.get(atMicros) ?? 'You';
  return { id: `action ${atMicros}`, text: `${actor} chose “${formatCommand(command, state.world)}”.`, atMicros };
}

/** A violated invariant stays violated, so its sentence can outlast the caption and keep *Why?* within reach. */
function describeViolation(state: SessionState): CaptionLine | undefined {
  const violation = getViolations(state.frame).findLast(({ atMicros }) => isRecent(state, atMicros, VIOLATION_MS));
  if (violation === undefined) return undefined;
  const { id, title, atMicros } = violation;
  const side = getSideLabel(state);
  const text = `A guarantee is violated${side === undefined ? '' : ` in “${side}”`}: “${title}”.`;
  return { id: `violation ${id}`, text, atMicros, about: { kind: 'promise', id } };
}

function describeStop(state: SessionState): CaptionLine | undefined {
  const { viewMicros, stoppedBecause, highlightedAddresses, pausesAtPresetStops, stops } = state;
  // A participant's session doesn't stop by itself: it waits where the presenter's does.
  const text = stoppedBecause ?? (pausesAtPresetStops ? undefined : findStopAt(stops, viewMicros)?.why);
  if (text === undefined) return undefined;
  return { id: 'stop', text, atMicros: viewMicros, highlightedAddresses, isAnnouncement: true };
}

function compareOutcomes(state: SessionState, atMicros: Micros, otherOutcome: string): CaptionLine {
  const outcome = formatOutcome(state, state.frame);
  // The sentence stays up while the run continues, so it includes its time.
  const at = `At ${formatDuration(Math.round(atMicros / 100_000) * 100_000)}`;
  const text =
    outcome === otherOutcome
      ? `${at}, both runs: ${outcome}.`
      : `${at}, this run: ${outcome}. The previous run: ${otherOutcome}.`;
  return { id: `outcomes ${atMicros}`, text, atMicros: state.viewMicros, isAnnouncement: true };
}

/** In a comparison, the label of this session's side. */
const getSideLabel = ({ scenario, side }: SessionState): string | undefined => scenario.compare?.[side].label;

export function getViolations(frame: Frame) {
  return frame.invariants.flatMap(({ id, title, verdict }) =>
    verdict.kind === 'broken' ? [{ id, title, atMicros: verdict.atMicros }] : [],
  );
}

/** Formats the headline metric for use within a sentence. */
function formatOutcome({ world, scenario }: SessionState, frame: Frame): string {
  return world.headline(scenario.headline ?? '', frame.metrics).replaceAll(' · ', ', ');
}
