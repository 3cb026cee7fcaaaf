import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import type { Fold, ScriptEntry, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { fixSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { parameterSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import type { PlaygroundRun } from '#runs/forks/playgroundRun.ts';
import { OUTCOMES, SPLIT, STALLED, type Values } from './sampleOutcomes.ts';

/* A playground whose outcomes follow a formula, so that a table can state a whole run in one row. */

export const SECOND = 1_000_000;

/** The settings at the opening. A switch is 0 or 1. */
export const USUAL = { retries: 0, keys: 0, limit: 0, workers: 2, load: 2, loss: 0, lease: 3, bug: 0 };

/** `t` is the second, and `down` the number of crashed workers. */
type Inputs = typeof USUAL & { t: number; seed: number; down: number };

/** Each total's rise in the second that ends at `t`, and each level then. By default, two jobs get done. */
export type Formula = (inputs: Inputs) => Values;

const LEVELS = ['backlog', 'wait', 'split', 'stalled'];

/** Reads "crash:worker-1@5 retries=1@10", whose times are seconds. */
const parseScript = (text: string): ScenarioEntry[] =>
  [...text.matchAll(/(\w+)(?::(\S+)|=(\S+))?@(\S+)/g)].map(([, name, target, value, second]) => ({
    atMs: Math.round(Number(second) * 1_000),
    ...(value ? { do: 'set', parameter: name!, value: JSON.parse(value) } : { do: name!, ...(target && { target }) }),
  }));

const toggle = (id: string, improves: string[], worsens: string[] = []) =>
  fixSwitch({
    id,
    label: id,
    against: improves[0]!,
    purpose: `It is for ${improves[0]}.`,
    improves,
    worsens,
    fixIds: [],
    values: { [id]: [0, 1] },
  });

const slider = (id: string, traits = {}) =>
  parameterSlider({ id, label: id, parameter: id, format: String, ...traits }, { min: 0, max: 5, step: 1 });

const PLAYGROUND = {
  summary: 'Workers do jobs.',
  matchesSummary: () => true,
  outcomes: OUTCOMES,
  alarms: [SPLIT, STALLED],
  caseFinders: {},
  harmRules: { faultCommands: {} },
  fixes: [
    toggle('retries', ['lost', 'parked']),
    toggle('keys', ['twice', 'late']),
    {
      id: 'limit',
      label: 'limit',
      against: 'twice',
      options: [
        { id: 'off', label: 'No limit', values: { limit: 0 } },
        { id: 'soft', label: 'soft', values: { limit: 1 }, improves: ['late'], worsens: ['backlog'] },
        { id: 'hard', label: 'hard', values: { limit: 2 }, improves: ['late'], worsens: ['refused'], strength: 2 },
      ],
    },
  ],
  sliders: [
    slider('workers', { isCapacity: true }),
    slider('load'),
    slider('loss', { isChance: true }),
    slider('lease', { isWorseIfLower: true }),
  ],
  buttons: [
    { label: 'patch', repairParameter: 'patched' },
    {
      label: 'bug',
      isOn: ({ parameters }: WorldView) => parameters.bug === 1,
      command: () => ({ do: 'set', parameter: 'bug', value: 0 }),
      getCurrentLabel: () => 'debug',
    },
  ],
};

export const FAKE_WORLD = {
  processes: [{ kind: 'worker', label: 'worker', countParameter: 'workers' }],
  commands: [
    { do: 'outage', end: { recovery: { do: 'recover' } } },
    { do: 'redrive', isRemedy: true },
  ],
  parameters: [],
  metrics: [{ id: 'values', getValues: (all: Values) => Object.entries(all).map(([id, value]) => ({ id, value })) }],
  kernel: { resolveRole: () => undefined },
} as unknown as World;

class FakeSimulation {
  nowMicros = 0;
  readonly eventCount = 0;
  /** They get each command as an entry. */
  folds: readonly Fold<unknown>[] = [];
  seed = 1;
  private parameters = USUAL;
  private readonly crashed = new Set<unknown>();
  private readonly values: Record<string, number> = {};

  constructor(
    private readonly formula: Formula,
    public script: ScriptEntry[],
  ) {}

  get view() {
    const { nowMicros, parameters } = this;
    const workers = Array.from({ length: parameters.workers }, (_, index) => `worker-${index + 1}`);
    const healthy = { kind: 'worker', slowFactor: 1, clock: { ratePpm: TRUE_RATE_PPM } };
    const process = (address: string) =>
      workers.includes(address) && { ...healthy, address, status: this.crashed.has(address) ? 'crashed' : 'up' };
    return { nowMicros, parameters, process, addresses: () => workers, rules: () => [] };
  }

  foldState = (id: string) => (id === 'values' ? this.values : this.folds.find((fold) => fold.id === id)!.start);
  schedule = (entry: ScriptEntry) => this.script.push(entry);
  stepUntil = () => false;

  runUntil(micros: number): this {
    for (let t = Math.floor(this.nowMicros / SECOND) + 1; t * SECOND <= micros; t++) {
      this.performUntil(t * SECOND - 1);
      const values = { done: 2, ...this.formula({ t, seed: this.seed, down: this.crashed.size, ...this.parameters }) };
      for (const id of LEVELS) this.values[id] = 0;
      for (const [id, value = 0] of Object.entries(values)) this.values[id] = (this.values[id] ?? 0) + value;
    }
    this.performUntil(micros);
    this.nowMicros = micros;
    return this;
  }

  private performUntil(micros: number): void {
    while (this.script[0] && this.script[0].atMicros <= micros) {
      const { command, atMicros } = this.script.shift()!;
      if (command.do === 'set') this.parameters = { ...this.parameters, [String(command.parameter)]: command.value };
      if (command.do === 'crash') this.crashed.add(command.target);
      if (command.do === 'restart') this.crashed.delete(command.target);
      for (const fold of this.folds.filter(({ entryKinds }) => entryKinds?.includes(command.do)))
        fold.step(fold.start, { kind: command.do, atMicros } as TraceEntry, this.view as unknown as WorldView);
    }
  }
}

type Overrides = {
  readonly playground?: object;
  readonly scenario?: object;
  /** The seconds of the latest *Try it*, and of the last action that it kept. */
  readonly tried?: readonly [at: number, keptUntil: number] | undefined;
};

export function createFakeRun(actions: string, formula: Formula = () => ({}), overrides: Overrides = {}) {
  const { playground, scenario, tried } = overrides;
  const script = parseScript(actions);
  const entries = script.map(({ atMs, ...command }) => ({ atMicros: atMs * 1_000, command }));
  const start = () => new FakeSimulation(formula, [...entries]);
  let cursor = start();
  function peek(micros: number): FakeSimulation {
    if (micros < cursor.nowMicros) cursor = start();
    return cursor.runUntil(micros);
  }
  const fork = (micros: number, options: { script: ScriptEntry[] }) =>
    Object.assign(start().runUntil(micros), options, { script: [...options.script] });
  return {
    world: FAKE_WORLD,
    playground: { ...PLAYGROUND, ...playground },
    scenario: { preset: 'sandbox-fake', seed: 1, speed: 1, parameters: USUAL, script, ...scenario },
    own: script.map(() => true),
    off: [],
    tried: tried && { atMs: tried[0] * 1_000, keptUntilMs: tried[1] * 1_000 },
    history: { peek, fork, frontier: start(), truncations: [] },
  } as unknown as PlaygroundRun;
}
