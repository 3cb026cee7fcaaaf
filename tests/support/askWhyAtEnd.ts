import { formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';

export type RunOptions = Pick<Scenario, 'untilMs' | 'parameters'> & Partial<Pick<Scenario, 'script'>>;

/** Asks "Why?" about a job or a process at the end of a run. Unnamed settings have their defaults. */
export function askWhyAtEnd(world: World, { parameters, script = [], untilMs }: RunOptions, subject: number | string) {
  const defaults = Object.fromEntries(world.parameters.map((parameter) => [parameter.name, parameter.default]));
  const scenario: Scenario = {
    format: 1,
    title: 'Why?',
    speed: 1,
    world: world.id,
    seed: 1,
    untilMs,
    script,
    parameters: { ...defaults, ...parameters },
  };
  const about: WhySubject =
    typeof subject === 'number' ? { kind: 'job', id: subject } : { kind: 'address', id: subject };
  const atMicros = msToMicros(untilMs);
  const [answer] = explain(scenario, world, { about, atMicros, knownMicros: atMicros });
  return { text: formatAnswer(answer!).join(' ') };
}
