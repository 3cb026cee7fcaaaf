import { expect } from 'vitest';
import type { Simulation, SimulationSnapshot } from '#engine/simulation/kernel/simulation.ts';
import type { Address, Fold, Micros, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { type GeneratedScenario, runGenerated, startGenerated } from './generatedScenario.ts';

/**
 * A property that holds for any scenario of any world. `choices` are numbers in [0, 1) for its own random decisions.
 */
export type Law = (scenario: GeneratedScenario, choices: readonly number[]) => void;

// Determinism: the same scenario gives the same trace

/** Two runs are identical. */
const sameTwice: Law = (scenario) => {
  const [first, second] = [runGenerated(scenario), runGenerated(scenario)];
  for (const [i, entry] of first.entries.entries()) expectSame(second.entries[i], entry);
  expect(second.entries).toHaveLength(first.entries.length);
  expect(second.hash).toBe(first.hash);
};

/** A script recorded from live actions reproduces their run, even where they coincide with other events. */
export const sameAsLive: Law = (scenario) => {
  expect(runGenerated(scenario).hash).toBe(scenario.liveHash);
};

/** Running in slices of any size, including empty and tiny ones, changes nothing. */
const sameInSlices: Law = (scenario, choices) => {
  const simulation = startGenerated(scenario, { hash: true });
  let at = 0;
  for (const choice of choices) {
    at += Math.floor(choice < 0.2 ? choice * 10 : (choice * scenario.untilMicros) / 4);
    simulation.runUntil(Math.min(at, scenario.untilMicros));
  }
  simulation.runUntil(scenario.untilMicros);
  expect(simulation.hash()).toBe(runGenerated(scenario).hash);
};

/** Running event by event changes nothing. */
const sameInSteps: Law = (scenario) => {
  const simulation = startGenerated(scenario, { hash: true });
  eachStep(simulation, scenario.untilMicros, () => {});
  expect(simulation.hash()).toBe(runGenerated(scenario).hash);
};

/** Restoring snapshots changes nothing: repeatedly, in any order, into the same simulation or another one. */
export const sameFromSnapshots: Law = (scenario, choices) => {
  const reference = runGenerated(scenario);
  const simulation = startGenerated(scenario, { hash: true });
  const snapshots: SimulationSnapshot[] = [simulation.snapshot()];
  for (const choice of choices.toSorted((a, b) => a - b)) {
    simulation.runUntil(Math.floor(choice * scenario.untilMicros));
    // Execute one more event, unless it is scheduled after the end.
    if (choice < 0.5 && (simulation.nextAtMicros() ?? Number.POSITIVE_INFINITY) <= scenario.untilMicros)
      simulation.step();
    snapshots.push(simulation.snapshot());
  }
  const other = startGenerated(scenario, { hash: true });
  const visits = choices.flatMap((choice) => [choice, 1 - choice]);
  for (const [turn, choice] of visits.entries()) {
    const target = turn % 3 === 0 ? other : simulation;
    target.restore(snapshots[Math.floor(choice * snapshots.length) % snapshots.length]!);
    // Stop some runs early, so that restoring over an unfinished run is covered too.
    if (turn % 4 === 1) {
      target.runUntil(Math.floor(choice * scenario.untilMicros));
      continue;
    }
    target.runUntil(scenario.untilMicros);
    expect(target.hash()).toBe(reference.hash);
    expectSame(serializeView(target.view), serializeView(reference.simulation.view));
  }
};

/** Scheduling any subset of the script as live actions, at any earlier time, changes nothing. */
const sameWhenScheduledEarly: Law = (scenario, choices) => {
  const choice = (i: number) => choices[i % choices.length] ?? 0;
  const given = scenario.script.filter((_, i) => choice(i) < 0.5);
  const actions = scenario.script.filter((_, i) => choice(i) >= 0.5);
  // Among entries with the same time, live actions run after scripted ones.
  const moved = [...given, ...actions].sort((a, b) => a.atMicros - b.atMicros);
  const simulation = startGenerated({ ...scenario, script: given }, { hash: true });
  for (const [i, action] of actions.entries()) {
    const before = Math.floor((1 - choice(i) / 2) * action.atMicros) - 1;
    if (before > simulation.nowMicros) simulation.runUntil(before);
    simulation.schedule(action);
  }
  simulation.runUntil(scenario.untilMicros);
  expect(simulation.hash()).toBe(runGenerated({ ...scenario, script: moved }).hash);
};

/** Tracing, folds and hashing affect neither the ids, the hash nor the final state. */
const sameWithObservers: Law = (scenario) => {
  const everything: Fold<number> = { id: 'all', entryKinds: 'everything', start: 0, step: (n) => n + 1 };
  const curious: Fold<number> = {
    id: 'curious',
    entryKinds: ['messageDelivered', 'crashed', 'timerFired', 'commandGiven'],
    start: 0,
    step: (n, entry, view) =>
      n +
      view.inFlight().length +
      view.addresses().length +
      JSON.stringify(view.process(entry.address)?.inspect() ?? 0).length,
  };
  const silent = startGenerated(scenario);
  const hashed = startGenerated(scenario, { hash: true });
  const entries: TraceEntry[] = [];
  const watched = startGenerated(scenario, {
    hash: true,
    folds: [everything, curious as Fold] as Fold[],
    onEntry: (entry) => entries.push(entry),
  });
  const folded = startGenerated(scenario, { folds: [curious as Fold] });
  for (const simulation of [silent, hashed, watched, folded]) simulation.runUntil(scenario.untilMicros);
  expect(watched.hash()).toBe(hashed.hash());
  for (const simulation of [hashed, watched, folded]) {
    expect(simulation.entryCount).toBe(silent.entryCount);
    expect(simulation.eventCount).toBe(silent.eventCount);
    expectSame(serializeView(simulation.view), serializeView(silent.view));
  }
  expect(watched.foldState('all')).toBe(entries.length);
  expect(folded.foldState('curious')).toBe(watched.foldState('curious'));
};

// Invariants that hold after every event

/** Ids are consecutive from 1, and time never decreases. */
const idsAndTimesAreMonotonic: Law = (scenario) => {
  const { entries, simulation } = runGenerated(scenario);
  let before = 0;
  for (const [index, entry] of entries.entries()) {
    if (entry.id !== index + 1) expect(entry.id).toBe(index + 1);
    if (entry.atMicros < before) expect(entry.atMicros).toBeGreaterThanOrEqual(before);
    before = entry.atMicros;
  }
  expect(simulation.entryCount).toBe(entries.length);
  expect(before).toBeLessThanOrEqual(scenario.untilMicros);
};

/** Every cause is an earlier entry. The causes form a forest whose roots are commands and initial starts. */
const causesFormAForest: Law = (scenario) => {
  const { entries } = runGenerated(scenario);
  for (const entry of entries) {
    if (entry.causeId === 0) {
      expect(['commandGiven', 'started']).toContain(entry.kind);
      if (entry.kind === 'started') expect(entry.atMicros).toBe(0);
      continue;
    }
    if (entry.kind === 'commandGiven') expect(entry.causeId).toBe(0);
    const cause = entries[entry.causeId - 1];
    if (cause === undefined || cause.id >= entry.id || cause.atMicros > entry.atMicros)
      throw new Error(`entry ${entry.id} (${entry.kind}) has no earlier cause: ${entry.causeId}`);
  }
};

/** sent + duplicated = delivered + dropped + in flight, after every event. */
const messagesBalance: Law = (scenario) => {
  const counts = new Map<string, number>();
  const simulation = startGenerated(scenario, {
    onEntry: ({ kind }) => counts.set(kind, (counts.get(kind) ?? 0) + 1),
  });
  const count = (kind: string) => counts.get(kind) ?? 0;
  eachStep(simulation, scenario.untilMicros, () => {
    const made = count('messageSent') + count('messageDuplicated');
    const gone = count('messageDelivered') + count('messageDropped') + simulation.view.inFlight().length;
    if (made !== gone) expect(gone).toBe(made);
  });
};

/** No message is delivered across a partition or a cut link, and none is dropped because of an inactive one. */
const nothingCrossesACut: Law = (scenario) => {
  const rules = new Map<string, (from: Address, to: Address) => boolean>();
  const blocked = (from: Address, to: Address) => [...rules.values()].some((blocks) => blocks(from, to));
  const senderOf = new Map<number, Address>();
  let resuming: Address | undefined;
  let refused: number[] = [];
  const simulation = startGenerated(scenario, {
    onEntry({ id, kind, address, causeId, data }) {
      if (kind === 'partitioned') {
        const sides = data.sides as readonly (readonly Address[])[];
        const sideOf = (one: Address) => sides.findIndex((side) => side.includes(one));
        rules.set(data.id as string, (a, b) => sideOf(a) >= 0 && sideOf(b) >= 0 && sideOf(a) !== sideOf(b));
      } else if (kind === 'linkCut') {
        const { from, to, bothWays } = data;
        rules.set(
          data.id as string,
          (a, b) => (a === from && b === to) || (bothWays === true && a === to && b === from),
        );
      } else if (kind === 'linkSlowed' || kind === 'messageAwaited') {
        rules.set(data.id as string, () => false);
      } else if (kind === 'messageDelayed' || (kind === 'messageDropped' && data.reason === 'byHand')) {
        if (data.rule !== undefined) expect(rules.delete(data.rule as string)).toBe(true);
        // A drop rule takes precedence over a cut.
        if (kind === 'messageDropped') refused = refused.filter((sent) => sent !== data.messageId);
      } else if (kind === 'messageNotAwaited' || kind === 'healed' || kind === 'linkMended') {
        expect(rules.delete(data.id as string)).toBe(true);
      } else if (kind === 'messageSent') {
        senderOf.set(id, address);
        if (blocked(address, data.to as Address)) refused.push(id);
      } else if (kind === 'messageDropped') {
        const byRule = ['partitioned', 'cut', 'cutWhileInFlight'].includes(data.reason as string);
        if (byRule && rules.get(data.rule as string)?.(data.from as Address, address) !== true)
          throw new Error(`message ${data.messageId} was dropped for a rule that does not stand in its way`);
        if (data.reason !== 'cutWhileInFlight') refused = refused.filter((sent) => sent !== data.messageId || !byRule);
      } else if (kind === 'resumed') resuming = address;
      // Messages that arrived before the cut are buffered in the paused process, so delivering them on resume is fine.
      else if (kind === 'messageDelivered' && resuming !== address)
        if (blocked(senderOf.get(causeId)!, address)) throw new Error(`message ${causeId} crossed a cut`);
    },
  });
  const held = new Set<string>();
  eachStep(simulation, scenario.untilMicros, () => {
    resuming = undefined;
    if (refused.length > 0) throw new Error(`messages ${refused.join()} were sent across a cut`);
    for (const { id, copy, from, to, held: arrived } of simulation.view.inFlight()) {
      if (!arrived || held.has(`${id}:${copy}`)) continue;
      held.add(`${id}:${copy}`);
      if (blocked(from, to)) throw new Error(`message ${id} arrived across a cut`);
    }
  });
};

/**
 * A rule that drops or delays the next matching message applies to exactly that one. If several rules match, the oldest
 * applies.
 */
const messageRuleAppliesOnce: Law = (scenario) => {
  type PendingRule = { readonly id: string; readonly fits: (from: Address, to: Address, kind: string) => boolean };
  let waiting: readonly PendingRule[] = [];
  let due: { readonly rule: string; readonly messageId: number } | undefined;
  const { entries } = runGenerated(scenario);
  for (const { id, kind, address, data } of entries) {
    if (due !== undefined) {
      // The drop or delay immediately follows the send.
      expect(['messageDropped', 'messageDelayed']).toContain(kind);
      expect(data).toMatchObject(due);
      waiting = waiting.filter((one) => one.id !== due!.rule);
      due = undefined;
    } else if (kind === 'messageDelayed' || data.reason === 'byHand') expect(data.rule).toBeUndefined();
    if (kind === 'messageAwaited') {
      const { messageKind, from, to } = data;
      const fits: PendingRule['fits'] = (a, b, c) =>
        [a, b, c].every((part, i) => [part, undefined].includes([from, to, messageKind][i] as string | undefined));
      waiting = [...waiting, { id: data.id as string, fits }];
    } else if (kind === 'messageNotAwaited') waiting = waiting.filter((one) => one.id !== data.id);
    else if (kind === 'messageSent') {
      const sentKind = (data.message as { kind: string }).kind;
      const first = waiting.find(({ fits }) => fits(address, data.to as Address, sentKind));
      if (first !== undefined) due = { rule: first.id, messageId: id };
    }
  }
  const activeRules = runGenerated(scenario).simulation.view.rules();
  expect(activeRules.filter((rule) => rule.kind === 'awaitedMessage').map((rule) => rule.id)).toEqual(
    waiting.map((one) => one.id),
  );
};

/** The entry kinds allowed for a process that is not up: things done to it, not by it. */
const KINDS_WHILE_PAUSED = [
  'diskSynced',
  'messageDropped',
  'messageDelayed',
  'skewed',
  'slowed',
  'resumed',
  'crashed',
  'terminated',
];
const KINDS_WHILE_CRASHED = ['diskWiped', 'messageDropped', 'messageDelayed', 'skewed', 'slowed', 'restarted', 'left'];

/** A paused process handles no events: it produces no entries, and its state keeps its identity. */
const pausedProcessIsIdle: Law = (scenario) => {
  const paused = new Map<Address, unknown>();
  const simulation = startGenerated(scenario, {
    onEntry({ kind, address }) {
      if (kind === 'resumed' || kind === 'crashed') paused.delete(address);
      else if (paused.has(address)) expectAmong(KINDS_WHILE_PAUSED, kind);
      else if (kind === 'paused') paused.set(address, simulation.view.process(address)?.data);
    },
  });
  eachStep(simulation, scenario.untilMicros, () => {
    for (const [address, data] of paused) {
      const process = simulation.view.process(address);
      if (process?.status !== 'paused' || process.data !== data)
        throw new Error(`${address} did something while paused`);
    }
  });
};

/** A crashed process keeps only its disk, as last synced, and restarts from it. */
const crashKeepsOnlyDisk: Law = (scenario) => {
  const crashed = new Map<Address, unknown>();
  const durable = new Map<Address, unknown>();
  const simulation = startGenerated(scenario, {
    onEntry({ kind, address, causeId }) {
      const disk = () => simulation.view.process(address)?.disk;
      // Only the initial processes can have an initial state. One that joins later has an empty disk.
      if (kind === 'started' && causeId !== 0) expect(disk()).toBeUndefined();
      if (kind === 'diskSynced') durable.set(address, disk());
      else if (kind === 'diskWiped' || kind === 'left') durable.delete(address);
      if (kind === 'crashed') {
        expect(disk()).toBe(durable.get(address));
        crashed.set(address, disk());
      } else if (kind === 'restarted' || kind === 'left') {
        if (kind === 'restarted') expect(disk()).toBe(durable.get(address));
        crashed.delete(address);
      } else if (kind === 'diskWiped') crashed.set(address, undefined);
      else if (crashed.has(address)) expectAmong(KINDS_WHILE_CRASHED, kind);
    },
  });
  const { view } = simulation;
  for (const address of view.addresses()) durable.set(address, view.process(address)?.disk);
  eachStep(simulation, scenario.untilMicros, () => {
    for (const [address, disk] of crashed) {
      const process = simulation.view.process(address)!;
      const left = [process.status, process.data, process.timers.length, process.heldCount, process.pausedUntilMicros];
      if (left.join() !== 'crashed,,0,0,') expect(left).toEqual(['crashed', undefined, 0, 0, undefined]);
      if (process.disk !== disk) expect(process.disk).toBe(disk);
    }
  });
};

// Helpers

/** A faster `toEqual` for plain data that is almost always equal: compares the JSON first. */
function expectSame(actual: unknown, expected: unknown): void {
  if (JSON.stringify(actual) !== JSON.stringify(expected)) expect(actual).toEqual(expected);
}

function expectAmong(kinds: readonly string[], kind: string): void {
  if (!kinds.includes(kind)) expect(kinds).toContain(kind);
}

/** Steps event by event until `untilMicros`, calling `onStep` at the start and after each event. */
export function eachStep(simulation: Simulation, untilMicros: Micros, onStep: () => void): void {
  onStep();
  for (
    let next = simulation.nextAtMicros();
    next !== undefined && next <= untilMicros;
    next = simulation.nextAtMicros()
  ) {
    const before = simulation.nowMicros;
    simulation.step();
    if (simulation.nowMicros < before) throw new Error('time went back');
    onStep();
  }
}

/** Everything observable in a view, as plain data. */
function serializeView(view: WorldView): unknown {
  return {
    parameters: view.parameters,
    rules: view.rules(),
    inFlight: view.inFlight(),
    processes: view.addresses().map((address) => {
      const process = view.process(address)!;
      const { kind, status, state, data, disk, clock, timers, heldCount, pausedUntilMicros, slowFactor } = process;
      const { statusSinceMicros } = process;
      return [
        address,
        kind,
        status,
        state,
        data,
        disk,
        clock,
        timers,
        heldCount,
        pausedUntilMicros,
        slowFactor,
        statusSinceMicros,
      ];
    }),
  };
}

/** All properties, with their test titles. */
export const LAWS: readonly (readonly [string, Law])[] = [
  ['the same scenario has the same trace', sameTwice],
  ['… driven by live actions', sameAsLive],
  ['… with actions scheduled long before', sameWhenScheduledEarly],
  ['… in slices of any sizes', sameInSlices],
  ['… by single steps', sameInSteps],
  ['… restored from any snapshot', sameFromSnapshots],
  ['… whoever records, watches and digests', sameWithObservers],
  ['ids are consecutive and time never goes back', idsAndTimesAreMonotonic],
  ['causes form a forest rooted in commands and starts', causesFormAForest],
  ['sent + duplicated = delivered + dropped + in flight', messagesBalance],
  ['nothing crosses a partition or a cut', nothingCrossesACut],
  ['a message that is awaited is struck, once', messageRuleAppliesOnce],
  ['a paused process handles nothing', pausedProcessIsIdle],
  ['a crashed process keeps its disk alone', crashKeepsOnlyDisk],
];
