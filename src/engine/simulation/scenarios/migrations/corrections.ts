import type { Parameters, Scenario } from '../types.ts';

/**
 * Describes the runs whose results changed in engine version `since`: a whole world, or only some presets or settings.
 */
export type Correction = {
  readonly since: number;
  readonly world: string;
  /** Preset ids. Modified copies of these presets are affected too. */
  readonly presets?: readonly string[];
  /** Affected if any of these parameters has one of the listed values, at any time and on either side. */
  readonly settings?: { readonly [parameter: string]: readonly Parameters[string][] };
  /** Affected if any of these parameters differs from the given value, at any time and on either side. */
  readonly others?: Parameters;
  /** Affected if a script on either side has one of these commands. */
  readonly commands?: readonly string[];
  /** Narrows `commands` to those whose target is a process of this kind. */
  readonly targetKind?: string;
  /** Affected if a script on either side sets this parameter. */
  readonly scriptSets?: string;
  /** Affected if a learner's rule of this name decides in the run. */
  readonly rule?: string;
};

const CORRECTIONS: readonly Correction[] = [
  { since: 2, world: 'replicated-queue' },
  { since: 2, world: 'leader-election', presets: ['defaults-consul'] },
  // Retention also applies to dead letters.
  { since: 2, world: 'work-queue', others: { retentionMs: 0 } },
  // A failed batch returns when its visibility timeout ends. The preset got new timing for that.
  { since: 3, world: 'work-queue', settings: { batchFailure: ['wholeBatch'] } },
  { since: 3, world: 'work-queue', presets: ['whole-batch'] },
  // The cooperative assignor follows the Java client. With any settings, a group that empties begins a generation.
  { since: 3, world: 'streams' },
  // The web app confirms an upload after its commit, and a worker with an inbox is faster.
  { since: 4, world: 'shared-state', settings: { task: ['upload'] } },
  // Each `like` counts, and so do quick steps into the next like of an app that has several.
  { since: 4, world: 'shared-state', settings: { task: ['count'] }, commands: ['like'] },
  { since: 4, world: 'shared-state', settings: { task: ['count'] }, commands: ['step'], others: { itemCount: 2 } },
  { since: 4, world: 'shared-state', settings: { apps: [1] }, commands: ['step'] },
  // The later jobs arrive at a rate that the workers can sustain.
  { since: 4, world: 'work-queue', presets: ['delete-after'] },
  // The broker recognises a repeated `forward` that a later one has overtaken.
  { since: 4, world: 'streams', settings: { onFailure: ['deadLetter', 'retryTopic'] } },
  // Their scripts address all consumers, or all other coordinators, however many there are.
  { since: 4, world: 'streams', presets: ['rebalance-loop', 'smaller-batches', 'overtaken', 'replay'] },
  {
    since: 4,
    world: 'leader-election',
    presets: ['two-leaders', 'cut-off-with-lease', 'naive-heartbeat', 'bully', 'github-2018'],
  },
  // Job ids are not reused after a restart or a wiped disk.
  { since: 4, world: 'distribution', commands: ['restart'], targetKind: 'clients' },
  { since: 4, world: 'replicated-queue', commands: ['wipeDisk'], targetKind: 'client' },
  ...['work-queue', 'leader-election', 'streams', 'shared-state'].map((world) => ({
    since: 4,
    world,
    commands: ['wipeDisk'],
    targetKind: 'producer',
  })),
  // A leader that is past its deadline steps down as soon as it is told to.
  { since: 5, world: 'leader-election', scriptSets: 'leaderStopsAtDeadline' },
  // φ-accrual starts from the configured interval, and samples only the time between two heartbeats.
  { since: 5, world: 'leader-election', settings: { detector: ['phiAccrual'] } },
  // A worker that is added at time 0 gets jobs.
  { since: 5, world: 'distribution', scriptSets: 'workers', others: { scaleEveryMs: 0 } },
  // The ids of jobs, requests and group members are not reused after a wiped disk or a change of the pool.
  ...[
    { world: 'replicated-queue', kind: 'client' },
    { world: 'replicated-queue', kind: 'worker' },
    { world: 'streams', kind: 'consumer' },
  ].flatMap(({ world, kind }) => [
    { since: 5, world, commands: ['wipeDisk'], targetKind: kind },
    { since: 5, world, scriptSets: `${kind}s` },
  ]),
  // A lost job frees its slot. A job that is only held up can get lost too, if its worker is scaled in meanwhile.
  ...[
    { others: { openJobsLimit: 0, nodeCpus: 0 } },
    { settings: { dispatchPolicy: ['sharedQueue'] } },
    { rule: 'admit' },
  ].map((limit) => ({
    since: 6,
    world: 'distribution',
    commands: ['crash', 'cut', 'partition', 'drop', 'delay', 'slowLink', 'pause'],
    ...limit,
  })),
  // A like that is retried after a serialization failure takes up a changed program.
  {
    since: 7,
    world: 'shared-state',
    settings: { task: ['count'] },
    others: { isolation: 'readCommitted' },
    scriptSets: 'counting',
  },
];

/** Whether a scenario's run may have been different in an earlier engine version. */
export function isCorrected(scenario: Scenario, engine: number, corrections = CORRECTIONS): boolean {
  return corrections.some(
    ({ since, world, presets, settings, others, commands, targetKind, scriptSets, rule }) =>
      engine < since &&
      world === scenario.world &&
      (presets === undefined || presets.includes(scenario.preset ?? '')) &&
      (rule === undefined || rule === scenario.rule?.name) &&
      (commands === undefined || hasCommand(scenario, commands, targetKind)) &&
      (scriptSets === undefined ||
        getSides(scenario).some(({ script }) => script?.some(({ parameter }) => parameter === scriptSets))) &&
      (settings === undefined ||
        Object.keys(settings).some((name) => isEverSet(scenario, name, (value) => settings[name]!.includes(value)))) &&
      (others === undefined ||
        Object.keys(others).some((name) => isEverSet(scenario, name, (value) => value !== others[name]))),
  );
}

const getSides = ({ parameters, script, compare }: Scenario) => [
  { parameters, script },
  ...(compare ? [compare.first, compare.second] : []),
];

/** A target may be an address or a role: `producer`, `producer-2`, `any-producer`. */
const hasCommand = (scenario: Scenario, commands: readonly string[], targetKind: string | undefined): boolean =>
  getSides(scenario).some(({ script }) =>
    script?.some(
      (entry) =>
        commands.includes(entry.do) &&
        (targetKind === undefined || String(entry.target).split('-').includes(targetKind)),
    ),
  );

function isEverSet(scenario: Scenario, name: string, matches: (value: Parameters[string]) => boolean): boolean {
  return getSides(scenario).some(
    (side) =>
      (side.parameters?.[name] !== undefined && matches(side.parameters[name])) ||
      side.script?.some((entry) => entry.do === 'set' && entry.parameter === name && matches(entry.value!)),
  );
}
