import { joinLabel } from '#common/utils/text.ts';
import type { Verdicts } from '#engine/curriculum/verdict.ts';
import type { ResultInput, ResultRun } from '#engine/scene/result/drawResult.ts';
import type { WorldFacts } from '#engine/scene/result/fact.ts';
import { withFactTerms } from '#engine/scene/result/readFacts.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getQuestionPreset, hasBet } from '../../../state/bets.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { isAnswerRevealed } from '../../../state/runProgress.ts';
import { playToVerdict } from '../../session/playToVerdict.ts';
import { useEvidenceStore } from '../evidenceStore.ts';
import { createFactReader } from './factReader.ts';
import type { ResultContent } from './resultContent.ts';

/** What to draw, at any size. */
export type ResultModel = Omit<ResultInput, 'size' | 'minFontPx'>;

/** Returns what to draw at the playhead, or undefined if it needs more time than `withinMs`; the next call continues. */
export type ResultSource = (withinMs: number) => ResultModel | undefined;

/** `sides` are the session of a run, or both sessions of a comparison. */
export function createResultSource(sides: readonly Session[], { facts, verdicts }: ResultContent): ResultSource {
  const readers = sides.map((side) => createFactReader(side, facts));
  return (withinMs) => {
    const runs = readers.flatMap((read) => read(withinMs / readers.length) ?? []);
    if (runs.length < readers.length) return undefined;
    const state = sides[0]!.getState();
    const { evidence, isDecided } = findEvidence(state, verdicts);
    const before = runs.length === 1 ? getLoadedPreset(evidence?.before) : undefined;
    return {
      world: withFactTerms(facts, state.world),
      evidence,
      comparisonHeadline: runs.length > 1 ? describeSides(sides, runs) : undefined,
      isDecided,
      runs: before === undefined ? runs : [readBefore(state.world, before, facts), { ...runs[0]!, label: 'Now' }],
    };
  };
}

/** Each side's label, with the figure that the scenario is about. */
function describeSides(sides: readonly Session[], runs: readonly ResultRun[]): string {
  const sentences = sides.map((side, index) => {
    const { world, scenario, frame } = side.getState();
    const { label } = runs[index]!;
    const sentence = `${world.headline(scenario.headline ?? '', frame.metrics, true)}.`;
    // When a single run replaces the comparison, the session reports that before this source is replaced.
    return label === undefined ? sentence : joinLabel(label, sentence);
  });
  return sentences.join(' ');
}

/** A lesson step's evidence, or else that of the library's verdict, which is only true of the unchanged preset. */
function findEvidence(state: SessionState, verdicts: Verdicts): Pick<ResultModel, 'evidence' | 'isDecided'> {
  const { opened, scenario, viewMicros } = state;
  const { fromStep } = useEvidenceStore.getState();
  if (fromStep !== undefined)
    return { evidence: fromStep.evidence, isDecided: viewMicros >= (fromStep.decidedAtMicros ?? Infinity) };
  const isPreset = getQuestionPreset(opened) !== undefined && hasBet(opened, scenario);
  const evidence = isPreset ? verdicts[opened.preset ?? '']?.evidence : undefined;
  return { evidence, isDecided: evidence !== undefined && hasReachedVerdict(state) };
}

function hasReachedVerdict(state: SessionState): boolean {
  const { world, opened, scenario, viewMicros } = state;
  if (isAnswerRevealed(opened, state)) return true;
  // The answer's condition may have stopped holding since.
  const moment = playToVerdict(world, scenario);
  // The replay performs the action that the question waits for, which the user may not have done.
  const awaitsAction = moment.scenario.script.length > scenario.script.length;
  return moment.isRevealed && !awaitsAction && viewMicros >= moment.atMicros;
}

const beforeRuns = new WeakMap<Scenario, ResultRun>();

/** The facts of a preset at its verdict. */
function readBefore(world: World, preset: Scenario, facts: WorldFacts): ResultRun {
  const cached = beforeRuns.get(preset);
  if (cached !== undefined) return cached;
  const { scenario, atMicros } = playToVerdict(world, preset);
  // A clock that stands still gives the seek all the time that it needs.
  const session = createSession({ world, scenario, viewMicros: atMicros, now: () => 0 });
  const run = { ...createFactReader(session, facts)(Infinity)!, label: 'Before' };
  beforeRuns.set(preset, run);
  return run;
}
