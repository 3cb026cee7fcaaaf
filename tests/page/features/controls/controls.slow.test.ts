import { describe, expect, it } from 'vitest';
import { getPlayground, openPlayground, SETUP_IDS } from '../../../support/playground/driver.ts';

/** When the user acts, in seconds after the opening. They fall into different phases of each world's timers. */
const MOMENTS = [1.03, 2.77, 4.29, 5.87, 7.57];

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]!;

/** A slider's value, and the status line that must follow. A metric's id stands for a total that must rise instead. */
type Break = {
  readonly value?: number;
  readonly shows: RegExp | string;
  /** The option that brings the control's target. */
  readonly needs?: readonly [rowId: string, optionId: string];
  readonly extraSeconds?: number;
  /** A backlog that grows slowly ends the green tick in time, but gets its warning only within this many more seconds. */
  readonly warningSeconds?: number;
};

const BREAKS: Readonly<Record<string, Readonly<Record<string, Break>>>> = {
  'sandbox-retries': {
    outage: { shows: /photo store is down/ },
    'poison-job': { shows: /dead-letter queue/ },
    fails: { value: 0.5, shows: 'retries' },
    load: { value: 5, shows: /unfinished/ },
    'job-time': { value: 4_000, shows: 'leasesExpired' },
    // The backlog takes up to 6 s to raise its alarm.
    loss: { value: 0.3, shows: 'ready' },
  },
  // A user waits 4 s before an attempt counts as failed.
  'sandbox-web-app': {
    'hang-payments': { shows: /wait for payments|Payments hangs/, extraSeconds: 3 },
    'stall-database': { shows: /database/, extraSeconds: 3 },
    'restart-cache': { shows: 'retries', extraSeconds: 5 },
    import: { shows: /unfinished/ },
    load: { value: 48, shows: 'retries', extraSeconds: 4 },
  },
  'sandbox-slow-store': {
    outage: { shows: /photo store is down/ },
    slow: { value: 12, shows: 'leasesExpired', extraSeconds: 2 },
    load: { value: 5, shows: /unfinished/ },
  },
  'sandbox-uneven': {
    'kill-worker': { shows: /lost/ },
    load: { value: 6, shows: /has been waiting/, warningSeconds: 4 },
    // The clients wait 6 s, so the meter shows it before the status line.
    slow: { value: 4, shows: 'longestWaitMs' },
    'break-worker-2': { shows: /failed/ },
    workers: { value: 5, shows: 'given:worker-5' },
    'job-time': { value: 4_000, shows: /has been waiting/ },
  },
  'sandbox-overload': {
    stall: { shows: /load balancer is not running/ },
    'kill-worker': { shows: /lost/ },
    load: { value: 6, shows: /has been waiting|timed out/, warningSeconds: 4 },
    'job-time': { value: 2_000, shows: /has been waiting|timed out/ },
    workers: { value: 2, shows: 'longestWaitMs' },
    timeout: { value: 1_000, shows: /timed out/ },
  },
  'sandbox-leader': {
    'kill-leader': { shows: /no leader/ },
    'pause-leader': { shows: /no leader/ },
    'cut-off': { value: 1, shows: /There are 2 leaders/ },
    loss: { value: 0.4, shows: /duplicate|unfinished/, warningSeconds: 5 },
    delay: { value: 1_200, shows: /unfinished/, warningSeconds: 8 },
    load: { value: 3, shows: /unfinished/ },
  },
  'sandbox-raft': {
    'kill-leader': { shows: /no leader/ },
    'cut-leader': { value: 2, shows: /^Server \d still thinks that it leads, but can’t commit\.$/ },
    loss: { value: 0.5, shows: /had to wait|no leader/ },
    delay: { value: 60, shows: 'commitLatencyLastMs' },
    'raft-load': { value: 20, shows: 'commits' },
  },
  'sandbox-reads': {
    'kill-leader': { shows: /no leader/ },
    'cut-client-1': { value: 2, shows: /can’t commit|no leader/ },
    loss: { value: 0.5, shows: /no answer/ },
    delay: { value: 30, shows: 'readLatencyLastMs' },
  },
  'sandbox-exactly-once': {
    'lose-request': { shows: /no answer/ },
    'lose-reply': { shows: /no answer/ },
    'raft-load': { value: 6, shows: 'jobsDone' },
    loss: { value: 0.6, shows: /no answer|no leader|refused/ },
  },
  'sandbox-stream': {
    'kill-consumer': { shows: /revoked|duplicate/ },
    'poison-next': { shows: /block\w* partition/ },
    load: { value: 6, shows: /The lag/ },
    'job-time': { value: 2_000, shows: /The lag/ },
    consumers: { value: 3, shows: /revoked/ },
  },
  'sandbox-counter': {
    'freeze-holder': { shows: /No app is running/ },
    apps: { value: 3, shows: /lost/ },
  },
  'sandbox-outbox': {
    'kill-web-app': { shows: /without a job|web app is not running/ },
    'kill-relay': { needs: ['send', 'outbox'], shows: /relay is not running/ },
    load: { value: 1.2, shows: /are unfinished/ },
    // An upload comes only every 3.3 s, and a backlog takes three.
    'job-time': { value: 6_000, shows: /are unfinished/, extraSeconds: 8, warningSeconds: 15 },
  },
  'sandbox-database': {
    'kill-working-app': { shows: /No app is running|orphaned/ },
    apps: { value: 3, shows: /duplicate/ },
    load: { value: 1.5, shows: /are unfinished/ },
    'job-time': { value: 6_000, shows: /are unfinished/, warningSeconds: 15 },
  },
};

describe.each(SETUP_IDS)('*Break it* in %s', (preset) => {
  const { buttons, sliders } = getPlayground(preset);
  const faults = buttons.filter(({ repairParameter }) => repairParameter === undefined);

  it.each([...faults, ...sliders].map(({ id }) => id))('%s shows its effect in about five seconds', (id) => {
    const { value, shows, needs, extraSeconds = 0, warningSeconds } = BREAKS[preset]![id]!;
    const delays = MOMENTS.map((moment) => {
      const player = openPlayground(preset, moment);
      if (needs) player.choose(...needs).wait(1);
      const before = typeof shows === 'string' ? player.metric(shows) : 0;
      if (value === undefined) player.press(id);
      else player.slide(id, value);
      const isShown = () => (typeof shows === 'string' ? player.metric(shows) > before : shows.test(player.status));
      if (warningSeconds === undefined) return player.waitFor(isShown);
      const delay = player.waitFor(() => player.read().tone !== 'calm');
      expect(delay + player.waitFor(isShown)).toBeLessThanOrEqual(5.5 + extraSeconds + warningSeconds);
      return delay;
    });
    expect(median(delays)).toBeLessThanOrEqual(5 + extraSeconds);
    expect(Math.max(...delays)).toBeLessThanOrEqual(5.5 + extraSeconds);
  });
});
