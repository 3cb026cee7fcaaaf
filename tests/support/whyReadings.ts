import type { Answer, Thing } from '../../src/narration/why.ts';
import type { Address } from '../../src/simulation/kernel/types.ts';
import type { Server } from '../../src/worlds/replicated-queue/protocol/index.ts';
import { distribution } from './whyInDistribution.ts';
import { leaderElection } from './whyInLeaderElection.ts';
import { replicatedQueue } from './whyInReplicatedQueue.ts';
import { workQueue } from './whyInWorkQueue.ts';
import {
  AT,
  canTalk,
  everyone,
  lasts,
  type Now,
  numberOfJob,
  type Reading,
  reading,
  says,
  toldOf,
  type Vocabulary,
  WHO,
  whoIn,
} from './whyWords.ts';

/*
 * What an answer to "why?" claims, read from its words, and held against the processes and the trace. Nothing here uses what
 * the reasons use: neither their folds nor their bands.
 */

/** Somebody is named in an answer, in whatever words. */
export const isNamed = ({ steps }: Answer, address: Address, now: Now): boolean =>
  steps.some(({ text }) => whoIn(text, now).includes(address));

const happened = (kinds: readonly string[], at: string, now: Now) => (who: Address) =>
  now.entries.some(({ kind, address, atMicros }) => kinds.includes(kind) && address === who && atMicros === Number(at));

const isBusy = (worker: Address, { view }: Now): boolean =>
  /^working/.test(view.process(worker)!.state) && view.process(worker)!.status === 'up';

const workersIn = ({ view }: Now): readonly Address[] => view.addresses().filter((one) => one.startsWith('worker-'));

const READINGS: readonly Reading[] = [
  reading(`${WHO}(?:, [a-z][^,.]*,)? (?:had )?(?:crashed|shut down) ${AT}`, (now, who, at) =>
    everyone(who!, now, happened(['crashed', 'leadershipEnded'], at!, now)),
  ),
  reading(`went to ${WHO}, which had crashed ${AT}`, (now, who, at) =>
    everyone(who!, now, happened(['crashed'], at!, now)),
  ),
  reading(`[Yy]ou (?:crashed|shut down) ${WHO}(?:, [a-z][^,.]*,)? ${AT}`, (now, who, at) =>
    everyone(who!, now, happened(['crashed', 'leadershipEnded'], at!, now)),
  ),
  reading(`${WHO}(?:, [a-z][^,.]*,)? was paused ${AT}`, (now, who, at) =>
    everyone(who!, now, happened(['paused'], at!, now)),
  ),
  says('paused {at}, for {span}', ({ entries }, { at, span }) =>
    entries.some(({ kind, atMicros }) => kind === 'resumed' && lasts(span, atMicros - Number(at))),
  ),
  says('A message from {who} to {other} got lost {at}', 'messageDropped'),
  says('The next message from {who} was still on its way', 'messageSent'),
  says('{who} had sent nothing in the meantime', (told, { who }) => whoIn(who!, told).length === 1),
  reading(`[Dd]isk of ${WHO} was wiped ${AT}`, (now, who, at) =>
    everyone(who!, now, happened(['diskWiped'], at!, now)),
  ),
  reading(`network (?:split )?${AT}`, ({ entries }, at) =>
    entries.some(({ kind, atMicros }) => kind === 'partitioned' && atMicros === Number(at)),
  ),
  reading(`network split ${AT}: (.*?) could no longer reach the others`, (now, at, who) => {
    const away = whoIn(who!, now);
    const splits = now.entries.filter(({ kind, atMicros }) => kind === 'partitioned' && atMicros === Number(at));
    const isAway = (side: readonly Address[]) =>
      away.every((one) => side.includes(one)) && side.every((one) => away.includes(one) || /^(client|prod)/.test(one));
    return splits.some(({ data }) => (data.sides as Address[][]).some(isAway));
  }),
  reading(`[Ll]inks? (?:between .*? |from .*? )?broke ${AT}`, ({ entries }, at) =>
    entries.some(({ kind, atMicros }) => kind === 'linkCut' && atMicros === Number(at)),
  ),
  reading(`${WHO} (?:is|are) (down|paused)(?=[.,]| and (?!does not know))`, (now, who, state) =>
    everyone(who!, now, (one) => now.view.process(one)?.status === (state === 'down' ? 'crashed' : 'paused')),
  ),
  reading(String.raw`(\d+) of (\d+) workers are busy`, (now, busy, all) => {
    const workers = workersIn(now);
    return workers.length === Number(all) && workers.filter((one) => isBusy(one, now)).length === Number(busy);
  }),
  reading(String.raw`(?:All (\d+)|Both) workers are busy`, (now, all = '2') => {
    const workers = workersIn(now);
    return workers.length === Number(all) && workers.every((one) => isBusy(one, now));
  }),
  reading(String.raw`${WHO} has worked on (?:job (\d+)|it) since \{(\d+)\}`, (now, who, job, at) =>
    now.entries.some(
      (one) =>
        one.kind === 'workStarted' &&
        one.atMicros === Number(at) &&
        (who === 'It' || whoIn(who!, now).includes(one.address)) &&
        (job === undefined || numberOfJob(one) === Number(job)),
    ),
  ),
  reading(
    String.raw`Only (\d+) of (\d+) servers can reach each other, and (\d+) are needed`,
    (now, reach, all, needed) => {
      const { most, of } = bestConnected(now);
      return most === Number(reach) && of === Number(all) && Number(needed) === Math.floor(of / 2) + 1;
    },
  ),
  reading(String.raw`${WHO} leads the newer term (\d+)`, (now, who, term) =>
    everyone(
      who!,
      now,
      (one) => (now.view.process(one)?.data as Server | undefined)?.disk.currentTerm === Number(term),
    ),
  ),
];

/** What is said in one world only, and sentences that only say how it works: these claim nothing about the run. */
const WORLDS: { readonly [world: string]: Vocabulary } = {
  'work-queue': workQueue,
  'replicated-queue': replicatedQueue,
  'leader-election': leaderElection,
  distribution,
};

/** What no reading knows in a text: sentences of which nothing was read, or of which a name or a number is left over. */
export function unread(text: string, now: Now): readonly string[] {
  const { readings, general } = WORLDS[now.world] ?? { readings: [], general: [] };
  const isRead = Array.from(text, () => false);
  for (const words of [...READINGS, ...readings].map(([one]) => one).concat(general))
    for (const { 0: found, index } of text.matchAll(words)) isRead.fill(true, index, index + found.length);
  return [...text.matchAll(/\S.*?[.](?= |$)/g)].flatMap(({ 0: sentence, index }) => {
    const left = Array.from(sentence, (letter, place) => (isRead[index + place] ? '|' : letter)).join('');
    return left === sentence || /\d/.test(left) || whoIn(left, now).length > 0 ? [sentence] : [];
  });
}

/** Everything in an answer that is not so, or that nobody can read. */
export function falseIn({ question, steps }: Answer, now: Now): readonly string[] {
  const faults: string[] = [];
  const texts = steps.map(({ text }) => text);
  const told = toldOf(question, texts, now);
  for (const text of texts) {
    // Nothing happens at the moment at which somebody has been idle for too long.
    for (const [, at] of text.replace(/had nothing to do at \{\d+\}/, '').matchAll(/\{(\d+)\}/g))
      if (!now.entries.some(({ atMicros }) => atMicros === Number(at))) faults.push(`nothing happened then: ${text}`);
    for (const [words, isSo] of [...READINGS, ...(WORLDS[now.world]?.readings ?? [])])
      for (const found of text.matchAll(words))
        if (!isSo(told, ...found.slice(1), found.groups as never)) faults.push(`not so: ${text}`);
    if (now.world in WORLDS) faults.push(...unread(text, now).map((sentence) => `no reading for: ${sentence}`));
    if (/undefined|NaN|\[object/.test(text)) faults.push(`no sentence: ${text}`);
  }
  return faults.map((fault) => `${question} ${fault}`);
}

/** How many voters the best connected server reaches, itself included, and whether any server reaches a majority. */
export function bestConnected({ view }: Now) {
  const up = view.addresses().filter((one) => one.startsWith('server-') && view.process(one)!.status === 'up');
  let found = { most: 0, of: 0, canDecide: false, voters: [] as readonly Address[] };
  for (const one of up) {
    const { voters, outgoing = [] } = (view.process(one)!.data as Server).configuration;
    const isReached = (other: Address) => up.includes(other) && canTalk(one, other, view);
    if (!voters.includes(one)) continue;
    const isMajority = (set: readonly Address[]) => set.length === 0 || set.filter(isReached).length * 2 > set.length;
    const most = voters.filter(isReached).length;
    const canDecide = found.canDecide || (isMajority(voters) && isMajority(outgoing));
    found = most > found.most ? { most, of: voters.length, canDecide, voters } : { ...found, canDecide };
  }
  return found;
}

/** A server that leads, and that a majority can hear and answer. */
export const raftLeader = (now: Pick<Now, 'view'>): Address | undefined =>
  now.view.addresses().find((one) => {
    const { kind, status, state, data } = now.view.process(one)!;
    if (kind !== 'server' || status !== 'up' || state !== 'leader') return false;
    const { voters } = (data as Server).configuration;
    const heard = voters.filter((other) => now.view.process(other)?.status === 'up' && canTalk(one, other, now.view));
    return heard.length * 2 > voters.length;
  });

/** Who keeps the jobs that wait: while it is out, none gets any further. */
const HUBS: readonly Address[] = ['broker', 'dispatcher'];

/** What workers have, by the world: the job in hand, and those that they were given. */
type Hand = {
  readonly holding?: { readonly item: { readonly id: number } };
  readonly working?: { readonly id: number };
  readonly task?: { readonly jobId: number };
  readonly queue?: Iterable<{ readonly id: number }>;
};

const isWithWorker = (job: number, now: Now): boolean =>
  workersIn(now).some((worker) => {
    const { holding, working, task, queue = [] } = (now.view.process(worker)!.data ?? {}) as Hand;
    return [holding?.item.id, working?.id, task?.jobId, ...[...queue].map(({ id }) => id)].includes(job);
  });

/** Those that matter and are not named. */
export function leftOut(about: Thing, answer: Answer, now: Now): readonly string[] {
  const { view } = now;
  const isOut = (one: Address) => ['crashed', 'paused'].includes(view.process(one)?.status ?? '');
  const missing = (who: readonly Address[]) =>
    who.filter((one) => isOut(one) && !isNamed(answer, one, now)).map((one) => `${answer.question} leaves out ${one}`);
  if (about.kind === 'noLeader') {
    const { canDecide, voters } = bestConnected(now);
    const isRaft = view.addresses().includes('server-1');
    const others = view.addresses().filter((one) => one === 'lock-service');
    return isRaft ? (canDecide ? [] : missing(voters)) : missing(others);
  }
  const isWaiting =
    about.kind === 'job'
      ? /^Why do(es)? .* wait/.test(answer.question) && !isWithWorker(about.id, now)
      : about.kind === 'address' &&
        /^worker-/.test(about.id) &&
        !isOut(about.id) &&
        /idle|asking/.test(view.process(about.id)!.state);
  return isWaiting ? missing(HUBS) : [];
}
