import { parseAddress } from '../kernel/addresses.ts';
import type { Address, KernelEntry, TraceEntry, WorldTypes } from '../kernel/types.ts';
import { type Claim, type Line, line, type NameOf } from './commentator.ts';
import type { LiveStory, Story } from './story.ts';
import { capital, span, them } from './wording.ts';

/** What a world adds: who has a rank that matters when it stops, and what stops with a crash. */
export type Manner<W extends WorldTypes = WorldTypes, More extends Claim = Claim> = {
  /** Whether it led when it crashed or was paused. */
  wasLeader?(address: Address, story: LiveStory<W>): boolean;
  crash?: {
    /** What stops with it. */
    claim(address: Address, story: LiveStory<W>): More | undefined;
    say(claim: More, name: NameOf): string;
  };
  /** Who comes back with what was on its disk: it matters to the story. */
  hasDisk?(address: Address): boolean;
};

const TRUE_RATE = 1_000_000;
const addressesOf = (entries: readonly TraceEntry[]) => [...new Set(entries.map(({ address }) => address))];

/**
 * Actions and faults, the same in all worlds. They go first, because somebody did them. Where the seed draws one after the other,
 * only those are told that stop somebody of rank, such as the leader.
 */
export const faultLines = <W extends WorldTypes, More extends Claim>(manner: Manner<W, More>): readonly Line[] =>
  withPriority(manner as unknown as Manner);

const withPriority = (manner: Manner): readonly Line[] =>
  linesIn(manner).map((one) => ({
    ...one,
    isDeed: true,
    weight(entry, story) {
      const counts =
        !story.isOneOfMany(entry) ||
        (['crashed', 'paused'].includes(entry.kind) && manner.wasLeader?.(entry.address, story) === true);
      return counts ? one.weight(entry, story) : 0;
    },
  }));

/** "Server 1, the leader," or "Worker 2". */
const ranked = (who: Address, isLeader: boolean, name: NameOf): string =>
  capital(isLeader ? `${name(who)}, the leader,` : name(who));

const linesIn = ({ wasLeader = () => false, crash, hasDisk }: Manner): readonly Line[] => [
  line({
    id: 'crashed',
    hears: ['crashed'],
    lasts: ({ address }, story) => story.body(address) === 'crashed',
    weight: (entry, story) => (isCleanStop(entry, story) ? 0 : 5),
    claim(entries, story) {
      const who = addressesOf(entries).filter((address) => story.body(address) === 'crashed');
      const [first] = who;
      if (first === undefined) return undefined;
      if (who.length > 1) return { who, isLeader: false, stops: undefined };
      return { who, isLeader: wasLeader(first, story), stops: crash?.claim(first, story) };
    },
    say({ who, isLeader, stops }, name) {
      if (who.length > 1) return capital(`${them(who, name)} crash.`);
      const more = stops === undefined ? '' : ` ${crash!.say(stops, name)}`;
      return `${ranked(who[0]!, isLeader, name)} crashes.${more}`;
    },
  }),
  line({
    id: 'restarted',
    hears: ['restarted'],
    weight: () => 4,
    claim(entries, story, told) {
      const who = addressesOf(entries).filter((address) => story.body(address) === 'up');
      if (who.length === 0) return undefined;
      return { who, isFromDisk: told === 0 && who.length === 1 && hasDisk?.(who[0]!) === true };
    },
    say: ({ who, isFromDisk }, name) =>
      capital(
        `${them(who, name)} ${who.length === 1 ? 'is' : 'are'} back.${isFromDisk ? ' It knows only what was on its disk.' : ''}`,
      ),
  }),
  line({
    id: 'paused',
    hears: ['paused'],
    weight: () => 5,
    lasts: ({ address }, story) => story.body(address) === 'paused',
    claim([entry], story) {
      const who = entry!.address;
      return story.body(who) === 'paused' ? { who, isLeader: wasLeader(who, story) } : undefined;
    },
    say: ({ who, isLeader }, name) => `${ranked(who, isLeader, name)} is paused. It doesn’t know.`,
  }),
  line({
    id: 'partitioned',
    hears: ['partitioned'],
    weight: () => 5,
    lasts: (entry, story) => story.isInForce(entry),
    claim(entries, story) {
      const entry = entries.at(-1)!;
      if (!story.isInForce(entry)) return undefined;
      const sides = entry.data.sides.filter((side) => side.length > 0);
      // Where everybody is on one side, nothing is split.
      if (sides.length < 2) return undefined;
      const inOrder = sides.toSorted((a, b) => a.length - b.length);
      const isEverybody = story.view.addresses().every((one) => sides.some((side) => side.includes(one)));
      return { apart: inOrder.slice(0, -1), ...(!isEverybody && { from: inOrder.at(-1)! }) };
    },
    say: ({ apart, from }, name) =>
      `The network splits: ${apart.map((side) => sideInWords(side, name)).join('; ')} can’t reach ${from === undefined ? 'the others' : them(from, name, 'or')}.`,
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
    lasts: (entry, story) => story.isInForce(entry),
    claim(all, story) {
      // One action: what was cut at the same moment.
      const entries = all.filter(({ atMicros }) => atMicros === all.at(-1)!.atMicros);
      if (!entries.every((entry) => story.isInForce(entry))) return undefined;
      const links = entries.map(({ data }) => ({ from: data.from, to: data.to }));
      const bothWays = entries.every(({ data }) => data.bothWays);
      return { bothWays, cuts: starsOf(links, bothWays) };
    },
    say({ bothWays, cuts }, name) {
      const [first, second] = cuts;
      if (cuts.length > 2)
        return `${cuts.reduce((sum, { from, to }) => sum + from.length * to.length, 0)} links break.`;
      if (!bothWays)
        return cuts
          .map(({ from, to }) => `Messages from ${them(from, name)} to ${them(to, name)} are lost from now on.`)
          .join(' ');
      const pair = ({ from, to }: Star): string => `${them(from, name)} can’t reach ${them(to, name, 'or')}`;
      return capital(second === undefined ? `${pair(first!)} any more.` : `${pair(first!)}; ${pair(second)}.`);
    },
  }),
  line({
    id: 'linkMended',
    hears: ['linkMended'],
    weight: () => 4,
    // A slow link was no broken one, and a link works only where nothing else stands in its way.
    claim(entries, story) {
      const count = entries.filter(({ data }) => {
        const cut = story.last('linkCut', (one) => one.data.id === data.id);
        return cut !== undefined && story.isConnected(cut.data.from, cut.data.to);
      }).length;
      return count === 0 ? undefined : { count };
    },
    say: ({ count }) => (count === 1 ? 'The link works again.' : 'The links work again.'),
  }),
  line({
    id: 'skewed',
    hears: ['skewed'],
    weight: (entry) => (isOff(entry) ? 5 : 0),
    lasts: isOff,
    claim(entries, story) {
      const entry = entries.findLast((one) => isLatest(one, story));
      if (entry === undefined) return undefined;
      const { ratePpm = TRUE_RATE, offsetMs = 0 } = entry.data;
      return { who: entry.address, ratePpm, offsetMs };
    },
    say({ who, ratePpm, offsetMs }, name) {
      const clock = `The clock of ${name(who)}`;
      return ratePpm === TRUE_RATE
        ? `${clock} is ${span(Math.abs(offsetMs))} off.`
        : `${clock} runs at ${Math.round(ratePpm / 10_000)}% speed.`;
    },
  }),
  line({
    id: 'slowed',
    hears: ['slowed'],
    weight: ({ data }) => (data.factor === 1 ? 3 : 5),
    lasts: ({ data }) => data.factor !== 1,
    claim(entries, story, told) {
      const entry = entries.findLast((one) => isLatest(one, story));
      if (entry === undefined) return undefined;
      const { factor } = entry.data;
      return factor === 1 && told === 0 ? undefined : { who: entry.address, factor };
    },
    say({ who, factor }, name) {
      if (factor === 1) return `${capital(name(who))} is as fast as before.`;
      return `${capital(name(who))} now needs ${factor === 2 ? 'twice' : `${factor} times`} as long.`;
    },
  }),
  line({
    id: 'parameterChanged',
    hears: ['parameterChanged'],
    // What a process sets, such as an autoscaler, its world tells.
    weight: ({ address }) => (address === 'script' ? 5 : 0),
    key: ({ data }) => data.name,
    claim(entries, story) {
      const entry = entries.at(-1)!;
      const text = story.world.tell(entry)?.text;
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
type Star = { readonly from: readonly Address[]; readonly to: readonly Address[] };

/**
 * Broken links in as few sentences as possible, each of which is true of every pair that it names: those who lose the same
 * partners are named together, and whoever loses most goes first.
 */
function starsOf(links: readonly Link[], bothWays: boolean): Star[] {
  const stars: Star[] = [];
  let left = links;
  while (left.length > 0) {
    const lostBy = (address: Address): readonly Address[] =>
      left.flatMap(({ from, to }) => (from === address ? [to] : bothWays && to === address ? [from] : []));
    const everybody = [...new Set(left.flatMap(({ from, to }) => [from, to]))];
    const most = everybody.reduce((one, other) => (lostBy(other).length > lostBy(one).length ? other : one));
    const to = [...new Set(lostBy(most))].sort();
    const from = everybody.filter((one) => !to.includes(one) && to.every((other) => lostBy(one).includes(other)));
    stars.push({ from, to });
    left = left.filter((link) => !isIn({ from, to }, link));
  }
  return stars;
}

const isIn = ({ from, to }: Star, link: Link): boolean =>
  (from.includes(link.from) && to.includes(link.to)) || (from.includes(link.to) && to.includes(link.from));

/** Whether it still holds: nothing of its kind has happened there since. */
const isLatest = (entry: TraceEntry, story: LiveStory): boolean =>
  story.last(entry.kind, ({ address }) => address === entry.address) === entry;

const isOff = ({ data }: KernelEntry<'skewed'>): boolean =>
  (data.ratePpm ?? TRUE_RATE) !== TRUE_RATE || (data.offsetMs ?? 0) !== 0;

/** "servers 1 and 5, with client 1,". */
function sideInWords(side: readonly Address[], name: NameOf): string {
  const clients = side.filter((address) => ['client', 'producer'].includes(parseAddress(address).kind));
  const rest = side.filter((address) => !clients.includes(address));
  if (rest.length === 0 || clients.length === 0) return them(side, name);
  return `${them(rest, name)}, with ${them(clients, name)},`;
}

/** A stop is a command to the process, and then a crash that takes nothing with it. */
export function isCleanStop({ causeId }: TraceEntry, story: Story): boolean {
  const given = story.last('commandGiven', ({ id }) => id === causeId);
  return given?.data.command.do === 'stop';
}
