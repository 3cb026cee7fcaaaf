import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { DispatcherData, WorkerData } from '#worlds/load-balancing/model/protocol/index.ts';
import { hadSetting } from './whyFaults.ts';
import {
  type AnswerContext,
  findMatchingEntries,
  getProcessState,
  matchesDuration,
  type PatternGroups,
  parseAddresses,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for what "Why?" says about planned stops in the work distribution world. */

const TOLD =
  '{who} was told to stop {at}(?<by> for the deploy| by the autoscaler| for a scale-in| after failed health checks)?';

const toNumber = (worker: Address): number => Number(worker.split('-')[1]);
const getWorker = (who: string | undefined, context: AnswerContext): Address => parseAddresses(who!, context)[0]!;
const isWorkingOn = ({ working, pods }: WorkerData, job: string | undefined): boolean =>
  pods.length > 0 ? pods.some(({ id }) => id === Number(job)) : working?.id === (job && Number(job));

const getAsked = ({ view, asked }: AnswerContext) => view.process(asked[0]!)!;

const hadDuration = (name: string, span: string | undefined, context: AnswerContext): boolean =>
  hadSetting(name, (ms) => matchesDuration(span, Number(ms) * 1_000), context);

function wasTold(context: AnswerContext, { who, at, by = '' }: PatternGroups): boolean {
  if (by.includes('health'))
    return findMatchingEntries('terminated', context, { who, at }).some(({ data }) => data.reason === 'unhealthy');
  if (by === '' || by.includes('deploy'))
    return findMatchingEntries('terminated', context, { who, at }).some(
      ({ data }) => data.reason === (by === '' ? 'terminate' : 'deploy'),
    );
  return findMatchingEntries('parameterChanged', context, { at }).some(
    ({ address, data }) =>
      data.name === 'workers' &&
      Number(data.value) < toNumber(getWorker(who, context)) &&
      (address === 'dispatcher') === by.includes('autoscaler'),
  );
}

/** The worker's first entry from the time of the signal on that passes the test. */
const findAfter = (context: AnswerContext, { who, at }: PatternGroups, test: (entry: TraceEntry) => boolean) =>
  context.entries.find(
    (entry) => entry.address === getWorker(who, context) && entry.atMicros >= Number(at) && test(entry),
  );

const getMicrosUntilKill = (context: AnswerContext, groups: PatternGroups): number =>
  findAfter(context, groups, ({ data }) => data.stop === 'killed')!.atMicros - Number(groups.at);

const toMicros = (span: string | undefined): number =>
  Number.parseFloat(span!) * (span!.endsWith('ms') ? 1e3 : span!.includes('hour') ? 3.6e9 : 1e6);

/** Durations are shown to a tenth of a second. */
const ROUNDING_MICROS = 51_000;

const readings: Vocabulary['readings'] = [
  templateVerifier(TOLD, wasTold),
  templateVerifier(
    `${TOLD}, and stopped accepting jobs (?:immediately|{span} later)(?<wait>, after its preStop hook)?`,
    (context, groups) => {
      const closed = findAfter(
        context,
        groups,
        ({ kind, data }) => kind === 'stateEntered' && data.state === 'leaving',
      )!;
      return (
        matchesDuration(groups.span ?? '0 ms', closed.atMicros - Number(groups.at)) &&
        (closed.data.from === 'preStop') === (groups.wait !== undefined)
      );
    },
  ),
  templateVerifier(
    `${TOLD}, and needed {span}(?:: {length} of preStop hook, then (?<work>[\\d.]+ \\w+))? to finish {jobs}`,
    (context, { span, length, work, ...groups }) =>
      toMicros(span) + ROUNDING_MICROS >= getMicrosUntilKill(context, groups) &&
      (length === undefined ||
        (hadDuration('preStopMs', length, context) &&
          Math.abs(toMicros(length) + toMicros(work) - toMicros(span)) <= 3 * ROUNDING_MICROS)),
  ),
  templateVerifier(
    `${TOLD}, and its preStop hook of {span} used up the grace period`,
    (context, groups) =>
      hadDuration('preStopMs', groups.span, context) &&
      toMicros(groups.span) + ROUNDING_MICROS >= getMicrosUntilKill(context, groups),
  ),
  templateVerifier(
    'The load balancer (?:(?:learns of a stop only after|keeps an address in its DNS cache for) {span}|had not learned of the stop), so it still sent {job} there',
    (context, { span, job }) =>
      findMatchingEntries('jobDispatched', context, { job }).length > 0 &&
      (span === undefined || hadDuration('routingDelayMs', span, context)),
  ),
  templateVerifier('{job} was already on its way there, and arrived too late', 'connectionFailed'),
  templateVerifier('A (?:planned stop|restart|replacement|recreation) failed it {at}', 'connectionFailed'),
  templateVerifier(
    'It keeps taking jobs during its preStop hook of {span}',
    (context, { span }) => getAsked(context).state === 'preStop' && hadDuration('preStopMs', span, context),
  ),
  templateVerifier(
    'It stops when it has no job left, and is still working on {job}|It waits a moment for jobs',
    (context, { job }) =>
      /leaving|refusing/.test(getAsked(context).state) &&
      isWorkingOn(getProcessState<WorkerData>(context.asked[0], context), job),
  ),
  templateVerifier('Its grace period ends in {span}', (context, { span }) =>
    matchesDuration(span, getAsked(context).termination!.deadlineMicros! - context.view.nowMicros),
  ),
  templateVerifier('The load balancer (?:learned of the stop|dropped its cached address) {at}', 'workerDeregistered'),
  templateVerifier(
    'The load balancer (?:doesn’t know of the stop yet|still has its address in the DNS cache)',
    (context) =>
      getProcessState<DispatcherData>('dispatcher', context).stopping.get(toNumber(context.asked[0]!)) !==
      'deregistered',
  ),
  templateVerifier('It had no job left {at}, and exited', (context, { at }) =>
    findMatchingEntries('crashed', context, { at }).some(({ data }) => data.stop === 'exited'),
  ),
  templateVerifier(
    'It counted (?:no|(?<count>\\d+)) unfinished jobs? {at}, and went from {n} workers? to {m}',
    (context, { count = '0', at, n, m }) =>
      findMatchingEntries('scaled', context, { at }).some(
        ({ data }) => data.unfinished === Number(count) && data.from === Number(n) && data.to === Number(m),
      ),
  ),
  templateVerifier('With a minimum of zero, an idle app keeps no worker', (context) =>
    hadSetting('minWorkers', (count) => count === 0, context),
  ),
  templateVerifier('Scale-in protection covers a worker only while it has a job', (context) =>
    hadSetting('scaleInProtection', (isOn) => isOn === true, context),
  ),
];

export const plannedStops: Vocabulary = {
  readings,
  general: [
    /A scale-in removes the workers with the highest numbers, busy or not/g,
    /A scale-in doesn’t check whether a worker is busy/g,
    /A deploy stops and restarts one worker after another/g,
  ],
};
