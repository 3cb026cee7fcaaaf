import { formatDuration } from '#common/format/duration.ts';
import { formatShare } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import { getEnd } from '#engine/scene/result/selection.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { isCoordinator } from '../../model/protocol/actingLeaders.ts';
import type { Entry } from '../../model/types.ts';
import { formatSubject, getName } from './names.ts';

/** Who leads, and the periods in which nobody does or several do. */
export const getLeadershipFacts = (trace: readonly Entry[], untilMicros: Micros): ResultFact[] => [
  ...getTerms(trace, untilMicros),
  ...getGapsAndOverlaps(trace, untilMicros),
  ...trace.flatMap(getMoment),
  ...getSides(trace),
];

export const endsLeadership = ({ kind }: Entry): boolean =>
  kind === 'leadershipEnded' || kind === 'crashed' || kind === 'left';

/** Each time in office twice, so that evidence can leave out the fencing token until it has been explained. */
function getTerms(trace: readonly Entry[], untilMicros: Micros): ResultFact[] {
  const periods = new Periods();
  for (const entry of trace) {
    const { address: process, atMicros } = entry;
    if (endsLeadership(entry)) for (const key of [process, `${process} token`]) periods.end(key, atMicros);
    if (entry.kind !== 'leadershipBegan') continue;
    const bar = { process, tone: 'active', shape: 'solid' } as const;
    const { token } = entry.data;
    periods.begin(process, atMicros, () => ({ ...bar, kind: 'leader', label: 'leads' }));
    periods.begin(`${process} token`, atMicros, () => ({
      ...bar,
      kind: 'leaderWithToken',
      label: `leads with fencing token ${token}`,
      shortLabel: `token ${token}`,
    }));
  }
  return periods.getFacts(untilMicros);
}

/** A paused leader doesn't act, as in the metrics. */
function getGapsAndOverlaps(trace: readonly Entry[], untilMicros: Micros): ResultFact[] {
  const believing = new Set<Address>();
  const paused = new Set<Address>();
  const periods = new Periods();
  let count = 0;
  for (const entry of trace) {
    const { kind, address, atMicros } = entry;
    if (kind === 'leadershipBegan') believing.add(address);
    else if (kind === 'paused') paused.add(address);
    else if (kind === 'resumed') paused.delete(address);
    else if (endsLeadership(entry)) for (const set of [believing, paused]) set.delete(address);
    else continue;
    const acting = [...believing].filter((leader) => !paused.has(leader));
    if (acting.length > 0) for (const key of ['gap', 'episode']) periods.end(key, atMicros);
    if (acting.length < 2) periods.end('overlap', atMicros);
    if (acting.length === 0 && count > 0) {
      periods.begin('gap', atMicros, (length) => describeGap(entry, length));
      periods.begin('episode', atMicros, (length) => describeEpisode(entry, length));
    }
    if (acting.length >= 2 && count < 2)
      periods.begin('overlap', atMicros, (length) => describeOverlap(acting, length));
    count = acting.length;
  }
  const facts = periods
    .getFacts(untilMicros)
    .filter(({ fromMicros, toMicros }) => toMicros !== fromMicros || toMicros === untilMicros);
  return facts.flatMap((fact) => (fact.kind === 'gap' ? splitOffTotal(fact) : fact));
}

function describeCause(entry: Entry): string {
  if (entry.kind === 'leadershipEnded')
    return entry.data.because === 'released' ? 'After a release' : 'After stepping down';
  if (entry.kind === 'paused') return 'During a freeze';
  return entry.kind === 'crashed' && entry.data.stop === undefined ? 'After a crash' : 'After a shutdown';
}

const describeGap = ({ kind, address }: Entry, length: string) =>
  ({
    kind: 'leaderless',
    label: `no leader for ${length}`,
    shortLabel: 'no leader',
    tone: 'waiting',
    sentence: `${kind === 'leadershipEnded' ? `${formatSubject([address])} stepped down first. ` : ''}There was no leader for ${length}.`,
    severity: FACT_SEVERITY.minor,
  }) as const;

const describeOverlap = (leaders: readonly Address[], length: string) =>
  ({
    kind: 'twoLeaders',
    label: `two leaders for ${length}`,
    shortLabel: 'two leaders',
    tone: 'failed',
    sentence: `${formatSubject(leaders)} led at the same time for ${length}.`,
    severity: FACT_SEVERITY.moderate,
  }) as const;

/** A gap in a lane of its own, named after its cause. */
function describeEpisode(cause: Entry, length: string) {
  const episode = { name: describeCause(cause), startMicros: cause.atMicros };
  return { kind: 'gap', episode, label: 'no leader', tone: 'waiting', result: length } as const;
}

/** Moves a gap's length from its bar to the end of its lane. */
function splitOffTotal(gap: ResultFact): ResultFact[] {
  const { result: _length, ...bar } = gap;
  const { toMicros = gap.fromMicros, ...total } = gap;
  return [
    bar,
    { ...total, kind: 'gapLength', label: 'jobs wait', tone: 'neutral', shape: 'total', fromMicros: toMicros },
  ];
}

/** For each coordinator that ever leads, the others on its side of a network partition. */
function getSides(trace: readonly Entry[]): ResultFact[] {
  const leaders = new Set(trace.flatMap(({ kind, address }) => (kind === 'leadershipBegan' ? address : [])));
  return trace.flatMap((entry) => {
    if (entry.kind !== 'partitioned') return [];
    return entry.data.sides.flatMap((side) => {
      const label = `its side: ${formatList(side.filter(isCoordinator).map(getName))}`;
      const fact = { kind: 'side', label, tone: 'neutral', fromMicros: entry.atMicros } as const;
      return side.filter((process) => leaders.has(process)).map((process) => ({ ...fact, process }));
    });
  });
}

/** What the standbys waited for in the latest gap of each kind: the rest of the lease, and then their next try. */
export function getGapCauses(trace: readonly Entry[], facts: readonly ResultFact[]): ResultFact[] {
  const gaps = new Map(facts.filter(({ kind }) => kind === 'gap').map((gap) => [gap.episode?.name, gap]));
  return [...gaps.values()].flatMap((gap) => {
    const isInGap = ({ atMicros }: Entry) => gap.fromMicros <= atMicros && atMicros <= getEnd(gap);
    const expiry = trace.find((entry) => entry.kind === 'leaseExpired' && isInGap(entry));
    const grant = trace.find((entry) => entry.kind === 'leaseGranted' && isInGap(entry));
    const cause = { kind: 'gapCause', episode: gap.episode };
    const causes: (ResultFact | undefined)[] = [
      expiry && {
        ...cause,
        label: 'the lease runs out',
        tone: 'suspect',
        fromMicros: gap.fromMicros,
        toMicros: expiry.atMicros,
      },
      grant && { ...cause, label: 'a standby’s next try', tone: 'active', fromMicros: grant.atMicros },
    ];
    return causes.filter((fact) => fact !== undefined);
  });
}

function getMoment(entry: Entry): ResultFact[] {
  const at = { process: entry.address, fromMicros: entry.atMicros };
  if (entry.kind === 'leadershipEnded') {
    const label = entry.data.because === 'released' ? 'releases' : 'steps down';
    return [{ ...at, kind: 'stepDown', label, tone: 'neutral' }];
  }
  if (entry.kind !== 'skewed') return [];
  const { ratePpm = TRUE_RATE_PPM, offsetMs = 0 } = entry.data;
  const label =
    ratePpm === TRUE_RATE_PPM
      ? `clock ${formatDuration(Math.abs(offsetMs) * 1_000)} off`
      : `clock at ${formatShare(ratePpm / TRUE_RATE_PPM)} speed`;
  return [{ ...at, kind: 'wrongClock', label, tone: 'duplicate' }];
}
