import process from 'node:process';
import { median, range } from 'd3-array';
import { getHistoryVerdict, keyValueModel, type Model } from '#engine/simulation/invariants/linearizability/index.ts';
import {
  buildHistory,
  createRandomInt,
  generateHistory,
  type Program,
  type Workload,
} from '../tests/engine/simulation/invariants/linearizability/histories.ts';
import { listAppendModel } from '../tests/engine/simulation/invariants/linearizability/models/listAppend.ts';
import { mutexModel } from '../tests/engine/simulation/invariants/linearizability/models/mutex.ts';
import {
  listInputs,
  lists,
  lockInputs,
  locks,
  registerInputs,
  registers,
} from '../tests/engine/simulation/invariants/linearizability/programs.ts';

const SEEDS = range(1, 6);
const CLIENTS = 10;
const VALUES = 5;

function printRow<State, ProgramState, Input, Output>(
  label: string,
  model: Model<State, Input, Output>,
  program: Program<ProgramState, Input, Output>,
  input: Workload<Input>['input'],
  operations = 1_000,
): void {
  const runs = SEEDS.map((seed) => {
    const events = generateHistory(
      program,
      model.partition,
      { operations, clients: CLIENTS, input },
      createRandomInt(seed),
    );
    const before = process.cpuUsage();
    const { kind } = getHistoryVerdict(buildHistory(model, events));
    const { user, system } = process.cpuUsage(before);
    return { kind, ms: (user + system) / 1_000 };
  });
  const verdicts = [...new Set(runs.map(({ kind }) => kind))].join(', ');
  const ms = median(runs, (run) => run.ms)!.toFixed(0);
  console.log(`  ${label.padEnd(20)}${String(operations).padStart(7)} operations${ms.padStart(7)} ms   ${verdicts}`);
}

export function benchLinearizability(): void {
  console.log(`linearizability checker · ${CLIENTS} clients, median CPU time of ${SEEDS.length} seeds`);
  for (const operations of [1_000, 10_000]) {
    printRow('registers, 5 keys', keyValueModel, registers, registerInputs(5, VALUES), operations);
    printRow('registers, 1 key', keyValueModel, registers, registerInputs(1, VALUES), operations);
  }
  printRow('lists, 5 keys', listAppendModel, lists, listInputs(5));
  printRow('a lock', mutexModel, locks, lockInputs);
}
