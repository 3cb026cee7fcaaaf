import { getTallyId } from '../../../forks/tallies.ts';
import type { WhySubject } from '../../../narration/why.ts';
import type { Session } from '../../../playback/session.ts';
import type { TraceEntry } from '../../../simulation/kernel/types.ts';
import type { Harm } from '../../../simulation/scenarios/harm.ts';
import { sortedJson } from '../../../simulation/scenarios/json.ts';
import type { Playground, PlaygroundAlarm } from '../../../worlds/shared/picture/playground.ts';
import { getBands } from '../../panels/bands.ts';
import type { WhyQuery } from '../../panels/whyStore.ts';
import { replayRecent } from '../readout/meters.ts';

type RaisedAlarm = { readonly alarm: PlaygroundAlarm; readonly subjects: readonly WhySubject[] };

/** The alarm whose harm *What helps* tries to end. Without one, *Why?* shows only its steps. */
export function chooseHelpAlarm(
  playground: Playground,
  raised: readonly RaisedAlarm[],
  { about, status, answer }: Pick<WhyQuery, 'about' | 'status' | 'answer'>,
): PlaygroundAlarm | undefined {
  if (status?.kind === 'alarm') return status.alarm;
  const invariantId = about.kind === 'promise' ? about.id : answer?.invariantId;
  const hasInvariant = (alarm: PlaygroundAlarm) =>
    findHarm(playground, alarm)?.invariantIds?.some((id) => id === invariantId);
  if (status?.kind === 'harm') {
    const backlog = playground.harmRules.harms.find(({ id, unit }) => id === status.id && unit === 'backlog');
    if (backlog !== undefined) return getBacklogAlarm(backlog);
    return playground.alarms.find((alarm) => getTallyId(alarm) === status.id) ?? playground.alarms.find(hasInvariant);
  }
  const key = sortedJson(about);
  const bySubject = raised.find(({ subjects }) => subjects.some((subject) => sortedJson(subject) === key));
  return (bySubject ?? raised.find(({ alarm }) => hasInvariant(alarm)))?.alarm;
}

/** Cached, because a new alarm would start the trials again. */
const backlogAlarms = new WeakMap<Harm, PlaygroundAlarm>();

/** The status line names a stuck backlog only while the playground's own alarm is silent, so that alarm can't tell when it ends. */
function getBacklogAlarm(harm: Harm): PlaygroundAlarm {
  if (!backlogAlarms.has(harm))
    backlogAlarms.set(harm, { metricId: harm.id, describe: harm.summarize, findSubject: () => ({ kind: 'run' }) });
  return backlogAlarms.get(harm)!;
}

/** What each alarm that is raised at the playhead is about: its own subject, the jobs it counts, and their recent events. */
export function withSubjects(
  session: Session,
  playground: Playground,
  raised: readonly PlaygroundAlarm[],
): readonly RaisedAlarm[] {
  const { world, frame } = session.getState();
  const { fromMicros, entries } = replayRecent(session);
  const getJobId = (entry: TraceEntry) => playground.harmRules.getJobId(entry);
  const lostIds = getBands(world, frame)
    .filter((band) => band.fromMicros > fromMicros)
    .map(({ jobId }) => jobId);
  const duplicatedIds = entries.filter(isDuplicate).map(getJobId);
  return raised.map((alarm) => {
    const subject = alarm.findSubject(entries, frame);
    const outcome = findHarm(playground, alarm)?.outcome;
    const jobIds = [
      ...(subject.kind === 'job' ? [subject.id] : []),
      ...entries.filter(({ id }) => subject.kind === 'entry' && id === subject.id).map(getJobId),
      ...(outcome === 'lost' ? lostIds : []),
      ...(outcome === 'duplicate' ? duplicatedIds : []),
    ].filter((id) => id !== undefined);
    const jobEntries = entries.filter((entry) => jobIds.some((id) => id === getJobId(entry)));
    return {
      alarm,
      subjects: [
        subject,
        ...jobIds.map((id) => ({ kind: 'job', id }) as const),
        ...jobEntries.map(({ id }) => ({ kind: 'entry', id }) as const),
      ],
    };
  });
}

const findHarm = ({ harmRules }: Playground, alarm: PlaygroundAlarm) =>
  harmRules.harms.find(({ id }) => id === getTallyId(alarm));

const isDuplicate = ({ kind, data }: TraceEntry): boolean => kind === 'effectApplied' && Number(data.times) > 1;
