import { parseAddress, spokenAddress } from '../kernel/addresses.ts';
import { trueDuration } from '../kernel/clock.ts';
import { areConnected } from '../kernel/network.ts';
import { getDataOrDisk, getProcess } from '../kernel/processLookup.ts';
import type { Address, Clock, Micros, ProcessView, RunningTimer, WorldView } from '../kernel/types.ts';
import { hueOfItem } from '../stage/parts/hue.ts';
import type { Running } from '../stage/pen.ts';
import type { Face } from '../stage/picture.ts';
import type { Side, SideWords } from '../stage/stageWorld.ts';
import { RESULT_STORE } from './addresses.ts';
import type { StoreReply } from './messages.ts';
import type { JobsWorld } from './world.ts';

/** What every world asks of a view. */

export const membersOf = (view: WorldView, kind: string): Address[] =>
  view.addresses().filter((address) => parseAddress(address).kind === kind);

/** "Worker 2", "Lock service". */
export function nameOf(address: Address): string {
  const name = spokenAddress(address).replaceAll('-', ' ');
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** The words for a body that is not simply up, else those given. */
export function bodyWords({ status, slowFactor }: ProcessView, words: string): string {
  if (status !== 'up') return status;
  return slowFactor === 1 ? words : `${words}, ${slowFactor} times slower`;
}

/** A timer as an edge that fills or runs down; it stands still while its owner is paused, if it is work. */
export function runningOf(process: ProcessView, timer: RunningTimer | undefined): Running | undefined {
  if (timer === undefined) return undefined;
  const { startedMicros: startMicros, dueMicros: endMicros } = timer;
  const isFrozen = process.status !== 'up' && timer.work;
  return { startMicros, endMicros, ...(isFrozen && { frozenMicros: process.statusSinceMicros }) };
}

/** As many jobs of a long list are given to a figure; it says how many more there are. */
export const SHOWN_MOST = 60;

/** So many jobs that somebody holds are read out one by one. */
const READ_OUT_MOST = 8;

/** "job 3"; "jobs 1, 2, 3, 4, 5, 6, 7, 8 and 4 more". `count`: how many there are, where not all were given. */
export function jobsHeld(ids: readonly number[], count = ids.length): string {
  if (ids.length < 2) return ids.map((id) => `job ${id}`).join('');
  const more = count - READ_OUT_MOST;
  return `jobs ${ids.slice(0, READ_OUT_MOST).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** The true instant at which a clock reads this. */
export const trueInstant = (clock: Clock, readingMicros: Micros): Micros =>
  clock.anchorMicros + trueDuration(clock, readingMicros - clock.readingMicros);

/** "2 of 5: can’t decide"; where some are down, "2 of 3 are up: can’t decide". */
export function sideInWords(side: Side, kind: string, can: string): SideWords {
  const { all, here, up, isAble } = side;
  if (here === 0) return { ...side, words: [`no ${kind} here`, `no ${kind}`] };
  const does = `${isAble ? 'can' : 'can’t'} ${can}`;
  const who = up < here ? `${up} of ${here} ${up === 1 ? 'is' : 'are'} up` : `${here} of ${all}`;
  return { ...side, words: [`${who}: ${does}`, does] };
}

/** What a side of a partition can do, where all depends on one that must be reached: "2 of 4: can’t get jobs". */
export function reachWords(
  members: readonly Address[],
  view: WorldView,
  { kind, needs, can }: { readonly kind: string; readonly needs: Address; readonly can: string },
): SideWords {
  const all = membersOf(view, kind);
  const here = all.filter((address) => members.includes(address));
  const up = here.filter((address) => view.process(address)!.status === 'up');
  const isAble =
    view.process(needs)?.status === 'up' && up.some((address) => areConnected(view.rules(), address, needs));
  return sideInWords({ all: all.length, here: here.length, up: up.length, isAble }, kind, can);
}

/** What the album answers: a result that it had already comes back, and has no second effect. */
export function storedFace({ itemId: id }: StoreReply, view: WorldView<JobsWorld>): Face {
  const { times = 0, recognised = 0 } = getDataOrDisk(getProcess(view, RESULT_STORE))?.ledger.get(id) ?? {};
  if (recognised > 0) return { form: 'card', job: { id }, label: `×${times + recognised}`, isHollow: true };
  return { form: 'dot', hue: hueOfItem(id), isHollow: true, isCourtesy: true };
}
