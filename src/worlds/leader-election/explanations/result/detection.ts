import { greatest, group, pairs } from 'd3-array';
import { formatMs } from '#common/format/duration.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import type { Entry } from '../../model/types.ts';
import { getName } from './names.ts';

/** How the others notice that a leader is gone: heartbeats that stop, or a lease that runs out. */
export const getDetectionFacts = (trace: readonly Entry[], untilMicros: Micros, parameters: Params): ResultFact[] => [
  ...getHeartbeatFacts(trace),
  ...getLeaseFacts(trace, untilMicros, parameters),
  ...getHeldLeases(trace, untilMicros, parameters),
  ...trace.flatMap(getLockServiceNews),
];

/** What a coordinator hears from the lock service, or doesn't. */
function getLockServiceNews(entry: Entry): ResultFact[] {
  const at = { process: entry.address, fromMicros: entry.atMicros };
  if (entry.kind === 'messageDropped' && entry.data.message.kind === 'renewed')
    return [{ ...at, kind: 'lostAnswer', lane: 'receives', label: 'answers lost', tone: 'failed', shape: 'cross' }];
  if (entry.kind !== 'messageDelivered') return [];
  if (entry.data.message.kind === 'record' && entry.data.message.holder !== null)
    return [{ ...at, kind: 'poll', label: 'looks at the lease', tone: 'waiting' }];
  return entry.data.message.kind === 'watchFired'
    ? [{ ...at, kind: 'notice', label: 'is notified', tone: 'suspect' }]
    : [];
}

/** The longest time between two heartbeats, if no standby has raised a false alarm. Its length would give a goal's answer away. */
function getLongestSilence(facts: readonly ResultFact[]): ResultFact[] {
  if (facts.some(({ kind }) => kind === 'falseAlarm')) return [];
  const neighbours = [...group(facts, ({ process }) => process).values()].flatMap((own) => pairs(own));
  const silences = neighbours.filter((pair) => pair.every(({ kind }) => kind === 'heartbeat'));
  const longest = greatest(silences, ([from, to]) => to.fromMicros - from.fromMicros);
  if (longest === undefined) return [];
  const [from, { fromMicros: toMicros }] = longest;
  return [{ ...from, toMicros, kind: 'longestSilence', label: 'longest silence while healthy', tone: 'delayed' }];
}

function getHeartbeatFacts(trace: readonly Entry[]): ResultFact[] {
  const lastHeard = new Map<string, Micros>();
  const down = new Set<Address>();
  const suspected = new Set<string>();
  const facts = trace.flatMap((entry): ResultFact | ResultFact[] => {
    const { address: process, atMicros } = entry;
    if (entry.kind === 'crashed') down.add(process);
    if (entry.kind === 'restarted') down.delete(process);
    if (entry.kind === 'messageDelivered' && entry.data.message.kind === 'heartbeat') {
      const link = `${process} ${entry.data.from}`;
      lastHeard.set(link, atMicros);
      if (suspected.delete(link))
        return { kind: 'lateHeartbeat', process, label: 'late heartbeat', tone: 'delayed', fromMicros: atMicros };
      return { kind: 'heartbeat', process, label: 'heartbeats', tone: 'waiting', fromMicros: atMicros };
    }
    const fromMicros = entry.kind === 'leaderSuspected' ? lastHeard.get(`${process} ${entry.data.who}`) : undefined;
    if (entry.kind !== 'leaderSuspected' || fromMicros === undefined) return [];
    if (!down.has(entry.data.who)) suspected.add(`${process} ${entry.data.who}`);
    const silence = { process, tone: 'suspect', shape: 'dashed', fromMicros, toMicros: atMicros } as const;
    const label = `silence for ${formatMs((atMicros - fromMicros) / 1_000)}`;
    return { ...silence, kind: down.has(entry.data.who) ? 'silence' : 'falseAlarm', label, shortLabel: 'silence' };
  });
  return [...facts, ...getLongestSilence(facts)];
}

function describeExpiry({ strategy, sessionGraceFactor }: Params): Pick<ResultFact, 'label' | 'shortLabel'> {
  if (strategy === 'lease') return { label: 'the lease runs out', shortLabel: 'lease' };
  const label = sessionGraceFactor === 1 ? 'the session runs out' : `${sessionGraceFactor} × the session’s TTL`;
  return { label, shortLabel: 'session' };
}

/** One bar for each lease, from its grant until it expires, is released or goes to another coordinator. */
function getHeldLeases(trace: readonly Entry[], untilMicros: Micros, initial: Params): ResultFact[] {
  if (initial.strategy !== 'lease') return [];
  const parameters = { ...initial };
  const leases: { holder: Address; fromMicros: Micros; toMicros: Micros }[] = [];
  for (const { kind, data, atMicros } of trace) {
    if (kind === 'parameterChanged') Object.assign(parameters, { [data.name]: data.value });
    const latest = leases.at(-1);
    const toMicros = Math.min(untilMicros, atMicros + msToMicros(parameters.leaseDurationMs));
    if (latest && kind === 'leaseRenewed') latest.toMicros = toMicros;
    if (latest && (kind === 'leaseReleased' || kind === 'leaseGranted'))
      latest.toMicros = Math.min(latest.toMicros, atMicros);
    if (kind === 'leaseGranted') leases.push({ holder: data.holder, fromMicros: atMicros, toMicros });
  }
  return leases.map(({ holder, ...period }) => ({
    ...period,
    kind: 'lease',
    process: LOCK_SERVICE,
    label: `${getName(holder)}’s lease`,
    tone: 'suspect',
  }));
}

function getLeaseFacts(trace: readonly Entry[], untilMicros: Micros, initial: Params): ResultFact[] {
  const parameters = { ...initial };
  const process = LOCK_SERVICE;
  const delays = new Periods();
  const lastRenewals = new Map<Address, { readonly fromMicros: Micros; readonly dueMicros: Micros }>();
  const facts = trace.flatMap((entry): ResultFact | ResultFact[] => {
    const { atMicros } = entry;
    switch (entry.kind) {
      case 'parameterChanged':
        Object.assign(parameters, { [entry.data.name]: entry.data.value });
        return [];
      case 'leaseGranted':
      case 'leaseRenewed':
        lastRenewals.set(entry.data.holder, {
          fromMicros: atMicros,
          dueMicros: atMicros + msToMicros(parameters.leaseDurationMs),
        });
        return { kind: 'renewal', process, label: 'renewals', tone: 'waiting', fromMicros: atMicros };
      case 'leaseReleased':
        lastRenewals.delete(entry.data.holder);
        return [];
      case 'leaseExpired': {
        // Each standby reports the same expiry.
        const renewal = lastRenewals.get(entry.data.holder);
        if (renewal === undefined) return [];
        lastRenewals.delete(entry.data.holder);
        // A standby counts from when it saw the last renewal, so it notices the expiry late.
        const toMicros = entry.data.judgedBy === 'standby' ? Math.min(atMicros, renewal.dueMicros) : atMicros;
        const period = { process, fromMicros: renewal.fromMicros, toMicros };
        const expiry: ResultFact = { ...period, kind: 'expiry', ...describeExpiry(parameters), tone: 'suspect' };
        if (toMicros === atMicros) return expiry;
        const delay = { process, fromMicros: toMicros, toMicros: atMicros };
        return [
          expiry,
          { ...delay, kind: 'unnoticedExpiry', label: 'not noticed yet', tone: 'delayed', shape: 'dashed' },
        ];
      }
      case 'lockDelayBegan':
        delays.begin(process, atMicros, () => ({ kind: 'lockDelay', process, label: 'lock delay', tone: 'delayed' }));
        return [];
      case 'lockDelayEnded':
        delays.end(process, atMicros);
        return [];
      default:
        return [];
    }
  });
  return [...facts, ...delays.getFacts(untilMicros)];
}
