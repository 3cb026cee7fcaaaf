import { describeShrinkResult } from '../analysis/descriptions.ts';
import { runScenario } from '../analysis/run.ts';
import { shrink } from '../analysis/shrink.ts';
import { getSideScenario } from '../simulation/scenarios/compare.ts';
import { exportScenario } from '../simulation/scenarios/scenario.ts';
import { accept } from '../simulation/scenarios/validation.ts';
import { type Command, givenPromise, givenScenario, SCENARIO_OPTIONS } from './context.ts';
import { readWhole } from './options.ts';
import { write } from './output.ts';

const RUNS_MOST = 100_000;

/** What did it take to break a promise? The short run goes to standard output as a scenario, the sentence to standard error. */
export const shrinkCommand: Command = {
  name: 'shrink',
  usage: 'shrink SCENARIO [--promise ID] [--runs N] [--seed N] [--set name=value …]',
  sentence: 'leaves out whatever a promise breaks without, and prints the short run as JSON; 1 where no promise breaks',
  options: [...SCENARIO_OPTIONS, '--promise', '--runs'],
  async run(context) {
    const given = await givenScenario(context);
    if (!given.ok) return given;
    const { world } = given.value;
    const scenario = getSideScenario(given.value.scenario, 'first');
    const promised = givenPromise(context, world);
    if (!promised.ok) return promised;
    const wanted = promised.value;
    const runs = readWhole('--runs', context.words.values.get('--runs') ?? '300', 1, RUNS_MOST);
    if (!runs.ok) return runs;
    const promise = wanted ?? runScenario(scenario, world).promises.find(({ kept }) => kept === false)?.id;
    const shrunk = promise && shrink(scenario, world, promise, { maxRuns: runs.value });
    if (!shrunk) {
      context.stderr.write(
        wanted === undefined ? 'This run breaks no promise.\n' : `This run does not break ${wanted}.\n`,
      );
      return accept(1);
    }
    context.stderr.write(`${describeShrinkResult(shrunk, world).join(' ')}\n`);
    await write(context.stdout, exportScenario(shrunk.scenario, world));
    return accept(0);
  },
};
