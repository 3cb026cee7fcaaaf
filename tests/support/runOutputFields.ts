import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { RunResult } from '#engine/simulation/scenarios/runResult.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { runCli } from './runCli.ts';

/** Paths of JSON fields, such as `data.holding.itemId`, grouped by where they occur: `result`, `process worker`, `trace timerFired`. */
export type FieldsByGroup = { readonly [group: string]: readonly string[] };

/** Job ids, addresses and the keys of Raft's key-value store are data rather than field names. Paths have `*` in their place. */
const isDataKey = (parentPath: string, key: string) => /^\d+$|-\d+$/.test(key) || parentPath.endsWith('.values');

/** Collects the field paths of JSON values. */
export class FieldCollector {
  private readonly groups = new Map<string, Set<string>>();

  /** Adds the envelope, the scenario's keys, invariants, metrics and final processes of what `run` prints. */
  addResult({ final, scenario, ...outcome }: RunResult): void {
    for (const key of Object.keys(scenario)) this.add('result', `scenario.${key}`);
    this.addPaths('result', { ...outcome, scenario: {}, final: { ...final, processes: {} } });
    for (const process of Object.values(final.processes)) this.addPaths(`process ${process.kind}`, process);
  }

  /** Adds what `final.processes` would hold for this process if the run ended now. */
  addProcess(kind: string, state: string, data: unknown): void {
    this.add(`process ${kind}`, `state=${state}`);
    this.addPaths(`process ${kind}`, data, 'data');
  }

  /** Adds a line of the trace. Messages are grouped by kind, so that a field of one can't stand in for the same field of another. */
  addTraceEntry({ data, ...envelope }: TraceEntry): void {
    const group = `trace ${envelope.kind}`;
    this.addPaths('trace', { ...envelope, data: {} });
    this.add(group, 'data');
    const { message, command, ...rest } = data;
    this.addPaths(group, rest, 'data');
    if (message !== undefined) this.addTagged(group, 'message', 'kind', message);
    if (command !== undefined) this.addTagged(group, 'command', 'do', command);
    if (envelope.kind === 'timerFired') this.add(group, `data.name=${String(data.name).replace(/\d+/g, '*')}`);
    if (envelope.kind === 'started') this.add(group, `data.process=${data.process}`);
    if (envelope.kind === 'messageDropped') this.add(group, `data.reason=${data.reason}`);
  }

  /** Adds what another collector has found. */
  addFields(fields: FieldsByGroup): void {
    for (const [group, paths] of Object.entries(fields)) for (const path of paths) this.add(group, path);
  }

  fields(): FieldsByGroup {
    return Object.fromEntries([...this.groups.keys()].sort().map((key) => [key, [...this.groups.get(key)!].sort()]));
  }

  private addTagged(group: string, field: string, tag: string, value: unknown): void {
    this.add(group, `data.${field}`);
    if (isObject(value)) this.addPaths(`${field} ${value[tag]}`, value);
  }

  /** Adds the path of every field in a JSON value. */
  addPaths(group: string, value: unknown, path = ''): void {
    if (Array.isArray(value)) {
      for (const item of value) this.addPaths(group, item, `${path}[]`);
    } else if (isObject(value)) {
      for (const [key, child] of Object.entries(value)) {
        const childPath = `${path}${path && '.'}${isDataKey(path, key) ? '*' : key}`;
        this.add(group, childPath);
        this.addPaths(group, child, childPath);
      }
    }
  }

  private add(group: string, path: string): void {
    this.groups.set(group, (this.groups.get(group) ?? new Set<string>()).add(path));
  }
}

const isObject = (value: unknown): value is { readonly [key: string]: unknown } =>
  typeof value === 'object' && value !== null;

/** Runs the command `run` on a scenario file's content, and parses its output and trace. */
export async function runWithTrace<Output = RunResult>(input: object) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-trace-'));
  try {
    const file = join(folder, 'trace.ndjson');
    const { status, stdout, stderr } = await runCli(['run', '-', '--hash', '--trace', file], JSON.stringify(input));
    if (status !== 0) throw new Error(stderr);
    const lines = readFileSync(file, 'utf8').trim().split('\n');
    const output: Output = JSON.parse(stdout);
    return { output, trace: lines.map((line): TraceEntry & { readonly side?: string } => JSON.parse(line)) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Inspects each process after every event that involved it. `--until-ms` can end a run at any of these instants, and many fields,
 * such as a candidate's votes, exist only for a moment. Returns the last data of each process, by address.
 */
export function collectProcessFields(scenario: Scenario, collector: FieldCollector): ReadonlyMap<string, unknown> {
  const involved = new Set<string>();
  const lastJson = new Map<string, string>();
  const simulation = startRun(scenario, getWorld(scenario.world)!, { onEntry: ({ address }) => involved.add(address) });
  do {
    for (const address of involved) {
      const process = simulation.view.process(address);
      if (process === undefined) continue;
      const json = JSON.stringify([process.state, process.inspect()]);
      if (json === lastJson.get(address)) continue;
      lastJson.set(address, json);
      collector.addProcess(process.kind, process.state, JSON.parse(json)[1]);
    }
    involved.clear();
  } while (simulation.stepUntil(msToMicros(scenario.untilMs)));
  return new Map(simulation.view.addresses().map((address) => [address, JSON.parse(lastJson.get(address)!)[1]]));
}
