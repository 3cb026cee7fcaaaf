import type { Deck } from '#engine/curriculum/incident.ts';
import type { LeaderElection } from '../model/types.ts';

const remedies = {
  longer: {
    fixId: 'longer-lease',
    phrase: 'Make the lease last 15 s',
    set: { leaseDurationMs: 15_000, renewDeadlineMs: 10_000 },
  },
  shorter: {
    fixId: 'shorter-timers',
    phrase: 'Cut the lease to 1 s',
    set: { renewDeadlineMs: 700, leaseDurationMs: 1_000 },
  },
  release: {
    fixId: 'release-on-stop',
    phrase: 'Let a leader give up its lease when it shuts down',
    set: { releasesOnStop: true },
  },
  workers: { fixId: 'more-workers', set: { workers: 8 } },
  fencing: { fixId: 'fencing-token', set: { storageChecksTokens: true } },
  stop: {
    fixId: 'step-down',
    phrase: 'Make a leader stop if it can’t renew its lease in time',
    set: { leaderStopsAtDeadline: true },
  },
  idempotent: { fixId: 'idempotent', set: { idempotent: true } },
} satisfies Deck<LeaderElection>['remedies'];

const common = { setup: 'sandbox-leader', seeds: [1, 2, 3] } as const;
const safeguards = { leaderStopsAtDeadline: true, storageChecksTokens: true };

const leaderless = {
  ...common,
  start: { ...safeguards, leaseDurationMs: 2_000, renewDeadlineMs: 1_300, releasesOnStop: false, linkMs: 250 },
  briefing:
    'The leader holds a 2 s lease, and steps down if it can’t renew in time. A round trip normally takes 0.5 s.',
  alert: { text: 'Nobody is leading', outcomeId: 'leaderlessMs', threshold: 1_500, whileZero: 'leadersNow' },
} as const;

const waiting = {
  ...common,
  start: { ...safeguards, leaseDurationMs: 8_000, renewDeadlineMs: 6_000, prepareMs: 200 },
  briefing:
    'Only the leader assigns jobs to the workers. It holds an 8 s lease, and a round trip normally takes 0.2 s.',
  alert: { text: 'Too many jobs are waiting', outcomeId: 'openJobs', threshold: 13 },
} as const;

export const deck: Deck<LeaderElection, keyof typeof remedies> = {
  remedies,
  incidents: [
    {
      ...leaderless,
      id: 'leader-1',
      title: 'The lease was too short for a slow network',
      canBeHard: true,
      fault: [{ at: 0, slide: 'delay', to: 700 }],
      options: {
        shorter: [
          'fails',
          'That replaces a dead leader sooner. This one was healthy, and its renewals were already answered too late.',
        ],
        longer: [
          'fixes',
          'The replies were still slow, but now they came well before the deadline, so the leader carried on.',
        ],
        release: [
          'fails',
          'That speeds up a planned handover, but nobody was shutting down. The renewals were still answered too late.',
        ],
        nothing: [
          'fails',
          'The leader kept renewing its lease, but every reply came after its deadline, so nobody led.',
        ],
      },
    },
    {
      ...leaderless,
      id: 'leader-2',
      title: 'An ordinary failover',
      canBeHard: true,
      fault: [{ at: 0, press: 'kill-leader' }],
      options: {
        shorter: [
          'fails',
          'A standby took over, but couldn’t renew so short a lease in time. It kept stepping down, and no job got done.',
        ],
        longer: ['fails', 'A standby was about to take over anyway. After the next crash, it would have to wait 15 s.'],
        release: [
          'fails',
          'That speeds up a planned handover, but a crashed leader can’t give up anything. A standby took over anyway.',
        ],
        nothing: [
          'fixes',
          'The dead leader’s lease ran out, and a standby took over. That short gap is how a lease is meant to work.',
        ],
      },
    },
    {
      ...waiting,
      id: 'leader-3',
      title: 'Traffic outgrew the workers',
      canBeHard: true,
      fault: [{ at: 0, slide: 'load', to: 4 }],
      options: {
        workers: ['fixes', 'The leader was assigning jobs promptly, and now there were enough workers to do them.'],
        shorter: [
          'fails',
          'That replaces a dead leader sooner, but this one was healthy. The jobs were waiting at the workers.',
        ],
        longer: [
          'fails',
          'That keeps a slow leader from being replaced, but this one renewed in time. The jobs were waiting at the workers.',
        ],
        nothing: ['fails', 'Four jobs arrived each second, and the workers finished only three.'],
      },
    },
    {
      ...waiting,
      id: 'leader-4',
      title: 'A long lease made every crash an outage',
      canBeHard: true,
      start: { ...waiting.start, processingMs: 300 },
      fault: [
        { at: 0, press: 'kill-leader' },
        { at: 10, press: 'kill-leader' },
        { at: 21, restart: true },
        { at: 22, press: 'kill-leader' },
        { at: 32, press: 'kill-leader' },
      ],
      alert: { ...waiting.alert, delay: 7.5 },
      explainedOutcomeId: 'leaderlessMs',
      options: {
        workers: [
          'fails',
          'More workers help when all are busy. These sat idle after each crash, because nobody assigned them jobs.',
        ],
        shorter: [
          'fixes',
          'Leaders still crashed, but once the old lease had run out, each was replaced before many jobs could pile up.',
        ],
        longer: [
          'fails',
          'That keeps a slow leader from being replaced. These were dead, so the standbys only waited longer.',
        ],
        nothing: [
          'fails',
          'Leaders kept crashing, and each time jobs piled up for the whole 8 s lease. They only caught up between crashes.',
        ],
      },
    },
    {
      ...common,
      id: 'leader-5',
      title: 'A frozen leader woke up and wrote',
      briefing: 'The coordinator that holds the 3 s lease assigns jobs, and writes each assignment to storage.',
      fault: [{ at: 0, press: 'pause-leader' }],
      repeatAfter: 11,
      alert: { text: 'Two coordinators both wrote', outcomeId: 'staleWritesAccepted', threshold: 1 },
      trySeconds: 36,
      options: {
        stop: [
          'fails',
          'That stops a leader that is cut off. A frozen one can’t watch its clock, so it woke up and finished its write.',
        ],
        fencing: [
          'fixes',
          'Old leaders still woke up and wrote, but storage had seen a higher number by then, and refused them.',
        ],
        shorter: ['fails', 'A new leader took over sooner, but the old one still woke up and finished its write.'],
        idempotent: [
          'helps',
          'That kept duplicates out of the album, but storage still accepted the old leader’s writes.',
        ],
      },
    },
  ],
};
