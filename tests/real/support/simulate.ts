import { runCli } from '../../support/runCli.ts';

export type Command = { readonly atMs: number; readonly do: string };

type Scenario = { preset: string; parameters?: object; script?: readonly Command[]; untilMs: number };

export const at = (atMs: number, verb: string, fields?: object): Command => ({ atMs, do: verb, ...fields });

/**
 * Returns the measures and processes that `lockstep run` prints. Runs are deterministic, so an earlier `untilMs` shows
 * the state part-way through the same script.
 */
export async function simulate(scenario: Scenario, flags: readonly string[] = []) {
  const script = (scenario.script ?? []).filter(({ atMs }) => atMs <= scenario.untilMs);
  const input = JSON.stringify({ format: 1, seed: 7, opensAtMs: null, ...scenario, script });
  const { status, stdout, stderr } = await runCli(['run', '-', ...flags], input);
  if (status !== 0) throw new Error(stderr);
  const { measures, final } = JSON.parse(stdout);
  return { ...measures, processes: final.processes };
}
