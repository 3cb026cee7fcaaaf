import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { ProgramOutput } from '#engine/simulation/programs/protocol.ts';
import { getLevelScenario, type ProgramRun, runProgram } from '#runs/grader/programs/levels.ts';
import type { OpenHost } from '#runs/grader/programs/runtime.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { listDistinctCases } from '../../scripts/pins/snapshots.ts';
import { readPins } from '../../scripts/pins/store.ts';
import { listFields } from './jsonFields.ts';

export type ReleasedProgram = {
  readonly id: string;
  /** The folder below `tests/released/programs` with a learner's program in each language. */
  readonly folder: string;
  readonly levels: readonly string[];
  readonly calls: ReturnType<typeof listCallFields>;
  /** Absent if the program only pins a new way to write it. */
  readonly link?: string;
  readonly replay?: ReturnType<typeof summarizeRun>;
};

export const releasedPrograms = listDistinctCases(
  readPins<{ readonly programs: readonly ReleasedProgram[] }>('programs'),
  ({ programs }) => programs,
).map(([version, program]) => ({ version, ...program }));

export const readSource = ({ id, folder }: ReleasedProgram, extension: 'ts' | 'cs'): string =>
  readFileSync(`tests/released/programs/${folder}/${id}.${extension}`, 'utf8');

/** The first run of each released level. A later level may ask for more. */
export async function runReleasedLevels({ id, levels }: ReleasedProgram, open: OpenHost): Promise<ProgramRun[]> {
  const program = findProgram(id)!;
  const runs: ProgramRun[] = [];
  for (const levelId of levels) {
    const level = program.levels.find((candidate) => candidate.id === levelId);
    if (level === undefined) throw new Error(`The level ${levelId} no longer exists`);
    runs.push(await runProgram(program, level, getLevelScenario(program, level, 1), open));
  }
  return runs;
}

export const listHarms = (runs: readonly ProgramRun[]): readonly string[] =>
  runs.flatMap(({ scenario, harms }) => harms.flatMap((harm) => (harm ? `${scenario.title}: ${harm.sentence}` : [])));

/** By call: the typed fields of its arguments and result, and the names of its errors. */
export function listCallFields(runs: readonly ProgramRun[]): { readonly [call: string]: readonly string[] } {
  const byCall = new Map<string, Set<string>>();
  function add(call: string, fields: readonly string[]): void {
    const known = byCall.get(call) ?? new Set<string>();
    for (const field of fields) if (field.includes(': ')) known.add(field);
    byCall.set(call, known);
  }
  // Only the tape has the arguments of a call without a result, such as Raft's `timer.reset`.
  const steps = runs.flatMap(({ scenario }) => scenario.rule!.decisions as readonly ProgramOutput[]);
  for (const { name, args } of steps.flatMap(({ calls }) => calls))
    add(
      name,
      args.flatMap((arg, index) => listFields(arg, [], `args[${index}]`)),
    );
  for (const { text, outcome } of runs.flatMap(({ calls }) => calls)) {
    if (outcome?.error) add(text, [`error: ${outcome.error.name}`]);
    else if (outcome) add(text, listFields(outcome.value ?? null, [], 'result'));
  }
  return Object.fromEntries([...byCall].map(([call, fields]) => [call, [...fields].sort()]));
}

/** What happened when. It has no sentences and no fields of results, which may be reworded and added. */
export function summarizeRun({ scenario, calls, harms }: ProgramRun) {
  const rows = calls.filter(({ kind }) => kind === 'call' || kind === 'notice');
  const timeline = rows.map((row) => [row.process, row.text, row.startMicros, row.endMicros, row.outcome?.error?.name]);
  return {
    seed: scenario.seed,
    untilMs: scenario.untilMs,
    callCount: rows.length,
    callsHash: createHash('sha256').update(JSON.stringify(timeline)).digest('hex').slice(0, 16),
    harmAtMicros: harms.find(Boolean)?.atMicros ?? null,
  };
}
