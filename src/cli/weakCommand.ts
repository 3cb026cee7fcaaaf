import { findVulnerabilities, type VulnerabilityReport } from '../analysis/hindsight/findVulnerabilities.ts';
import { getFaultDurationMs, SINGLE_FAULTS, type SingleFault } from '../analysis/hindsight/singleFault.ts';
import type { VulnerabilityStrip } from '../analysis/hindsight/strips.ts';
import { formatCounted, formatDuration, formatShare } from '../format/format.ts';
import { getSideScenario } from '../simulation/scenarios/compare.ts';
import { withDisplayNamesCapitalised } from '../simulation/scenarios/names.ts';
import type { Checked, Scenario, World } from '../simulation/scenarios/types.ts';
import { accept, describeValue, oneOf, refuse } from '../simulation/scenarios/validation.ts';
import { hindsightOf } from '../worlds/hindsight.ts';
import { type Command, type Context, givenScenario, RULE_CANNOT_ANSWER, SCENARIO_OPTIONS } from './context.ts';
import { write } from './output.ts';

const FAULT_WORDS: { readonly [fault in SingleFault]: string } = {
  crash: 'A crash',
  pause: 'A pause',
  cut: 'A network partition',
};

/** So many stretches of a process are named. */
const NAMED_MOST = 5;

/** Where is the run weak? A line for each process. */
export const weakCommand: Command = {
  name: 'weak',
  usage: 'weak SCENARIO [--fault crash|pause|cut] [--seed N] [--set name=value …]',
  sentence:
    'for each process, the moments at which one fault breaks a promise that the run keeps; 1 where none breaks any',
  options: [...SCENARIO_OPTIONS, '--fault'],
  async run(context) {
    const given = await givenScenario(context);
    if (!given.ok) return given;
    const faults = givenFaults(context);
    if (!faults.ok) return faults;
    const { world } = given.value;
    const scenario = getSideScenario(given.value.scenario, 'first');
    if (scenario.rule !== undefined) return refuse('SCENARIO', RULE_CANNOT_ANSWER);
    let isWeak = false;
    for (const fault of faults.value) {
      const picture = [...findVulnerabilities(scenario, world, fault)].at(-1);
      if (picture === undefined) {
        context.stderr.write('This run keeps no promise.\n');
        return accept(1);
      }
      isWeak ||= picture.strips.some(({ stretches }) => stretches.length > 0);
      await write(context.stdout, pictureWords(picture, fault, scenario, world));
    }
    return accept(isWeak ? 0 : 1);
  },
};

function givenFaults({ words }: Context): Checked<readonly SingleFault[]> {
  const wanted = words.values.get('--fault');
  if (wanted === undefined) return accept(SINGLE_FAULTS);
  const fault = SINGLE_FAULTS.find((one) => one === wanted);
  return fault === undefined
    ? refuse('--fault', `--fault is ${describeValue(wanted)}: expected ${oneOf(SINGLE_FAULTS)}`)
    : accept([fault]);
}

function pictureWords(
  { strips, trials }: VulnerabilityReport,
  fault: SingleFault,
  scenario: Scenario,
  world: World,
): string {
  const lasts = formatDuration(1_000 * getFaultDurationMs(scenario, hindsightOf[world.id]!));
  const what = `${FAULT_WORDS[fault]} of ${lasts}`;
  if (strips.every(({ stretches }) => stretches.length === 0))
    return `${what} breaks no promise (${formatCounted(trials, 'moment')} tried).\n`;
  return `${what} breaks promises:\n${strips.map((strip) => `  ${stripWords(strip, scenario, world)}\n`).join('')}`;
}

/** "Worker 1 · 5% of the time: 3.10–3.20 s, 5.00–5.10 s · No job is lost" */
function stripWords({ address, stretches }: VulnerabilityStrip, { untilMs }: Scenario, world: World): string {
  const who = withDisplayNamesCapitalised(world, address);
  if (stretches.length === 0) return `${who} · breaks nothing`;
  const seconds = (micros: number) => (micros / 1_000_000).toFixed(untilMs < 10_000 ? 3 : 2);
  const weakMicros = stretches.reduce((sum, { fromMicros, toMicros }) => sum + toMicros - fromMicros, 0);
  const times = stretches
    .slice(0, NAMED_MOST)
    .map(({ fromMicros, toMicros }) => `${seconds(fromMicros)}–${seconds(toMicros)} s`);
  const more = stretches.length > NAMED_MOST ? ` and ${stretches.length - NAMED_MOST} more` : '';
  const broken = new Set(stretches.map(({ promise }) => promise));
  const isAlways = weakMicros === 1_000 * untilMs;
  const when = isAlways
    ? 'at any moment'
    : `${formatShare(weakMicros / (1_000 * untilMs))} of the time: ${times.join(', ')}${more}`;
  const titles = world.watchers.filter(({ id }) => broken.has(id)).map(({ title }) => title);
  return `${who} · ${when} · ${titles.join(', ')}`;
}
