import { formatMs } from '#common/format/duration.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { getCutOffSides } from '../simulation/kernel/partitionSides.ts';
import { type DropReason, isKernelEntry } from '../simulation/kernel/trace.ts';
import type {
  Json,
  KernelEntry,
  MessageOf,
  ParamName,
  TraceEntry,
  WorldTypes,
  WorldView,
} from '../simulation/kernel/types.ts';
import { formatMissedReason } from '../simulation/scenarios/formatMissedReason.ts';
import { formatParameterValue } from '../simulation/scenarios/formatParameter.ts';
import { createNamer } from '../simulation/scenarios/names.ts';
import type { ParameterDescription, ProcessDescription, Sentence } from '../simulation/scenarios/types.ts';
import { getStopPhrase } from './plannedStops.ts';

/* Event log sentences for the kernel's entries (faults, the network, parameters), shared by all worlds. */

/** How a world describes a dropped message. `about` follows the message's name: " about job 3". */
export type DroppedMessage = {
  readonly level: Sentence['level'];
  readonly words: string;
  readonly about: string;
  readonly itemId?: number | undefined;
  /** Nobody misses it, because it only answers a process that is gone. */
  readonly isHarmless?: boolean;
};

type WorldNames<W extends WorldTypes = WorldTypes> = {
  readonly processes: readonly ProcessDescription[];
  readonly parameters: readonly ParameterDescription[];
  readonly describeMessage: (message: MessageOf<W>, reason: DropReason, parameters?: W['params']) => DroppedMessage;
  /** Custom descriptions of a new value, for parameters whose label is not enough. */
  readonly settings?: { readonly [Name in ParamName<W>]?: (value: W['params'][Name]) => string | undefined };
};

/** Builds a sentence, adding the initial capital and the full stop. */
export function createSentence(level: Sentence['level'], text: string, itemId?: number): Sentence {
  return { text: `${capitalize(text)}.`, level, itemId };
}

/**
 * Creates a formatter for kernel entries that uses a world's names and parameters. It returns undefined for entries
 * that the log omits.
 */
export function createKernelEntryFormatter<W extends WorldTypes>(
  names: WorldNames<W>,
): (entry: TraceEntry, view?: WorldView) => Sentence | undefined {
  // The entries come from the same world, so its callbacks get only its own messages and values.
  const { processes, parameters, describeMessage: ofMessage, settings = {} } = names as unknown as WorldNames;
  const described = new Map(parameters.map((parameter) => [parameter.name, parameter]));
  const nameAddress = createNamer(processes);
  const name = (address: unknown) => nameAddress(String(address));
  const getLabel = (parameter: string) => described.get(parameter)?.label ?? parameter;

  const describeChange = (parameter: string, value: Json): Sentence => {
    const counted = processes.find(({ countParameter }) => countParameter === parameter)?.label;
    // The setting also counts those that are down, so this doesn't say how many there are.
    if (counted !== undefined) return createSentence('action', `the number of ${counted}s is set to ${value}`);
    const custom = settings[parameter]?.(value);
    if (custom !== undefined) return createSentence('action', custom);
    const text = `“${getLabel(parameter)}” is now ${formatValue(parameter, value)}`;
    return { ...createSentence('action', text), isLabelAndValue: true };
  };

  return (entry, view) => {
    const address = name(entry.address);
    if (!isKernelEntry(entry)) return undefined;
    const { kind, data } = entry;
    switch (kind) {
      case 'deployStarted':
        return createSentence('action', `a deploy of version ${data.version} begins`);
      case 'deployFinished':
        return createSentence('milestone', `the deploy of version ${data.version} is finished`);
      case 'terminated':
        return createSentence('milestone', describeSignal(address, getStopPhrase(parameters), data));
      case 'crashed':
        if (data.stop === 'exited') return createSentence('milestone', `${address} stops after SIGTERM`);
        if (data.stop === 'killed')
          return createSentence(
            'trouble',
            `${address} is killed: ${data.isUnhealthy ? 'it is unhealthy' : 'its grace period is over'}`,
          );
        return createSentence('trouble', `${address} crashes`);
      case 'restarted': {
        const version = view?.process(entry.address)?.version;
        const how = version === undefined ? 'restarts with only what is on its disk' : `starts with version ${version}`;
        return createSentence('milestone', `${address} ${how}`);
      }
      case 'paused':
        return createSentence('trouble', `${address} is frozen and does not know it`);
      case 'resumed':
        return createSentence('milestone', `${address} wakes up and carries on as if nothing had happened`);
      case 'left':
        return createSentence('milestone', `${address} has left`);
      case 'started':
        return entry.atMicros > 0 ? createSentence('milestone', `${address} joins`) : undefined;
      case 'diskWiped':
        return createSentence('trouble', `the disk of ${address} is wiped`);
      case 'skewed':
        return createSentence('trouble', `the clock of ${address} is changed`);
      case 'slowed':
        return createSentence(
          data.factor === 1 ? 'milestone' : 'trouble',
          data.factor === 1
            ? `${address} works at its usual pace again`
            : `${address} works ${data.factor} times slower`,
        );
      case 'parameterChanged':
        return describeChange(data.name, data.value);
      case 'partitioned':
        return createSentence('trouble', describePartition(data.sides, name));
      case 'healed':
        return createSentence('milestone', 'the network is connected again');
      case 'linkCut':
        return createSentence(
          'trouble',
          data.bothWays
            ? `${name(data.from)} and ${name(data.to)} cannot reach each other`
            : `${name(data.from)} cannot reach ${name(data.to)}`,
        );
      case 'linkMended':
        return createSentence('milestone', 'the link works again');
      case 'linkSlowed': {
        const [from, to] = [name(data.from), name(data.to)];
        const direction = data.bothWays ? `between ${from} and ${to}` : `from ${from} to ${to}`;
        return createSentence('trouble', `messages ${direction} take ${formatMs(data.byMicros / 1000)} longer`);
      }
      case 'messageAwaited':
        return createSentence('action', describeAwaited(data));
      case 'messageNotAwaited':
        return createSentence('action', 'the next message is delivered normally after all');
      case 'messageDelayed':
        return createSentence('trouble', `a message to ${address} is delayed by ${formatMs(data.byMicros / 1000)}`);
      case 'messageDropped':
        return describeDropped(entry.address, data, view);
      case 'commandMissed':
        return createSentence('action', `nothing happens: ${name(formatMissedReason(data.reason))}`);
      default:
        return undefined;
    }
  };

  /** Formats a parameter value as its control shows it. A value in words stands in quotes. */
  function formatValue(name: string, value: Json): string {
    const parameter = described.get(name);
    if (parameter === undefined) return String(value);
    const text = formatParameterValue(parameter, value);
    const isWord = parameter.kind === 'number' && parameter.words?.[Number(value)] !== undefined;
    return parameter.kind === 'choice' || isWord ? `“${text}”` : text;
  }

  function describeAwaited(data: KernelEntry<'messageAwaited'>['data']): string {
    const about = data.messageKind === undefined ? '' : ` (${data.messageKind})`;
    const from = data.from === undefined ? '' : ` from ${name(data.from)}`;
    const to = data.to === undefined ? '' : ` to ${name(data.to)}`;
    const fate = data.byMicros === undefined ? 'lost' : `${formatMs(data.byMicros / 1000)} late`;
    return `the next message${about}${from}${to} will be ${fate}`;
  }

  function describeDropped(to: string, data: KernelEntry<'messageDropped'>['data'], view?: WorldView): Sentence {
    const reason = DROP_REASONS[data.reason];
    const { level, words: kind, about, itemId, isHarmless } = ofMessage(data.message, data.reason, view?.parameters);
    return createSentence(
      level,
      `a message (${kind})${about} from ${name(data.from)} to ${name(to)} ${isHarmless ? 'is no longer needed' : 'does not arrive'}: ${reason}`,
      itemId,
    );
  }
}

function describeSignal(
  name: string,
  phrase: string,
  { reason, graceMicros }: KernelEntry<'terminated'>['data'],
): string {
  const occasion = {
    terminate: '',
    deploy: ' for the deploy',
    scaleIn: ' for the scale-in',
    unhealthy: ' after failed health checks',
  }[reason];
  const limit = graceMicros === undefined ? '' : `, and has ${formatMs(graceMicros / 1000)} to stop`;
  return `${name} is ${phrase}${occasion}${limit}`;
}

/** "the network is split: server 1 and client 1 apart from the others". */
function describePartition(sides: readonly (readonly string[])[], name: (address: unknown) => string): string {
  const apart = getCutOffSides(sides).map((side) => formatList(side.map(name)));
  if (apart.length === 0) return 'the network is split';
  return `the network is split: ${apart.join('; ')} apart from the others`;
}

const DROP_REASONS: Readonly<Record<DropReason, string>> = {
  lost: 'lost on the way',
  recipientDown: 'its recipient isn’t running',
  noSuchRecipient: 'its recipient has left',
  partitioned: 'the network is split',
  cut: 'the link is cut',
  cutWhileInFlight: 'the link was cut while it was on its way',
  byHand: 'dropped by hand',
};
