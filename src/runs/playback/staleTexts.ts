import { isSameList } from '#common/utils/values.ts';
import { EXPLANATION_KEYS } from '#engine/simulation/scenarios/authorsText.ts';
import { hasOtherOutcome } from '#engine/simulation/scenarios/baseline.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { hasPresetStops, isSameRun } from './stops.ts';

/* An author's remark, right answer, headline or explanation is a claim about one run, and is stale while the run differs from that one. */

type Claim = { readonly stale?: true };
type Origins = { readonly opened: Scenario; readonly preset: Scenario | undefined; readonly world: World };

/** The scenario that each claim was written for. Without an entry, that's the one that was opened. */
const writtenFor = new WeakMap<Claim, Scenario>();

const listClaims = ({ stops = [], answers = [], story }: Partial<Scenario>): readonly Claim[] =>
  [...stops, ...answers, story, story?.why, story?.help].flatMap((claim) => (claim && !claim.stale ? claim : []));

/** Records that the new claims in `text` are about `scenario`, and that the existing ones are about their original. */
export function recordOrigins(scenario: Scenario, text: Partial<Scenario>, { opened, preset }: Origins): void {
  const record = (claims: readonly Claim[], run: Scenario) => {
    for (const claim of claims) if (!writtenFor.has(claim)) writtenFor.set(claim, run);
  };
  if (hasPresetStops(scenario, preset)) record(scenario.stops ?? [], preset!);
  record(listClaims(scenario), opened);
  record(listClaims(text), scenario);
}

/** Updates the `stale` flags to match the scenario. A preset's own stops and answers are compared with the preset instead. */
export function withStaleTextsMarked(scenario: Scenario, { opened, preset, world }: Origins): Scenario {
  function mark<T extends Claim>(claim: T, holdsSince: (run: Scenario) => boolean): T {
    // The claim was loaded as stale, so its original scenario is unknown.
    if (claim.stale && !writtenFor.has(claim)) return claim;
    const run = writtenFor.get(claim) ?? opened;
    if (holdsSince(run) !== (claim.stale === true)) return claim;
    const { stale, ...rest } = claim;
    const other = (stale ? rest : { ...rest, stale: true }) as T;
    writtenFor.set(other, run);
    return other;
  }
  const { stops = [], answers = [], story } = scenario;
  const arePresetAnswers = preset ? sortedJson(answers) === sortedJson(preset.answers ?? []) : Boolean(scenario.preset);
  const areOwnAnswers = story !== undefined || !arePresetAnswers;
  const markedStops = hasPresetStops(scenario, preset)
    ? stops
    : // A stop with a condition shows only where that holds, in any run.
      stops.map((stop) => mark(stop, (run) => !('atMs' in stop.when) || isSameRun(run, scenario)));
  const markedAnswers = answers.map((answer) =>
    areOwnAnswers && answer.right ? mark(answer, (run) => !hasOtherOutcome(run, scenario, world)) : answer,
  );
  const isThisRun = (run: Scenario) => isSameRun(run, scenario);
  let markedStory = story && mark(story, isThisRun);
  for (const key of EXPLANATION_KEYS) {
    const marked = story?.[key] && mark(story[key], isThisRun);
    if (marked === story?.[key]) continue;
    const run = writtenFor.get(markedStory!);
    markedStory = { ...markedStory!, [key]: marked };
    if (run) writtenFor.set(markedStory, run);
  }
  const changes = {
    ...(!isSameList(markedStops, stops) && { stops: markedStops }),
    ...(!isSameList(markedAnswers, answers) && { answers: markedAnswers }),
    ...(markedStory !== story && { story: markedStory }),
  };
  return Object.keys(changes).length === 0 ? scenario : { ...scenario, ...changes };
}

/** For a run that is about to be opened. If it was built from `current`, the claims that it took along are about that run. */
export function withInheritedTextsMarked(next: Scenario, current: Scenario, origins: Origins): Scenario {
  const claims = listClaims(current);
  if (next.preset !== current.preset || !listClaims(next).some((claim) => claims.includes(claim))) return next;
  recordOrigins(current, {}, origins);
  return withStaleTextsMarked(next, { opened: next, preset: origins.preset, world: origins.world });
}
