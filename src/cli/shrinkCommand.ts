import { exportScenario } from '#engine/simulation/scenarios/scenario.ts';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import { describeShrinkResult } from '#runs/analysis/descriptions.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { shrink } from '#runs/analysis/shrink.ts';
import { type CliCommand, loadScenarioToShare, parseInvariantOption } from './context.ts';
import { parseIntegerOption } from './options.ts';
import { write } from './output.ts';
import { describeUntriedSide, selectSides, withSideLabel } from './sides.ts';

const MAX_RUNS = 100_000;

/** Shrinks a run that violates an invariant. Writes the shrunk scenario to stdout and the explanation to stderr. */
export const shrinkCommand: CliCommand = async (context) => {
  const loaded = await loadScenarioToShare(context);
  if (!loaded.ok) return loaded;
  const { world } = loaded.value;
  const sides = selectSides(context, loaded.value.scenario);
  if (!sides.ok) return sides;
  const invariantOption = parseInvariantOption(context, world);
  if (!invariantOption.ok) return invariantOption;
  const requestedId = invariantOption.value;
  const runs = parseIntegerOption('--runs', context.args.values.get('--runs') ?? '300', 1, MAX_RUNS);
  if (!runs.ok) return runs;
  const noViolation =
    requestedId === undefined ? 'This run violates no guarantee.' : `This run does not violate ${requestedId}.`;
  for (const side of sides.value) {
    const { scenario } = side;
    const invariantId = requestedId ?? runScenario(scenario, world).promises.find(({ kept }) => kept === false)?.id;
    const shrunk = invariantId && shrink(scenario, world, invariantId, { maxRuns: runs.value });
    const summary = shrunk ? describeShrinkResult(shrunk, world).join(' ') : noViolation;
    context.stderr.write(withSideLabel(side, `${summary}\n`));
    if (!shrunk) continue;
    context.stderr.write(describeUntriedSide(sides.value, side));
    await write(context.stdout, exportScenario(shrunk.scenario, world));
    return accept(0);
  }
  return accept(1);
};
