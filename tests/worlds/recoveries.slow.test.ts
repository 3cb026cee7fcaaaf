import { describe, expect, test } from 'vitest';
import { findScriptedFaults } from '#engine/failures/faults.ts';
import { type RecordedRun, RunHistory } from '#engine/narration/runHistory.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import type { Command, Json, WorldView } from '#engine/simulation/kernel/types.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { createRecovery, isRecoveryOf } from '#engine/simulation/scenarios/recoveries.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { worlds } from '#worlds/registry/worlds.ts';

const FAULT_MS = 1_000;
/** Late enough for a planned stop to be over. */
const RECOVERY_MS = 9_000;
const END_MS = 10_000;

/** Reads the final state, and not the trace, so it doesn't depend on the declared kinds of entry. */
const hasFault = (view: WorldView): boolean =>
  view.rules().length > 0 ||
  view.addresses().some((address) => {
    const { status, slowFactor, clock, state, data } = view.process(address)!;
    const isDiskHanging = (data as { heldWrites?: unknown } | undefined)?.heldWrites !== undefined;
    return (
      status !== 'up' || slowFactor !== 1 || clock.ratePpm !== TRUE_RATE_PPM || state === 'outage' || isDiskHanging
    );
  });

describe.each(worlds)('the faults of $id', (world) => {
  const descriptions = getCommands(world);
  const presets = catalogue.presets.filter((scenario) => scenario.world === world.id);
  // Only some scenarios have a photo store.
  const preset = presets.find(({ script }) => script.some((entry) => entry.do === 'outage')) ?? presets[0]!;
  const play = (script: readonly ScenarioEntry[]): RecordedRun =>
    recordRun({ ...getSideScenario(preset, 'first'), script, untilMs: END_MS }, world);
  const kind = world.processes.find(({ isMain }) => isMain)!.kind;
  const values: { readonly [field: string]: Json } = {
    target: `${kind}-1`,
    from: `${kind}-1`,
    to: `${kind}-2`,
    bothWays: false,
    sides: [[`${kind}-1`], ['rest']],
    byMs: 100,
    factor: 3,
    ratePpm: 900_000,
  };
  const faults = descriptions
    .filter(({ end }) => end?.recovery !== undefined)
    .map(
      ({ do: verb, fields }): Command => ({
        do: verb,
        ...Object.fromEntries(fields.flatMap(({ name }) => (name in values ? [[name, values[name]]] : []))),
      }),
    );
  const findFaults = (run: RecordedRun) =>
    findScriptedFaults(new RunHistory(run), getHarmRules(world.id).faultCommands);

  test.each(faults)('$do lasts until its declared recovery', (fault) => {
    const start = { atMs: FAULT_MS, ...fault };
    const unrecovered = play([start]);
    expect(hasFault(unrecovered.end)).toBe(true);
    expect(findFaults(unrecovered)).toMatchObject([{ fromMs: FAULT_MS, hasEnded: false }]);

    const recovery = createRecovery(fault, descriptions)!;
    expect([fault, recovery].map((command) => isRecoveryOf(fault.do, command, descriptions))).toEqual([false, true]);
    const recovered = play([start, { atMs: RECOVERY_MS, ...recovery }]);
    expect(hasFault(recovered.end)).toBe(false);
    expect(findFaults(recovered)).toMatchObject([{ fromMs: FAULT_MS, toMs: RECOVERY_MS, hasEnded: true }]);
  });
});
