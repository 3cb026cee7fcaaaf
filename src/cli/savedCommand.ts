import { createCostDescriber } from '../analysis/hindsight/costs.ts';
import {
  describeFix,
  describeFixPeriod,
  describeLateChange,
  describePartialFix,
} from '../analysis/hindsight/descriptions.ts';
import { findFixes } from '../analysis/hindsight/findFixes.ts';
import { createPartialFixFinder } from '../analysis/hindsight/lateChanges.ts';
import { runScenario } from '../analysis/run.ts';
import { formatDuration } from '../format/format.ts';
import { getSideScenario } from '../simulation/scenarios/compare.ts';
import { accept, refuse } from '../simulation/scenarios/validation.ts';
import { type Command, givenPromise, givenScenario, RULE_CANNOT_ANSWER, SCENARIO_OPTIONS } from './context.ts';
import { write } from './output.ts';

/** What would have saved the run? A line for each change, as soon as it is known. */
export const savedCommand: Command = {
  name: 'saved',
  usage: 'saved SCENARIO [--promise ID] [--seed N] [--set name=value …]',
  sentence:
    'each single change that would have kept a broken promise, until when it helps, and its price; 1 where no promise breaks',
  options: [...SCENARIO_OPTIONS, '--promise'],
  async run(context) {
    const given = await givenScenario(context);
    if (!given.ok) return given;
    const { world } = given.value;
    const promised = givenPromise(context, world);
    if (!promised.ok) return promised;
    const scenario = getSideScenario(given.value.scenario, 'first');
    if (scenario.rule !== undefined) return refuse('SCENARIO', RULE_CANNOT_ANSWER);
    const wanted = promised.value;
    const broken = runScenario(scenario, world).promises.filter(
      ({ id, kept }) => kept === false && (wanted === undefined || id === wanted),
    );
    if (broken.length === 0) {
      const what = wanted === undefined ? 'breaks no promise' : `does not break ${wanted}`;
      context.stderr.write(`This run ${what}.\n`);
      return accept(1);
    }
    for (const { id, brokenAtMs } of broken) {
      const { title } = world.watchers.find((watcher) => watcher.id === id)!;
      await write(context.stdout, `${title}: broken at ${formatDuration(brokenAtMs! * 1_000)}\n`);
      const pricesOf = createCostDescriber(scenario, world);
      const lateOf = createPartialFixFinder(scenario, world, id);
      let isAny = false;
      for (const row of findFixes(scenario, world, id)) {
        isAny = true;
        const parts = [describeFix(row, world), describeFixPeriod(row, scenario.speed), ...pricesOf(row)];
        await write(context.stdout, `  ${parts.join(' · ')}\n`);
        const late = lateOf(row);
        if (late === undefined) continue;
        const saves = late.changes.map((one) => describeLateChange(late, one));
        await write(context.stdout, `    ${[describePartialFix(late), ...saves].join(' · ')}\n`);
      }
      if (!isAny) await write(context.stdout, '  None of the changes that we tried would have saved it.\n');
    }
    return accept(0);
  },
};
