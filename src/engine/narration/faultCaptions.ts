import { formatMs } from '#common/format/duration.ts';
import { formatFactor } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import { findMainSide, getCutOffSides, isClientAddress } from '../simulation/kernel/partitionSides.ts';
import type { Address, WorldTypes } from '../simulation/kernel/types.ts';
import { agree, type CaptionContext, getAddresses } from './captionContext.ts';
import { type CaptionRule, type CaptionSentence, createRuleBuilder, Priority, unchanged } from './captionRule.ts';
import { createPlannedStopRules } from './plannedStopCaptions.ts';
import { findEndedFault } from './timelineQueries.ts';
import { formatProcesses } from './wording.ts';

export type FaultCaptionOptions<W extends WorldTypes = WorldTypes> = {
  /** Whether the process was leader when it crashed or was paused. */
  wasLeader?(address: Address, run: CaptionContext<W>): boolean;
  /** A second sentence for a crash or a kill: what it interrupts. */
  describeCrash?(address: Address, run: CaptionContext<W>): CaptionSentence | undefined;
  /** Replaces the sentence for a process that continues after a pause. */
  describeResume?(address: Address, run: CaptionContext<W>): CaptionSentence | undefined;
  /** Whether the process restarts from its disk. */
  hasDisk?(address: Address): boolean;
};

const TRUE_RATE_PPM = 1_000_000;
/** Limits the captions of each kind of random fault. Those of a user's actions have no limit. */
const MAX_RANDOM_FAULTS = 1;
const NETWORK_CHANGES = ['partitioned', 'healed', 'linkCut', 'linkMended'] as const;

/** Caption rules for the faults and actions that all worlds share. */
export function createFaultRules<W extends WorldTypes>(worldOptions: FaultCaptionOptions<W>): readonly CaptionRule[] {
  const options = worldOptions as unknown as FaultCaptionOptions;
  return [...createProcessRules(options), ...createPlannedStopRules(options.describeCrash), ...environmentRules];
}

const rule = createRuleBuilder<WorldTypes>();

const haveStatus = (addresses: readonly Address[], status: string, { view }: CaptionContext) =>
  addresses.every((address) => view.process(address)?.status === status);

function createProcessRules(options: FaultCaptionOptions): readonly CaptionRule[] {
  const { wasLeader = () => false, describeCrash, describeResume, hasDisk } = options;

  /** "Server 1, the leader," is true until another process leads. */
  function describeVictims(addresses: readonly Address[], status: string, run: CaptionContext) {
    const isLeader = addresses.length === 1 && wasLeader(addresses[0]!, run);
    const subject = run.subject(addresses);
    return {
      subject,
      title: isLeader ? `${subject}, the leader,` : subject,
      holds: () => haveStatus(addresses, status, run) && (!isLeader || wasLeader(addresses[0]!, run)),
    };
  }

  return [
    rule({
      id: 'crashed',
      on: ['crashed'],
      isPersistent: true,
      priority({ address, causeId, data }, run) {
        if (data.stop !== undefined) return undefined;
        // The world captions a graceful stop.
        if (run.last('commandGiven', ({ id }) => id === causeId)?.data.command.do === 'stop') return undefined;
        if (run.isUp(address)) return undefined;
        return wasLeader(address, run) ? Priority.Key : Priority.Normal;
      },
      format(_, run, batch) {
        const addresses = getAddresses(batch);
        const { subject, title, holds } = describeVictims(addresses, 'crashed', run);
        const detail = addresses.length === 1 ? describeCrash?.(addresses[0]!, run) : undefined;
        return {
          text: `${title} ${agree(addresses, 'crashes', 'crash')}.${detail ? ` ${detail.text}` : ''}`,
          holds: () => holds() && (detail?.holds?.() ?? true),
          past: `${subject} crashed.`,
          about: detail?.about,
        };
      },
    }),
    rule({
      id: 'restarted',
      on: ['restarted'],
      maxCount: MAX_RANDOM_FAULTS,
      priority: () => Priority.Normal,
      format(entry, run, batch) {
        const addresses = getAddresses(batch);
        const isFromDisk = batch.length === 1 && run.ordinal(entry) === 1 && hasDisk?.(entry.address);
        const version = batch.length === 1 ? run.view.process(entry.address)?.version : undefined;
        const withVersion = version === undefined ? '' : `, with version ${version}`;
        return {
          text: `${run.subject(addresses)} ${agree(addresses, 'is', 'are')} back${withVersion}.${isFromDisk ? ' It kept only what was on its disk.' : ''}`,
          holds: () =>
            addresses.every(run.isUp) &&
            (version === undefined || run.view.process(entry.address)?.version === version),
          past: `${run.subject(addresses)} restarted.`,
        };
      },
    }),
    rule({
      id: 'paused',
      on: ['paused'],
      isPersistent: true,
      priority({ address }, run) {
        if (!haveStatus([address], 'paused', run)) return undefined;
        return wasLeader(address, run) ? Priority.Key : Priority.Normal;
      },
      format(_, run, batch) {
        const addresses = getAddresses(batch);
        const { subject, title, holds } = describeVictims(addresses, 'paused', run);
        return {
          text: `${title} ${agree(addresses, 'is frozen and doesn’t know it', 'are frozen')}.`,
          holds,
          past: `${subject} ${agree(addresses, 'was', 'were')} frozen.`,
        };
      },
    }),
    rule({
      id: 'resumed',
      on: ['resumed'],
      priority: ({ address }, run) => (describeResume?.(address, run) ? Priority.Key : Priority.Normal),
      format: ({ address }, run) =>
        describeResume?.(address, run) ?? {
          text: `${run.subject(address)} wakes up and carries on.`,
          holds: () => run.isUp(address),
          past: `${run.subject(address)} woke up.`,
        },
    }),
  ];
}

const environmentRules: readonly CaptionRule[] = [
  rule({
    id: 'partitioned',
    on: ['partitioned'],
    isPersistent: true,
    maxCount: MAX_RANDOM_FAULTS,
    priority: (entry, run) => (run.isFaultActive(entry) ? Priority.High : undefined),
    format(entry, run) {
      const sides = getCutOffSides(entry.data.sides);
      const main = findMainSide(entry.data.sides);
      if (main === undefined || sides.length === 0) return undefined;
      const includesAll = () => run.view.addresses().length === main.length + sides.flat().length;
      const others = includesAll() ? 'the others' : formatProcesses(main, run.name, 'or');
      const hasSameProcesses = unchanged(includesAll);
      return {
        text: `The network splits: ${sides.map((side) => formatSide(side, run.name)).join('; ')} can’t reach ${others}.`,
        holds: () => run.isFaultActive(entry) && hasSameProcesses(),
        past: 'The network was split.',
      };
    },
  }),
  rule({
    id: 'healed',
    on: ['healed'],
    maxCount: MAX_RANDOM_FAULTS,
    priority: (_, run) => (run.partition() === undefined ? Priority.High : undefined),
    format: (_, run) => ({
      text: run.rules.some(({ kind }) => kind === 'cut')
        ? 'The network partition is over, but a link is still cut.'
        : 'The network is whole again.',
      holds: run.untilNext(...NETWORK_CHANGES),
      past: 'The network partition ended.',
    }),
  }),
  rule({
    id: 'linkCut',
    on: ['linkCut'],
    isPersistent: true,
    maxCount: MAX_RANDOM_FAULTS,
    priority: (entry, run) => (run.isFaultActive(entry) ? Priority.High : undefined),
    format(_, run, batch) {
      const bothWays = batch.every(({ data }) => data.bothWays);
      const links = batch.map(({ data }) => data);
      const groups = groupLinks(links, bothWays);
      const clauses = groups.map(({ from, to }) =>
        bothWays
          ? `${formatProcesses(from, run.name)} can’t reach ${formatProcesses(to, run.name, 'or')}`
          : `messages from ${formatProcesses(from, run.name)} to ${formatProcesses(to, run.name)} are lost`,
      );
      const suffix = groups.length > 1 ? '' : bothWays ? ' any more' : ' from now on';
      return {
        text: groups.length > 2 ? `${links.length} links fail.` : capitalize(`${clauses.join('; ')}${suffix}.`),
        holds: () => batch.every((entry) => run.isFaultActive(entry)),
        past: agree(links, 'A link was cut.', `${links.length} links were cut.`),
      };
    },
  }),
  rule({
    id: 'linkMended',
    on: ['linkMended'],
    maxCount: MAX_RANDOM_FAULTS,
    priority: () => Priority.Normal,
    format(_, run, batch) {
      const cuts = batch.map((mend) => findEndedFault(run.timeline, mend)).filter((fault) => fault?.kind === 'linkCut');
      const holds = () => cuts.every(({ data }) => run.isConnected(data.from, data.to));
      if (cuts.length === 0) return undefined;
      return {
        text: agree(cuts, 'The link works again.', 'The links work again.'),
        holds,
        past: agree(cuts, 'A cut link was fixed.', `${cuts.length} cut links were fixed.`),
      };
    },
  }),
  rule({
    id: 'skewed',
    on: ['skewed'],
    isPersistent: true,
    maxCount: MAX_RANDOM_FAULTS,
    priority: (entry, run) =>
      run.last('skewed', ({ address }) => address === entry.address) === entry ? Priority.High : undefined,
    format({ address, data: { ratePpm = TRUE_RATE_PPM, offsetMs = 0 } }, run) {
      const clock = `The clock of ${run.name(address)}`;
      const isOffset = ratePpm === TRUE_RATE_PPM && offsetMs !== 0;
      return {
        text: isOffset
          ? `${clock} is ${formatMs(Math.abs(offsetMs))} off.`
          : `${clock} runs at ${Math.round(ratePpm / 10_000)}% speed.`,
        holds: run.untilNext('skewed'),
        past: `${clock} was changed.`,
      };
    },
  }),
  rule({
    id: 'slowed',
    on: ['slowed'],
    isPersistent: true,
    maxCount: MAX_RANDOM_FAULTS,
    priority: ({ address, data }, run) =>
      run.view.process(address)?.slowFactor === data.factor ? Priority.Normal : undefined,
    format: ({ address, data: { factor } }, run) => ({
      text:
        factor === 1
          ? `${run.subject(address)} works at normal speed.`
          : `${run.subject(address)} now needs ${formatFactor(factor)} as long.`,
      holds: () => run.view.process(address)?.slowFactor === factor && !haveStatus([address], 'crashed', run),
      past: `The speed of ${run.name(address)} changed.`,
    }),
  }),
  rule({
    id: 'parameterChanged',
    on: ['parameterChanged'],
    // The world captions changes that a process makes, such as an autoscaler.
    priority: ({ address }) => (address === 'script' ? Priority.High : undefined),
    format(_, run, batch) {
      const latest = [...new Map(batch.map((entry) => [entry.data.name, entry])).values()].slice(-2);
      const text = latest.flatMap((entry) => run.world.describeEntry(entry)?.text ?? []).join(' ');
      const holds = unchanged(() => latest.map(({ data }) => run.view.parameters[data.name]));
      const scope =
        latest.length === 1 && run.world.parameters.find(({ name }) => name === latest[0]!.data.name)?.appliesToNew;
      return text === '' ? undefined : { text: scope ? `${text} This applies to new ${scope}.` : text, holds };
    },
  }),
  rule({
    id: 'droppedByHand',
    on: ['messageDropped'],
    priority: ({ data }) => (data.reason === 'byHand' ? Priority.High : undefined),
    format({ address, data: { from, message } }, { name }) {
      const what = message.kind === 'request' || message.kind === 'reply' ? message.kind : 'message';
      return { text: `The ${what} from ${name(from)} to ${name(address)} gets lost.` };
    },
  }),
];

type Link = { readonly from: Address; readonly to: Address };
type LinkGroup = { readonly from: readonly Address[]; readonly to: readonly Address[] };

/**
 * Greedily covers the cut links with complete bipartite groups, so that a few sentences describe them and each is true
 * of every pair it names. The process that loses the most links comes first.
 */
function groupLinks(links: readonly Link[], bothWays: boolean): LinkGroup[] {
  const groups: LinkGroup[] = [];
  let remaining = links;
  while (remaining.length > 0) {
    const lostBy = (address: Address): readonly Address[] =>
      remaining.flatMap(({ from, to }) => (from === address ? [to] : bothWays && to === address ? [from] : []));
    const addresses = [...new Set(remaining.flatMap(({ from, to }) => [from, to]))];
    const mostAffected = addresses.reduce((a, b) => (lostBy(b).length > lostBy(a).length ? b : a));
    const to = [...new Set(lostBy(mostAffected))].sort();
    const from = addresses.filter(
      (address) => !to.includes(address) && to.every((other) => lostBy(address).includes(other)),
    );
    groups.push({ from, to });
    remaining = remaining.filter((link) => !coversLink({ from, to }, link));
  }
  return groups;
}

const coversLink = ({ from, to }: LinkGroup, link: Link): boolean =>
  (from.includes(link.from) && to.includes(link.to)) || (from.includes(link.to) && to.includes(link.from));

/** "servers 1 and 5, with client 1,". */
function formatSide(side: readonly Address[], name: (address: Address) => string): string {
  const clients = side.filter(isClientAddress);
  const rest = side.filter((address) => !clients.includes(address));
  if (rest.length === 0 || clients.length === 0) return formatProcesses(side, name);
  return `${formatProcesses(rest, name)}, with ${formatProcesses(clients, name)},`;
}
