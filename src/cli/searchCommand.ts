import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { FAULT_KINDS, type FaultKind, type FaultMix } from '#engine/simulation/scenarios/faultMix.ts';
import { writeLink } from '#engine/simulation/scenarios/link.ts';
import { RECORDING_EXHAUSTED_MESSAGE } from '#engine/simulation/scenarios/recordedRule.ts';
import { exportScenario } from '#engine/simulation/scenarios/scenario.ts';
import { MAX_SEED } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { Checked, Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { describeFruitlessSearch, describeShrinkResult } from '#runs/analysis/descriptions.ts';
import { getApplicableFaultKinds, getDefaultFaultMix } from '#runs/analysis/randomFaults.ts';
import { fuzzWithSeed } from '#runs/analysis/search.ts';
import { colorVerdict } from './color.ts';
import { restoreCommas } from './commaList.ts';
import { type CliCommand, type CommandContext, loadScenarioToShare, parseInvariantOption } from './context.ts';
import { parseDurationOption, parseRangeOption } from './options.ts';
import { write } from './output.ts';
import { describeUntriedSide, selectSides, withSideLabel } from './sides.ts';

/**
 * Fuzzes seeds with random faults until an invariant breaks. Writes the shrunk scenario to stdout, and the explanation
 * and link to stderr.
 */
export const searchCommand: CliCommand = async (context) => {
  const loaded = await loadScenarioToShare(context);
  if (!loaded.ok) return loaded;
  const { world } = loaded.value;
  const sides = selectSides(context, loaded.value.scenario);
  if (!sides.ok) return sides;
  if (loaded.value.scenario.rule !== undefined) return refuse('SCENARIO', RECORDING_EXHAUSTED_MESSAGE);
  const invariantOption = parseInvariantOption(context, world);
  if (!invariantOption.ok) return invariantOption;
  const seeds = parseRangeOption('--seeds', context.args.values.get('--seeds') ?? '1..1000', MAX_SEED);
  if (!seeds.ok) return seeds;
  const requested = parseFaultMix(
    context,
    sides.value.map(({ scenario }) => scenario),
    world,
  );
  if (!requested.ok) return requested;
  const promises = invariantOption.value === undefined ? world.checkers.map(({ id }) => id) : [invariantOption.value];
  const { first, last } = seeds.value;
  const total = last - first + 1;
  for (const side of sides.value) {
    const { scenario } = side;
    const kinds = getApplicableFaultKinds(scenario, world).filter((kind) => requested.value.kinds.includes(kind));
    const mix = { ...requested.value, kinds };
    for (let seed = first; seed <= last; seed++) {
      context.progress.showCount(seed - first, total);
      const found = fuzzWithSeed(scenario, world, { promises, mix }, seed);
      if (found === undefined) continue;
      const { title } = describeCheckers(world, scenario.parameters).find(({ id }) => id === found.violation.promise)!;
      context.stderr.write(
        withSideLabel(
          side,
          `Seed ${seed} ${colorVerdict(context.stderr, false, 'violates')} “${title}”. ${found.violation.because}\n`,
        ),
      );
      context.stderr.write(`${describeShrinkResult(found, world).join(' ')}\n`);
      context.stderr.write(describeUntriedSide(sides.value, side));
      context.stderr.write(`${writeLink(found.scenario, {}, context.catalogue)}\n`);
      await write(context.stdout, exportScenario(found.scenario, world));
      return accept(1);
    }
    context.stderr.write(withSideLabel(side, `${describeFruitlessSearch(total, mix)}\n`));
  }
  return accept(0);
};

/** Accepts a kind of fault if it can happen on any side. */
function parseFaultMix(
  { args: { values } }: CommandContext,
  sides: readonly Scenario[],
  world: World,
): Checked<FaultMix> {
  const defaults = getDefaultFaultMix(sides[0]!, world);
  const everyMs = parseDurationOption('--every-ms', values.get('--every-ms') ?? `${defaults.everyMs}`, 1, DAY_MS);
  if (!everyMs.ok) return everyMs;
  const longestMs = parseDurationOption(
    '--longest-ms',
    values.get('--longest-ms') ?? `${defaults.longestMs}`,
    1,
    DAY_MS,
  );
  if (!longestMs.ok) return longestMs;
  const possible = [...new Set(sides.flatMap((side) => getApplicableFaultKinds(side, world)))];
  const isPossible = (kind: string) => possible.includes(kind as FaultKind);
  const list = values.get('--faults');
  const requested = list === undefined ? possible : restoreCommas(list, isPossible).split(',');
  const unknown = requested.find((kind) => !isPossible(kind));
  if (unknown !== undefined)
    return refuse(
      '--faults',
      `--faults names ${describeValue(unknown)}: expected one or more of ${formatAlternatives(possible)}`,
    );
  const kinds = FAULT_KINDS.filter((kind) => requested.includes(kind));
  return accept({ kinds, everyMs: everyMs.value, longestMs: longestMs.value });
}
