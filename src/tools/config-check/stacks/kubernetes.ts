import type { VendorRow } from '#engine/vendors/row.ts';
import { FAILURES } from '../failures.ts';
import { getField } from '../fields.ts';
import { FIX_CODES } from '../fixCodes.ts';
import type { Facts, FieldValue } from '../reader/types.ts';
import { LINK_MS } from '../replay.ts';
import { REPLAY_TEXTS } from '../replayTexts.ts';
import {
  type ConfigProblem,
  type ConfigRule,
  ceilToSeconds,
  type Setup,
  type StackCheck,
  time,
  validityRule,
  when,
} from '../rule.ts';
import { HEADROOM, judgeTimeLimit } from '../timeLimit.ts';

type PodSettings = {
  readonly gracePeriodMs: number;
  readonly preStopMs: number;
  /** Only a container that starts Sidekiq has it. */
  readonly shutdownTimeoutMs?: number;
  /** Only a container that runs .NET has it. */
  readonly hostTimeoutMs?: number;
};

const JOB_AT_MS = 1_000;
/** By then the job has passed through the queue, and worker 1 has just begun it. */
const DEPLOY_AT_MS = JOB_AT_MS + 2 * LINK_MS + 0.5;
/** Enough to see how the job has ended. */
const AFTERMATH_MS = 4_000;
/** A manifest says nothing about the queue. So the replay has the longest visibility timeout, and ends before it. */
const VISIBILITY_TIMEOUT_MS = 43_200_000;
/** The time to clean up and exit after a framework's timeout: what Sidekiq's default of 25 s leaves of the usual 30 s. */
const EXIT_MS = 5_000;

/** Sidekiq's lib/sidekiq/cli.rb, `validate!`. */
const MIN_SIDEKIQ_TIMEOUT_MS = 3_000;

/** The work queue has no preStop hook, so the vendor table has no row for it there. */
const PRE_STOP: VendorRow = {
  stacks: ['kubernetes'],
  setting: 'preStopMs',
  keys: ['preStop.sleep.seconds'],
  unit: 's',
  default: 0,
  values: { 0: 0 },
  source: 'Kubernetes, core/v1/types.go, PreStop and TerminationGracePeriodSeconds',
};

const SIDEKIQ_TIMEOUT: VendorRow = {
  stacks: ['kubernetes'],
  setting: 'shutdownTimeoutMs',
  // `--set` takes the first, which needs no quotes.
  keys: ['sidekiq.timeout', 'sidekiq -t'],
  unit: 's',
  default: 25_000,
  range: { min: 1_000 },
  source: 'Sidekiq’s wiki, “Signals”, and lib/sidekiq/cli.rb',
};

const HOST_TIMEOUT: VendorRow = {
  stacks: ['kubernetes'],
  setting: 'hostTimeoutMs',
  keys: ['ShutdownTimeout', 'HostOptions.ShutdownTimeout'],
  unit: 'timeSpan',
  default: 30_000,
  source: '.NET, Microsoft.Extensions.Hosting, HostOptions.cs',
};
const HOST_TIMEOUT_SECONDS: VendorRow = {
  ...HOST_TIMEOUT,
  keys: ['DOTNET_SHUTDOWNTIMEOUTSECONDS', 'shutdownTimeoutSeconds'],
  unit: 's',
};

/** A grace period of 0 is stored as 1 ms, because our 0 means no limit. */
const getGraceMs = ({ gracePeriodMs }: PodSettings): number => (gracePeriodMs === 1 ? 0 : gracePeriodMs);

/** The moments of a shutdown, from the start of the grace period. */
type Shutdown = {
  /** The worker takes its last job. */
  readonly lastJobAtMs: number;
  readonly sigtermAtMs: number;
  /** Sidekiq's timeout ends the job before the grace period does. */
  readonly isEndedBySidekiq: boolean;
  /** .NET's host exits before the grace period ends. */
  readonly isEndedByHost: boolean;
  /**
   * SIGKILL comes before Sidekiq's timeout. Sidekiq removes a job from Redis when it fetches it (lib/sidekiq/fetch.rb),
   * and pushes it back only at that timeout (`hard_shutdown` in lib/sidekiq/manager.rb).
   */
  readonly losesJobs: boolean;
  /** The time that the last job has. */
  readonly drainMs: number;
};

/** A worker takes jobs until SIGTERM, which comes after the hook, unless the hook itself sends a signal. */
function getShutdown(settings: PodSettings, facts: Facts): Shutdown {
  const { preStopMs, shutdownTimeoutMs, hostTimeoutMs = Infinity } = settings;
  const sigtermAtMs = Math.min(preStopMs, facts.sigtermAfterMs ?? Infinity);
  const quietAtMs = shutdownTimeoutMs === undefined ? Infinity : (facts.quietAfterMs ?? Infinity);
  const lastJobAtMs = Math.min(sigtermAtMs, quietAtMs);
  const timeoutAtMs = facts.waitsForJobs ? Infinity : sigtermAtMs + (shutdownTimeoutMs ?? Infinity);
  const graceMs = getGraceMs(settings);
  const hostExitAtMs = sigtermAtMs + hostTimeoutMs;
  const drainMs = Math.max(0, Math.min(graceMs, timeoutAtMs, hostExitAtMs) - lastJobAtMs);
  const isEndedBySidekiq = timeoutAtMs < graceMs;
  const losesJobs = shutdownTimeoutMs !== undefined && !isEndedBySidekiq;
  return { lastJobAtMs, sigtermAtMs, isEndedBySidekiq, isEndedByHost: hostExitAtMs < graceMs, losesJobs, drainMs };
}

/** Raises what is too short for the longest job. The grace period must also outlast the framework's timeout. */
function raiseLimits(setup: Setup<PodSettings>, facts: Facts): PodSettings {
  const { preStopMs, shutdownTimeoutMs, hostTimeoutMs, longestMs } = setup;
  const { lastJobAtMs, sigtermAtMs } = getShutdown(setup, facts);
  const enoughMs = ceilToSeconds(HEADROOM * longestMs);
  if (hostTimeoutMs !== undefined && hostTimeoutMs <= longestMs) {
    const gracePeriodMs = Math.max(setup.gracePeriodMs, sigtermAtMs + enoughMs + EXIT_MS);
    return { preStopMs, gracePeriodMs, hostTimeoutMs: enoughMs };
  }
  if (shutdownTimeoutMs === undefined) return { preStopMs, gracePeriodMs: lastJobAtMs + enoughMs };
  if (facts.waitsForJobs) {
    const exitAtMs = sigtermAtMs + shutdownTimeoutMs + EXIT_MS;
    return { preStopMs, gracePeriodMs: Math.max(lastJobAtMs + enoughMs, exitAtMs) };
  }
  const isLongEnough = sigtermAtMs - lastJobAtMs + shutdownTimeoutMs > longestMs;
  const timeoutMs = Math.max(MIN_SIDEKIQ_TIMEOUT_MS, isLongEnough ? shutdownTimeoutMs : enoughMs);
  const gracePeriodMs = Math.max(setup.gracePeriodMs, sigtermAtMs + timeoutMs + EXIT_MS);
  return { preStopMs, shutdownTimeoutMs: timeoutMs, gracePeriodMs };
}

/** Why the grace period may not be all that has to change. Empty, or a sentence and a space. */
function describeFrameworkLimit({ shutdownTimeoutMs, hostTimeoutMs }: PodSettings, changes: PodSettings): string {
  if (changes.hostTimeoutMs !== undefined)
    return 'A longer grace period alone is no cure, because the .NET host stops waiting at its own timeout, which your code or DOTNET_SHUTDOWNTIMEOUTSECONDS sets. ';
  if (shutdownTimeoutMs !== undefined || hostTimeoutMs !== undefined) return '';
  return 'If your framework has its own timeout, such as .NET’s ShutdownTimeout, raise that too. ';
}

const killedJob: ConfigProblem<PodSettings> = {
  id: 'grace-period',
  title: 'A deploy kills a running job',
  failure: FAILURES.killedMidJob,
  createReplay(setup, _, facts) {
    const { drainMs, losesJobs } = getShutdown(setup, facts);
    return {
      world: 'work-queue',
      ...REPLAY_TEXTS.deploy,
      headline: 'done',
      // Long enough for a fix that *Why?* tries to finish the job.
      untilMs: JOB_AT_MS + setup.longestMs + AFTERMATH_MS,
      tickMs: 3_000,
      parameters: {
        gracePeriodMs: Math.max(1, drainMs),
        ...(losesJobs && { retryStrategy: 'none' }),
        processingMs: setup.longestMs,
        visibilityTimeoutMs: VISIBILITY_TIMEOUT_MS,
        heartbeatMs: VISIBILITY_TIMEOUT_MS / 2,
        workers: 1,
        itemCount: 1,
        arrivalRatePerSecond: 1_000 / JOB_AT_MS,
        linkMs: LINK_MS,
        storeLinkMs: LINK_MS,
      },
      // Deleting the job first delays its start by a round trip.
      script: [{ atMs: DEPLOY_AT_MS + (losesJobs ? 2 * LINK_MS : 0), do: 'deploy' }],
    };
  },
  getCandidates(setup, _, facts) {
    const changes = raiseLimits(setup, facts);
    // The framework's own timeout may be all that is too short.
    const code = changes.gracePeriodMs > setup.gracePeriodMs ? FIX_CODES.longerGracePeriod : undefined;
    return [{ changes, note: `${describeFrameworkLimit(setup, changes)}A deploy can then take longer.`, code }];
  },
};

function describeLimit(settings: PodSettings, shutdown: Shutdown): string {
  const { lastJobAtMs, sigtermAtMs, isEndedBySidekiq, drainMs } = shutdown;
  const grace = time(getGraceMs(settings));
  if (isEndedBySidekiq) {
    const timeout = `Sidekiq stops its jobs ${time(settings.shutdownTimeoutMs!)} after SIGTERM`;
    return lastJobAtMs < sigtermAtMs
      ? `${timeout}, which is ${time(drainMs)} after the preStop hook has quieted it`
      : `${timeout}, before the grace period of ${grace} ends`;
  }
  if (shutdown.isEndedByHost)
    return `the .NET host stops waiting ${time(drainMs)} after SIGTERM, before the grace period of ${grace} ends`;
  if (lastJobAtMs === 0) return `the grace period is ${grace}`;
  const hook =
    lastJobAtMs < settings.preStopMs ? 'the preStop hook signals the worker after' : 'the preStop hook takes';
  return `${hook} ${time(lastJobAtMs)} of the grace period’s ${grace}, which leaves ${time(drainMs)}`;
}

const JOB_IS_LOST = 'is lost, unless you use a reliable fetch, such as Sidekiq Pro’s super_fetch';

function describeFate({ losesJobs, isEndedBySidekiq }: Shutdown): string {
  if (losesJobs) return `It ${JOB_IS_LOST}.`;
  if (isEndedBySidekiq) return 'Sidekiq pushes it back, and it starts again.';
  return 'It starts again if its queue still has it.';
}

const drainLimit: ConfigRule<PodSettings> = {
  title: killedJob.title,
  judge({ values, known, facts, jobs }) {
    // If the grace period alone is too short, the finding holds whatever the host's timeout is.
    const { gracePeriodMs, preStopMs, shutdownTimeoutMs } = values;
    const withoutHost = getShutdown(
      { gracePeriodMs, preStopMs, ...(shutdownTimeoutMs && { shutdownTimeoutMs }) },
      facts,
    );
    const isGraceTooShort = jobs !== undefined && jobs.longestMs >= withoutHost.drainMs;
    const mayHostExitFirst = (known.hostTimeoutMs ?? Infinity) < withoutHost.drainMs;
    const shutdown = isGraceTooShort && !mayHostExitFirst ? withoutHost : getShutdown(values, facts);
    const { drainMs, lastJobAtMs, sigtermAtMs } = shutdown;
    const signal = lastJobAtMs < sigtermAtMs ? 'the hook' : 'SIGTERM';
    const aboutReplay =
      drainMs < getGraceMs(values) ? ` The replay has these ${time(drainMs)} as its grace period.` : '';
    // A worker holds one job, so only the longest counts.
    return judgeTimeLimit(jobs && { ...jobs, usualMs: jobs.longestMs }, {
      limitMs: drainMs,
      count: 1,
      noun: 'job',
      limit: describeLimit(values, shutdown),
      describeWork: ({ longestMs }) => `Your longest job takes ${time(longestMs)}`,
      rule: 'A job must end before its pod is killed',
      problem: killedJob,
      consequence: `A job that begins just before ${signal} is cut off. ${describeFate(shutdown)}${aboutReplay}`,
    });
  },
};

const killedSidekiq: ConfigProblem<PodSettings> = {
  id: 'sidekiq-outlasts-grace',
  title: 'Sidekiq is killed before it pushes its jobs back',
  failure: FAILURES.killedMidJob,
  getCandidates(setup, _, facts) {
    const shutdownTimeoutMs = getGraceMs(setup) - getShutdown(setup, facts).sigtermAtMs - EXIT_MS;
    const longerGrace = {
      changes: raiseLimits(setup, facts),
      note: 'A deploy can then take longer.',
      code: FIX_CODES.longerGracePeriod,
    };
    // A hook that waits for the jobs holds back SIGTERM, so no timeout is short enough.
    if (facts.waitsForJobs) return [longerGrace];
    return [
      longerGrace,
      { changes: { shutdownTimeoutMs }, note: 'A job that needs longer is then pushed back, and starts again.' },
    ];
  },
};

/** It ignores the job time, because one unusually slow job is enough to lose work. */
const sidekiqTimeout: ConfigRule<PodSettings> = {
  judge({ values, facts }) {
    const { shutdownTimeoutMs } = values;
    if (shutdownTimeoutMs === undefined) return undefined;
    const { sigtermAtMs } = getShutdown(values, facts);
    const graceMs = getGraceMs(values);
    if (sigtermAtMs + shutdownTimeoutMs < graceMs) return undefined;
    const hook = sigtermAtMs > 0 ? `, which the preStop hook delays by ${time(sigtermAtMs)}` : '';
    return {
      problem: killedSidekiq,
      threshold: 'Breaks whenever a job outlasts the grace period.',
      explanation: `Sidekiq pushes unfinished jobs back ${time(shutdownTimeoutMs)} after SIGTERM${hook}, but the grace period is ${time(graceMs)}. A job that is still running at SIGKILL ${JOB_IS_LOST}.`,
    };
  },
};

function describeAssumption({ id, value, origin }: FieldValue): string {
  // A key of the host's configuration may count only under a condition.
  const isHostConfig = id === HOST_TIMEOUT.setting && !HOST_TIMEOUT.keys.includes(origin.key);
  if ((isHostConfig || id === SIDEKIQ_TIMEOUT.setting) && origin.kind === 'assumed') return origin.why;
  if (id !== PRE_STOP.setting) return `nothing else sets ${origin.key}`;
  if (value === 0) return 'a preStop hook takes no time';
  return `the preStop hook takes ${time(Number(value))}`;
}

const isLowerBound = ({ origin }: FieldValue): boolean => origin.kind === 'assumed' && origin.isLowerBound === true;

function describeAssumptions(assumed: readonly FieldValue[]): string {
  const conditions = assumed.filter((field) => !isLowerBound(field)).map(describeAssumption);
  return [
    ...when(conditions.length > 0, `That is so if ${conditions.join(', and ')}.`),
    ...when(assumed.some(isLowerBound), 'Only the hook’s wait is counted, and its other work takes time too.'),
  ].join(' ');
}

/** Words of a key that don't tell one pod from another. */
const POD_WORDS = ['spec', 'template', 'containers', 'lifecycle'];

export const kubernetes: StackCheck<PodSettings> = {
  id: 'kubernetes',
  title: 'Kubernetes grace period',
  about: 'A worker’s manifest, or the output of helm template.',
  fields: [getField('kubernetes', 'gracePeriodMs'), { id: PRE_STOP.setting, rows: [PRE_STOP] }],
  optionalGroups: [
    [{ id: SIDEKIQ_TIMEOUT.setting, rows: [SIDEKIQ_TIMEOUT] }],
    [{ id: HOST_TIMEOUT.setting, rows: [HOST_TIMEOUT, HOST_TIMEOUT_SECONDS] }],
  ],
  replayOnly: [],
  elsewhere: 'the rest of the manifest may set it',
  spell: (row) => row.keys.at(-1)!,
  // A probe has a grace period of its own.
  getClient: (prefix) =>
    prefix.at(-1) === 'probe' ? undefined : prefix.filter((word) => !POD_WORDS.includes(word)).join(''),
  rules: [
    validityRule(
      'The preStop hook takes the whole grace period, so your process gets at most 2 s between SIGTERM and SIGKILL.',
      ({ values, facts }) => {
        const sigtermAtMs = Math.min(values.preStopMs, facts.sigtermAfterMs ?? Infinity);
        return sigtermAtMs > 0 && sigtermAtMs >= getGraceMs(values);
      },
      {
        id: 'prestop-outlasts-grace',
        title: 'The preStop hook uses up the grace period',
        failure: FAILURES.killedMidJob,
        getCandidates: (setup, _, facts) => [
          {
            changes: { gracePeriodMs: Math.max(raiseLimits(setup, facts).gracePeriodMs, setup.preStopMs + 30_000) },
            note: 'A deploy can then take longer.',
            code: FIX_CODES.longerGracePeriod,
          },
        ],
      },
    ),
    validityRule(
      'Since version 8.1.8, Sidekiq refuses to start with a timeout below 3 s, because a job that it pushes back could be lost.',
      ({ values }) => (values.shutdownTimeoutMs ?? Infinity) < MIN_SIDEKIQ_TIMEOUT_MS,
      {
        getCandidates: (setup, _, facts) => [
          {
            changes: raiseLimits({ ...setup, shutdownTimeoutMs: Number(SIDEKIQ_TIMEOUT.default) }, facts),
            note: 'A deploy can then take longer.',
          },
        ],
      },
    ),
    drainLimit,
    sidekiqTimeout,
  ],
  describeAssumptions,
  getNotes: ({ shutdownTimeoutMs }, { waitsForJobs }) =>
    when(
      shutdownTimeoutMs !== undefined && waitsForJobs === true,
      'The preStop hook quiets Sidekiq, and has a loop. If that loop doesn’t wait for the jobs, Sidekiq’s timeout ends them earlier.',
    ),
  getNotChecked: () => [
    'Whether SIGTERM reaches your process, and whether it then stops taking jobs.',
    'Prefetched jobs, which use up the grace period too.',
    'Your framework’s own shutdown timeout, unless the files show that it is Sidekiq’s or .NET’s ShutdownTimeout.',
  ],
};
