import type { VendorRow } from '../../vendors/row.ts';
import { FAILURES } from '../failures.ts';
import { formatKeys, getField } from '../fields.ts';
import { LINK_MS } from '../replay.ts';
import { REPLAY_TEXTS } from '../replayTexts.ts';
import { ceilToSeconds, type Problem, type Rule, type Setup, type StackCheck, time, validityRule } from '../rule.ts';
import { HEADROOM, judgeTimeLimit } from '../timeLimit.ts';

type PodSettings = { readonly gracePeriodMs: number; readonly preStopMs: number };

const SUBMIT_AT_MS = 1_000;
/** By then the job has passed through the queue, and worker 1 has just begun it. */
const DEPLOY_AT_MS = SUBMIT_AT_MS + 2 * LINK_MS + 0.5;
const HEARTBEAT_MS = 3_000;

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

/** A grace period of 0 is stored as 1 ms, because our 0 means no limit. */
const getGraceMs = ({ gracePeriodMs }: PodSettings): number => (gracePeriodMs === 1 ? 0 : gracePeriodMs);
/** A worker takes jobs until SIGTERM, which comes after the hook. */
const getDrainMs = (settings: PodSettings): number => Math.max(0, getGraceMs(settings) - settings.preStopMs);

const raiseGracePeriod = ({ preStopMs, longestMs }: Setup<PodSettings>) => ({
  gracePeriodMs: preStopMs + ceilToSeconds(HEADROOM * longestMs),
});

const killedJob: Problem<PodSettings> = {
  id: 'grace-period',
  title: 'A deploy kills a running job',
  failure: FAILURES.killedMidJob,
  recipe: 'graceful-shutdown',
  createReplay: (setup) => ({
    world: 'work-queue',
    ...REPLAY_TEXTS.deploy,
    headline: 'deliveries',
    untilMs: 20_000 + setup.longestMs + Math.min(setup.longestMs, getDrainMs(setup)),
    tickMs: HEARTBEAT_MS,
    parameters: {
      gracePeriodMs: Math.max(1, getDrainMs(setup)),
      processingMs: setup.longestMs,
      heartbeatMs: HEARTBEAT_MS,
      workers: 2,
      arrivalRatePerSecond: 0,
      linkMs: LINK_MS,
      storeLinkMs: LINK_MS,
    },
    script: [
      { atMs: SUBMIT_AT_MS, do: 'submit' },
      { atMs: DEPLOY_AT_MS, do: 'deploy' },
    ],
  }),
  getCandidates: (setup) => [{ changes: raiseGracePeriod(setup), note: 'A deploy can then take longer.' }],
};

const drainLimit: Rule<PodSettings> = {
  title: killedJob.title,
  judge({ values, jobs }) {
    const grace = time(getGraceMs(values));
    const hasHook = values.preStopMs > 0;
    // A worker holds one job, so only the longest counts.
    return judgeTimeLimit(jobs && { ...jobs, usualMs: jobs.longestMs }, {
      limitMs: getDrainMs(values),
      count: 1,
      noun: 'job',
      limit: hasHook
        ? `the preStop hook takes ${time(values.preStopMs)} of the grace period’s ${grace}, which leaves ${time(getDrainMs(values))}`
        : `the grace period is ${grace}`,
      describeWork: ({ longestMs }) => `Your longest job takes ${time(longestMs)}`,
      rule: 'A job must end before its pod is killed',
      problem: killedJob,
      consequence: `A job that begins just before SIGTERM is cut off, and has to start again.${hasHook ? ' The replay’s grace period is what the hook leaves.' : ''}`,
    });
  },
};

/** Words of a key that don't tell one pod from another. */
const POD_WORDS = ['spec', 'template', 'containers', 'lifecycle'];

export const kubernetes: StackCheck<PodSettings> = {
  id: 'kubernetes',
  title: 'Kubernetes grace period',
  about: 'A worker’s manifest, or the output of helm template.',
  fields: [getField('kubernetes', 'gracePeriodMs'), { id: PRE_STOP.setting, rows: [PRE_STOP] }],
  replayOnly: [],
  elsewhere: 'the rest of the manifest may set it',
  spell: (row) => row.keys[0]!,
  // A probe has a grace period of its own.
  getClient: (prefix) =>
    prefix.at(-1) === 'probe' ? undefined : prefix.filter((word) => !POD_WORDS.includes(word)).join(''),
  rules: [
    validityRule(
      'The preStop hook takes the whole grace period, so your process gets at most 2 s between SIGTERM and SIGKILL.',
      ({ values }) => values.preStopMs > 0 && values.preStopMs >= getGraceMs(values),
      {
        id: 'prestop-outlasts-grace',
        title: 'The preStop hook uses up the grace period',
        failure: FAILURES.killedMidJob,
        recipe: 'graceful-shutdown',
        getCandidates: (setup) => [
          {
            changes: { gracePeriodMs: Math.max(raiseGracePeriod(setup).gracePeriodMs, setup.preStopMs + 30_000) },
            note: 'A deploy can then take longer.',
          },
        ],
      },
    ),
    drainLimit,
  ],
  describeAssumptions(assumed) {
    const others = assumed.filter(({ id }) => id !== PRE_STOP.setting);
    const conditions = [
      others.length > 0 && `nothing else sets ${formatKeys(others)}`,
      others.length < assumed.length && 'a preStop hook takes no time',
    ];
    return `That is so if ${conditions.filter(Boolean).join(', and ')}.`;
  },
  getNotChecked: () => [
    'Whether SIGTERM reaches your process, and whether it then stops taking jobs.',
    'Prefetched jobs, which use up the grace period too.',
    'Your framework’s own shutdown timeout, which may be shorter.',
  ],
};
