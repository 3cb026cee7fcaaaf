import type { Simulation } from '../simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import type { Micros, TraceEntry } from '../simulation/kernel/types.ts';
import { applyTerms, hasOwnNames } from '../simulation/scenarios/terms.ts';
import { CaptionContext } from './captionContext.ts';
import {
  type CaptionCandidate,
  type CaptionRule,
  type CaptionSentence,
  MAX_DISPLAY_MS,
  Priority,
} from './captionRule.ts';
import type { RecordedRun } from './runHistory.ts';
import { findSilentInstants } from './silentChanges.ts';

/** A rule offers at most one `Normal` sentence in this wall-clock time, which bounds the work in busy runs. */
const THROTTLE_MS = 400;

type Draft = CaptionSentence & Pick<CaptionCandidate, 'ruleId' | 'priority' | 'maxCount' | 'violationMicros'>;
type Match = { readonly entry: TraceEntry; readonly priority: Priority };

export type CollectOptions = {
  /** For a recording that begins in the middle of a run: the entries before it. The recording's are added to it. */
  readonly run?: CaptionContext;
  /** The first instant. Earlier entries of the recording are offered only to persistent rules. */
  readonly fromMicros?: Micros;
  /** The instants whose changes of settings get no caption. */
  readonly silentTimes?: ReadonlySet<Micros>;
  /** Routine entries get no caption, unless they answer an action or violate an invariant. */
  readonly omitsRoutine?: boolean;
};

/**
 * Replays a recorded run instant by instant in a `simulation` that stands at the recording's start, and returns every
 * sentence that the rules offer, with the time for which it stays true.
 */
export function collectCandidates(
  recorded: RecordedRun,
  simulation: Simulation,
  rules: readonly CaptionRule[],
  speed: number,
  options: CollectOptions = {},
): readonly CaptionCandidate[] {
  const { scenario, world, entries, broken } = recorded;
  const {
    run = new CaptionContext(scenario, world, simulation.view),
    fromMicros = msToMicros(scenario.opensAtMs ?? 0),
    silentTimes = findSilentInstants(recorded),
  } = options;
  run.bands = recorded.bands;
  const scriptedTimes = new Set(scenario.script.map(({ atMs }) => msToMicros(atMs)));
  const rulesByKind = new Map<string, CaptionRule[]>();
  for (const rule of rules) for (const kind of rule.on) rulesByKind.set(kind, [...(rulesByKind.get(kind) ?? []), rule]);
  const isViolation = ({ id, causeId, atMicros }: TraceEntry) =>
    broken.some((violation) => violation.atMicros === atMicros && [id, causeId].includes(violation.entryId));
  const lastOfferMs = new Map<CaptionRule, number>();

  function applyRules(batch: readonly TraceEntry[], actionIds: ReadonlySet<number>): Draft[] {
    const matchesByRule = new Map<CaptionRule, Match[]>();
    for (const entry of batch)
      for (const rule of rulesByKind.get(entry.kind) ?? []) {
        if (entry.atMicros < fromMicros && !rule.isPersistent) continue;
        const priority = rule.priority(entry, run);
        if (priority === undefined) continue;
        const isOptional = options.omitsRoutine && !actionIds.has(entry.id) && !isViolation(entry);
        if (isOptional && rule.isRoutine?.(entry, run)) continue;
        const match = { entry, priority: isViolation(entry) ? Priority.Violation : priority };
        matchesByRule.set(rule, [...(matchesByRule.get(rule) ?? []), match]);
      }
    return [...matchesByRule].flatMap(([rule, matches]) => {
      const { entry, priority } = matches.reduce((best, match) => (match.priority > best.priority ? match : best));
      const isAction = matches.some((match) => actionIds.has(match.entry.id));
      const isThrottled = run.nowMs - (lastOfferMs.get(rule) ?? Number.NEGATIVE_INFINITY) < THROTTLE_MS * speed;
      if (priority === Priority.Normal && !isAction && isThrottled) return [];
      const matched = matches.map((match) => match.entry);
      const sentence = rule.format(entry, run, matched);
      if (sentence === undefined) return [];
      lastOfferMs.set(rule, run.nowMs);
      return {
        ...sentence,
        text: applyTerms(world, sentence.text),
        ...(sentence.past !== undefined && { past: applyTerms(world, sentence.past) }),
        ruleId: rule.id,
        priority: isAction ? Priority.Action : priority,
        maxCount: rule.maxCount,
        ...(priority === Priority.Violation && { violationMicros: entry.atMicros }),
      };
    });
  }

  function draftSentences(batch: readonly TraceEntry[], nowMicros: Micros): Draft[] {
    const isSilent = silentTimes.has(nowMicros);
    const effects = scriptedTimes.has(nowMicros) && !isSilent ? findCommandEffects(batch, nowMicros) : [];
    const told = isSilent ? batch.filter(({ kind }) => kind !== 'parameterChanged') : batch;
    const drafts = applyRules(told, new Set(effects.map(({ id }) => id)));
    if (effects.length > 0 && !drafts.some(({ priority }) => priority === Priority.Action)) {
      // An action that no rule covers is answered with its sentence from the event log.
      const sentences = effects.flatMap((entry) => world.describeEntry(entry, run.view) ?? []);
      const text =
        (sentences.find(({ level }) => level !== 'detail') ?? sentences[0])?.text ??
        'That action had no visible effect.';

      drafts.push({ text, holds: run.untilNext('commandGiven'), ruleId: 'action', priority: Priority.Action });
    }
    if (nowMicros === fromMicros && scenario.watch !== undefined)
      drafts.unshift({
        // A library scenario's hint is our own text.
        text: scenario.preset !== undefined && hasOwnNames(world) ? applyTerms(world, scenario.watch) : scenario.watch,
        holds: run.untilNext('commandGiven'),
        ruleId: 'watch',
        priority: Priority.Normal,
      });
    return drafts;
  }

  const candidates: CaptionCandidate[] = [];
  let open: { readonly index: number; readonly holds: () => boolean }[] = [];
  let position = 0;
  const untilMicros = msToMicros(scenario.untilMs);
  for (let nowMicros = fromMicros; nowMicros <= untilMicros;) {
    simulation.runUntil(nowMicros);
    const from = position;
    while (position < entries.length && entries[position]!.atMicros <= nowMicros) run.addEntry(entries[position++]!);
    const nowMs = microsToMs(nowMicros);
    run.nowMs = nowMs;
    open = open.filter(({ index, holds }) => {
      const candidate = candidates[index]!;
      if (nowMs >= candidate.trueUntilMs) return false;
      if (holds()) return true;
      candidates[index] = { ...candidate, trueUntilMs: nowMs };
      return false;
    });
    for (const { holds, ...draft } of draftSentences(entries.slice(from, position), nowMicros)) {
      const isTrue = holds?.() ?? true;
      if (holds && isTrue) open.push({ index: candidates.length, holds });
      candidates.push({ ...draft, atMs: nowMs, trueUntilMs: isTrue ? nowMs + MAX_DISPLAY_MS * speed : nowMs });
    }
    nowMicros = simulation.nextAtMicros() ?? Number.POSITIVE_INFINITY;
  }
  return candidates;
}

/** The commands given at this instant, and the entries that they caused at once. */
function findCommandEffects(batch: readonly TraceEntry[], nowMicros: Micros): readonly TraceEntry[] {
  const effects = new Map<number, TraceEntry>();
  for (const entry of batch)
    if (entry.atMicros === nowMicros && (entry.kind === 'commandGiven' || effects.has(entry.causeId)))
      effects.set(entry.id, entry);
  return [...effects.values()];
}
