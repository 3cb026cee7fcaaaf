import { formatMs } from '#common/format/duration.ts';
import { formatShare } from '#common/format/format.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { FaultPlan, FaultStep } from '../../../../../common/programs/faultPlan.ts';
import type { RaftRun } from '../../../../model/types.ts';
import { formatServers, formatSubject } from '../report.ts';
import { type Action, listActions } from './actions.ts';

/* Words the steps that led to a harm. They are read from the trace, so they also cover the director's own faults. */

/** A shorter pause is only the time that messages take. */
const MIN_WAIT_MS = 1_000;
/** A wait with more elections only counts them. */
const MAX_LISTED_WINS = 2;

const SERVER_VERBS = {
  kill: 'Kill',
  restart: 'Restart',
  reboot: 'Kill and restart',
  freeze: 'Freeze',
  wake: 'Wake',
  wipe: 'Wipe the disk of',
};

const MESSAGE_NAMES: { readonly [kind: string]: string } = {
  requestVote: 'vote request',
  requestVoteReply: 'vote reply',
  appendEntriesReply: 'appendEntries reply',
};

function describePartition(sides: readonly (readonly Address[])[]): string {
  const [smallest, ...others] = sides.toSorted((a, b) => a.length - b.length);
  if (others.length > 1 && sides.every((side) => side.length === 1)) return 'Isolate every server';
  if (others.length > 1) return `Split the network into ${formatList(sides.map((side) => `(${formatServers(side)})`))}`;
  return smallest!.length === 1
    ? `Isolate ${formatServers(smallest!)}`
    : `Cut ${formatServers(smallest!)} off from the others`;
}

function describeLink({ from, to, bothWays, byMs }: Extract<Action, { kind: 'link' }>): string {
  const ends = bothWays
    ? `between ${formatServers([from, to])}`
    : `from ${formatAddress(from)} to ${formatAddress(to)}`;
  return byMs === undefined ? `Drop all messages ${ends}` : `Delay all messages ${ends} by ${formatMs(byMs)}`;
}

function describeAction(action: Action): string {
  switch (action.kind) {
    case 'timeOut': {
      const times = ['', ' twice'][action.count - 1] ?? ` ${action.count} times`;
      return `Make ${formatServers(action.servers)} time out${times}`;
    }
    case 'partition':
      return describePartition(action.sides);
    case 'heal':
      return 'Heal the network';
    case 'link':
      return describeLink(action);
    case 'messages': {
      const { message, from, to, byMs } = action;
      const which = `the ${MESSAGE_NAMES[message] ?? message} from ${formatAddress(from)} to ${formatServers(to)}`;
      return byMs === undefined ? `Drop ${which}` : `Delay ${which} by ${formatMs(byMs)}`;
    }
    case 'loss':
      return action.share === 0 ? 'Stop losing messages' : `Start losing ${formatShare(action.share)} of all messages`;
    case 'submit': {
      const { server, firstJob, lastJob } = action;
      return `Give ${formatAddress(server)} ${firstJob === lastJob ? `job ${firstJob}` : `jobs ${firstJob}–${lastJob}`}`;
    }
    case 'win':
      return `${formatSubject(action.server)} wins term ${action.term}`;
    default:
      return `${SERVER_VERBS[action.kind]} ${formatServers(action.servers)}`;
  }
}

/** Shrinking switches these off unless the failure needs them. */
function listConditions({ linkJitterMs = 0, messageDuplicationProbability = 0 }: FaultPlan['settings']): FaultStep[] {
  const texts = [
    linkJitterMs > 0 && `messages are up to ${formatMs(linkJitterMs)} late, so they can overtake each other (jitter)`,
    messageDuplicationProbability > 0 && `${formatShare(messageDuplicationProbability)} of all messages arrive twice`,
  ];
  return texts.flatMap((text) =>
    text ? { kind: 'condition', atMicros: undefined, text: `${capitalize(text)}.` } : [],
  );
}

/** The director ends a run by giving each new leader another job. Only the first of those jobs begins a new wait. */
function listRetries(actions: readonly Action[], entries: RaftRun['entries']): readonly Action[] {
  const finalJobs = entries.flatMap((entry) => {
    const command = entry.kind === 'commandGiven' ? entry.data.command : undefined;
    return command?.do === 'submit' && command.at === 'leader' ? [command.item] : [];
  });
  const isFinalJob = (action: Action | undefined) => action?.kind === 'submit' && finalJobs.includes(action.firstJob);
  return actions
    .filter(({ kind }) => kind !== 'win')
    .filter((action, index, all) => isFinalJob(action) && isFinalJob(all[index - 1]));
}

const toStep = (action: Action): FaultStep => ({
  kind: action.kind === 'win' ? 'event' : 'action',
  atMicros: action.atMicros,
  text: `${describeAction(action)}.`,
});

function summarize(during: readonly Action[]): string {
  const winCount = during.filter(({ kind }) => kind === 'win').length;
  const facts = [
    winCount > 0 && `the servers elect ${winCount === 1 ? 'a leader' : `a leader ${winCount} times`}`,
    during.length > winCount && 'each new leader gets another job',
  ];
  return `Meanwhile, ${facts.filter(Boolean).join(', and ')}.`;
}

/** One wait lasts until the next action, whoever wins `meanwhile`. It begins after a win that follows its action directly. */
function listStepsBetween(startMicros: Micros, endMicros: Micros, meanwhile: readonly Action[]): FaultStep[] {
  const direct = meanwhile.filter(
    ({ kind, atMicros }) => kind === 'win' && atMicros < startMicros + msToMicros(MIN_WAIT_MS),
  );
  const during = meanwhile.filter((action) => !direct.includes(action));
  const atMicros = direct.at(-1)?.atMicros ?? startMicros;
  const ms = Math.round(microsToMs(endMicros - atMicros) / 100) * 100;
  if (ms <= MIN_WAIT_MS) return meanwhile.map(toStep);
  const wait = { kind: 'wait', atMicros, text: `Wait ${formatMs(ms)}.` } as const;
  const isBrief = during.length <= MAX_LISTED_WINS && during.every(({ kind }) => kind === 'win');
  const rest = isBrief ? [wait, ...during.map(toStep)] : [{ ...wait, text: `${wait.text} ${summarize(during)}` }];
  return [...direct.map(toStep), ...rest];
}

export function listSteps(
  settings: FaultPlan['settings'],
  entries: readonly TraceEntry[],
  untilMicros: Micros,
): readonly FaultStep[] {
  const actions = listActions(entries as RaftRun['entries'], untilMicros);
  const retries = listRetries(actions, entries as RaftRun['entries']);
  const starts = actions.filter((action) => action.kind !== 'win' && !retries.includes(action));
  const steps = [undefined, ...starts].flatMap((start, index) => {
    const end = starts[index];
    const meanwhile = actions.slice(start ? actions.indexOf(start) + 1 : 0, end && actions.indexOf(end));
    const following = listStepsBetween(start?.atMicros ?? 0, end?.atMicros ?? untilMicros, meanwhile);
    return start ? [toStep(start), ...following] : following;
  });
  return [...listConditions(settings), ...steps];
}
