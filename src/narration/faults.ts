import { parseAddress } from '../simulation/kernel/addresses.ts';
import type { Address, KernelEntry, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import { type Claim, type Line, line, type NameOf } from './commentator.ts';
import type { LiveStory, Story } from './story.ts';
import { capitalise, formatProcesses, formatSpan } from './wording.ts';

/** World-specific hooks for fault captions: who is a leader, and what a crash interrupts. */
export type FaultCaptionOptions<W extends WorldTypes = WorldTypes, More extends Claim = Claim> = {
  /** Whether the process was leader when it crashed or was paused. */
  wasLeader?(address: Address, story: LiveStory<W>): boolean;
  crash?: {
    /** What the crash interrupts. */
    claim(address: Address, story: LiveStory<W>): More | undefined;
    say(claim: More, name: NameOf): string;
  };
  /** Whether the process restarts from its disk, which the caption then mentions. */
  hasDisk?(address: Address): boolean;
};

const TRUE_RATE_PPM = 1_000_000;
const uniqueAddresses = (entries: readonly TraceEntry[]) => [...new Set(entries.map(({ address }) => address))];

/**
 * Caption rules for actions and faults, shared by all worlds. They have priority over other captions. Of a series of
 * random faults, only those that stop a leader are captioned.
 */
export const faultLines = <W extends WorldTypes, More extends Claim>(
  options: FaultCaptionOptions<W, More>,
): readonly Line[] => withPriority(options as unknown as FaultCaptionOptions);

const withPriority = (options: FaultCaptionOptions): readonly Line[] =>
  createRules(options).map((rule) => ({
    ...rule,
    isDeed: true,
    weight(entry, story) {
      const counts =
        !story.isExcessRandomFault(entry) ||
        (['crashed', 'paused'].includes(entry.kind) && options.wasLeader?.(entry.address, story) === true);
      return counts ? rule.weight(entry, story) : 0;
    },
  }));

/** "Server 1, the leader," or "Worker 2". */
const formatSubject = (who: Address, isLeader: boolean, name: NameOf): string =>
  capitalise(isLeader ? `${name(who)}, the leader,` : name(who));

const createRules = ({ wasLeader = () => false, crash, hasDisk }: FaultCaptionOptions): readonly Line[] => [
  line({
    id: 'crashed',
    hears: ['crashed'],
    lasts: ({ address }, story) => story.getStatus(address) === 'crashed',
    weight: (entry, story) => (isCleanStop(entry, story) ? 0 : 5),
    claim(entries, story) {
      const who = uniqueAddresses(entries).filter((address) => story.getStatus(address) === 'crashed');
      const [first] = who;
      if (first === undefined) return undefined;
      if (who.length > 1) return { who, isLeader: false, stops: undefined };
      return { who, isLeader: wasLeader(first, story), stops: crash?.claim(first, story) };
    },
    say({ who, isLeader, stops }, name) {
      if (who.length > 1) return capitalise(`${formatProcesses(who, name)} crash.`);
      const more = stops === undefined ? '' : ` ${crash!.say(stops, name)}`;
      return `${formatSubject(who[0]!, isLeader, name)} crashes.${more}`;
    },
  }),
  line({
    id: 'restarted',
    hears: ['restarted'],
    weight: () => 4,
    claim(entries, story, timesShown) {
      const who = uniqueAddresses(entries).filter((address) => story.getStatus(address) === 'up');
      if (who.length === 0) return undefined;
      return { who, isFromDisk: timesShown === 0 && who.length === 1 && hasDisk?.(who[0]!) === true };
    },
    say: ({ who, isFromDisk }, name) =>
      capitalise(
        `${formatProcesses(who, name)} ${who.length === 1 ? 'is' : 'are'} back.${isFromDisk ? ' It knows only what was on its disk.' : ''}`,
      ),
  }),
  line({
    id: 'paused',
    hears: ['paused'],
    weight: () => 5,
    lasts: ({ address }, story) => story.getStatus(address) === 'paused',
    claim([entry], story) {
      const who = entry!.address;
      return story.getStatus(who) === 'paused' ? { who, isLeader: wasLeader(who, story) } : undefined;
    },
    say: ({ who, isLeader }, name) => `${formatSubject(who, isLeader, name)} is paused. It doesn’t know.`,
  }),
  line({
    id: 'partitioned',
    hears: ['partitioned'],
    weight: () => 5,
    lasts: (entry, story) => story.isNetworkRuleActive(entry),
    claim(entries, story) {
      const entry = entries.at(-1)!;
      if (!story.isNetworkRuleActive(entry)) return undefined;
      const sides = entry.data.sides.filter((side) => side.length > 0);
      // A single non-empty side is no partition.
      if (sides.length < 2) return undefined;
      const inOrder = sides.toSorted((a, b) => a.length - b.length);
      const isEverybody = story.view.addresses().every((address) => sides.some((side) => side.includes(address)));
      return { apart: inOrder.slice(0, -1), ...(!isEverybody && { from: inOrder.at(-1)! }) };
    },
    say: ({ apart, from }, name) =>
      `The network splits: ${apart.map((side) => formatSide(side, name)).join('; ')} can’t reach ${from === undefined ? 'the others' : formatProcesses(from, name, 'or')}.`,
  }),
  line({
    id: 'healed',
    hears: ['healed'],
    weight: () => 5,
    claim: (_, story) =>
      story.partition() === undefined ? { isWhole: !story.rules.some(({ kind }) => kind === 'cut') } : undefined,
    say: ({ isWhole }) => (isWhole ? 'The network is whole again.' : 'The two sides of the network are one again.'),
  }),
  line({
    id: 'linkCut',
    hears: ['linkCut'],
    weight: () => 5,
    lasts: (entry, story) => story.isNetworkRuleActive(entry),
    claim(all, story) {
      // Links cut at the same time count as one action.
      const entries = all.filter(({ atMicros }) => atMicros === all.at(-1)!.atMicros);
      if (!entries.every((entry) => story.isNetworkRuleActive(entry))) return undefined;
      const links = entries.map(({ data }) => ({ from: data.from, to: data.to }));
      const bothWays = entries.every(({ data }) => data.bothWays);
      return { bothWays, cuts: groupLinks(links, bothWays) };
    },
    say({ bothWays, cuts }, name) {
      const [first, second] = cuts;
      if (cuts.length > 2)
        return `${cuts.reduce((sum, { from, to }) => sum + from.length * to.length, 0)} links break.`;
      if (!bothWays)
        return cuts
          .map(
            ({ from, to }) =>
              `Messages from ${formatProcesses(from, name)} to ${formatProcesses(to, name)} are lost from now on.`,
          )
          .join(' ');
      const pair = ({ from, to }: LinkGroup): string =>
        `${formatProcesses(from, name)} can’t reach ${formatProcesses(to, name, 'or')}`;
      return capitalise(second === undefined ? `${pair(first!)} any more.` : `${pair(first!)}; ${pair(second)}.`);
    },
  }),
  line({
    id: 'linkMended',
    hears: ['linkMended'],
    weight: () => 4,
    // Count only links that were cut, not slowed, and that nothing else still blocks.
    claim(entries, story) {
      const count = entries.filter(({ data }) => {
        const cut = story.last('linkCut', (candidate) => candidate.data.id === data.id);
        return cut !== undefined && story.isConnected(cut.data.from, cut.data.to);
      }).length;
      return count === 0 ? undefined : { count };
    },
    say: ({ count }) => (count === 1 ? 'The link works again.' : 'The links work again.'),
  }),
  line({
    id: 'skewed',
    hears: ['skewed'],
    weight: (entry) => (isSkewed(entry) ? 5 : 0),
    lasts: isSkewed,
    claim(entries, story) {
      const entry = entries.findLast((candidate) => isLatest(candidate, story));
      if (entry === undefined) return undefined;
      const { ratePpm = TRUE_RATE_PPM, offsetMs = 0 } = entry.data;
      return { who: entry.address, ratePpm, offsetMs };
    },
    say({ who, ratePpm, offsetMs }, name) {
      const clock = `The clock of ${name(who)}`;
      return ratePpm === TRUE_RATE_PPM
        ? `${clock} is ${formatSpan(Math.abs(offsetMs))} off.`
        : `${clock} runs at ${Math.round(ratePpm / 10_000)}% speed.`;
    },
  }),
  line({
    id: 'slowed',
    hears: ['slowed'],
    weight: ({ data }) => (data.factor === 1 ? 3 : 5),
    lasts: ({ data }) => data.factor !== 1,
    claim(entries, story, timesShown) {
      const entry = entries.findLast((candidate) => isLatest(candidate, story));
      if (entry === undefined) return undefined;
      const { factor } = entry.data;
      return factor === 1 && timesShown === 0 ? undefined : { who: entry.address, factor };
    },
    say({ who, factor }, name) {
      if (factor === 1) return `${capitalise(name(who))} is as fast as before.`;
      return `${capitalise(name(who))} now needs ${factor === 2 ? 'twice' : `${factor} times`} as long.`;
    },
  }),
  line({
    id: 'parameterChanged',
    hears: ['parameterChanged'],
    // Changes made by a process, such as an autoscaler, are captioned by its world.
    weight: ({ address }) => (address === 'script' ? 5 : 0),
    key: ({ data }) => data.name,
    claim(entries, story) {
      const entry = entries.at(-1)!;
      const text = story.world.describeEntry(entry)?.text;
      return text === undefined ? undefined : { name: entry.data.name, value: entry.data.value, text };
    },
    say: ({ text }) => text,
  }),
  line({
    id: 'byHand',
    hears: ['messageDropped'],
    weight: ({ data }) => (data.reason === 'byHand' ? 5 : 0),
    claim(entries) {
      const { address: to, data } = entries.at(-1)!;
      return { from: data.from, to, kind: data.message.kind };
    },
    say({ from, to, kind }, name) {
      const what = kind === 'request' || kind === 'reply' ? kind : 'message';
      return `The ${what} from ${name(from)} to ${name(to)} gets lost.`;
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

/** Whether this is the latest entry of its kind at its address. */
const isLatest = (entry: TraceEntry, story: LiveStory): boolean =>
  story.last(entry.kind, ({ address }) => address === entry.address) === entry;

const isSkewed = ({ data }: KernelEntry<'skewed'>): boolean =>
  (data.ratePpm ?? TRUE_RATE_PPM) !== TRUE_RATE_PPM || (data.offsetMs ?? 0) !== 0;

/** "servers 1 and 5, with client 1,". */
function formatSide(side: readonly Address[], name: NameOf): string {
  const clients = side.filter((address) => ['client', 'producer'].includes(parseAddress(address).kind));
  const rest = side.filter((address) => !clients.includes(address));
  if (rest.length === 0 || clients.length === 0) return formatProcesses(side, name);
  return `${formatProcesses(rest, name)}, with ${formatProcesses(clients, name)},`;
}

/** Whether a crash entry results from a graceful `stop` command. */
export function isCleanStop({ causeId }: TraceEntry, story: Story): boolean {
  const given = story.last('commandGiven', ({ id }) => id === causeId);
  return given?.data.command.do === 'stop';
}
