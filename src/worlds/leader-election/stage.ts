import { BROKER, RESULT_STORE } from '../../jobs/addresses.ts';
import {
  bodyWords,
  dataOf,
  jobsHeld,
  membersOf,
  nameOf,
  reachWords,
  runningOf,
  SHOWN_MOST,
  storedFace,
} from '../../jobs/readings.ts';
import type { ResultStoreData } from '../../jobs/resultStore.ts';
import { parseAddress } from '../../kernel/addresses.ts';
import { instantOf } from '../../kernel/clock.ts';
import type { Address, ProcessView, WorldView } from '../../kernel/types.ts';
import { type DiscLooks, disc } from '../../stage/figures/disc.ts';
import { type LedgerLooks, ledger } from '../../stage/figures/ledger.ts';
import { type LockLooks, lock } from '../../stage/figures/lock.ts';
import { album, board, type ShelfLooks } from '../../stage/figures/shelf.ts';
import { type WorkerLooks, worker } from '../../stage/figures/worker.ts';
import { hueOfTerm } from '../../stage/parts/hue.ts';
import type { Face } from '../../stage/picture.ts';
import { group, type Spoken, type StageWorld } from '../../stage/stageWorld.ts';
import { type LookedLine, lookedLines } from './ledgerLines.ts';
import { hasLockService, LOCK_SERVICE, STORAGE } from './protocol/addresses.ts';
import { isJudgedByService } from './protocol/timing.ts';
import type { AssignedWorker, Coordinator, JobBoard, LockService, Storage } from './protocol/types.ts';

/** The stage of the leader election: a leader assigns jobs by writing to storage, which can compare tokens. */
export const stage: StageWorld = {
  id: 'leader-election',
  lostMicros: 400_000,

  bands({ view }) {
    const coordinators = membersOf(view, 'coordinator');
    return [
      { goes: 2, groups: [group(board, [BROKER], (_, { view }) => boardLooks(view))] },
      { groups: [group(disc, coordinators, (address, { view }) => discLooks(view.process(address)!, view))] },
      {
        groups: [
          ...(hasLockService(view.parameters.strategy)
            ? [group(lock, [LOCK_SERVICE], (_, { view }) => lockLooks(view))]
            : []),
          group(ledger, [STORAGE], (_, { view }) => ledgerLooks(view)),
        ],
      },
      {
        groups: [group(worker, membersOf(view, 'worker'), (address, { view }) => workerLooks(view.process(address)!))],
      },
      { goes: 1, groups: [group(album, [RESULT_STORE], (_, { view }) => albumLooks(view))] },
    ];
  },

  links({ view }) {
    return [
      ...membersOf(view, 'coordinator').flatMap((one) => [[BROKER, one] as const, [one, STORAGE] as const]),
      ...membersOf(view, 'worker').flatMap((one) => [[STORAGE, one] as const, [one, RESULT_STORE] as const]),
    ];
  },

  alsoTalk(view) {
    const coordinators = membersOf(view, 'coordinator');
    if (hasLockService(view.parameters.strategy)) return coordinators.map((one) => [one, LOCK_SERVICE]);
    return coordinators.flatMap((one, k) => coordinators.slice(k + 1).map((other) => [one, other] as const));
  },

  watches({ view }) {
    const { nodes = [], watches = [] } = dataOf<LockService>(view, LOCK_SERVICE) ?? {};
    return watches.flatMap(({ by, of }) => {
      const watched = nodes.find(({ number }) => number === of);
      return watched === undefined ? [] : [[by, watched.owner] as const];
    });
  },

  faceOf(message, _from, view): Face {
    const job = { id: (message.jobId ?? message.itemId) as number };
    const label = String(message.token);
    const hue = typeof message.token === 'number' ? hueOfTerm(message.token) : undefined;
    switch (message.kind) {
      case 'submit':
        return { form: 'card', job: { id: (message.item as { readonly id: number }).id } };
      case 'write':
        return { form: 'card', job, label, hue };
      case 'written':
        // An accepted write is in the ledger. A refused one flies back as a card.
        return message.accepted
          ? { form: 'dot', hue, isHollow: true, isCourtesy: true }
          : { form: 'card', job, label, hue, isRefused: true };
      case 'stored':
        return storedFace(message, view);
      case 'assignment':
      case 'store':
        return { form: 'card', job };
      default:
        return { form: 'dot', hue, isCourtesy: true };
    }
  },

  sideWords: (members, { view }) =>
    reachWords(members, view, { kind: 'coordinator', needs: STORAGE, can: 'assign jobs' }),

  spoken(address, { view }) {
    const process = view.process(address)!;
    const { state, ...more } = saidOf(process, view);
    // One that was shut down has not crashed.
    const isDown = process.kind === 'coordinator' && process.status === 'crashed';
    return { name: NAMES[address] ?? nameOf(address), state: isDown ? state : bodyWords(process, state), ...more };
  },
};

const NAMES: { readonly [address: Address]: string } = { [BROKER]: 'Jobs to assign', [RESULT_STORE]: 'Album' };

const shortOf = (address: Address): string => `C${parseAddress(address).number}`;

function boardLooks(view: WorldView): ShelfLooks {
  const waiting = dataOf<JobBoard>(view, BROKER)?.waiting ?? [];
  const jobs = waiting.slice(0, SHOWN_MOST).map((id) => ({ id }));
  return { title: 'to assign', jobs, count: waiting.length, emptyWords: 'none' };
}

function albumLooks(view: WorldView): ShelfLooks {
  const jobs = [...(dataOf<ResultStoreData>(view, RESULT_STORE)?.ledger.values() ?? [])]
    .map(({ itemId, times }) => ({ id: itemId, ...(times > 1 && { deliveries: times }) }))
    .toSorted((a, b) => a.id - b.id);
  return { title: 'album', says: String(jobs.length), jobs: jobs.slice(0, SHOWN_MOST), count: jobs.length };
}

const TURNS = {
  standingBy: ['standby'],
  campaigning: ['asks to lead', 'asks'],
  leading: ['leads'],
  steppedDown: ['stepped down', 'standby'],
} as const;

/** The newest token that a leader has, or that storage has seen. */
const newestToken = (view: WorldView): number =>
  Math.max(
    dataOf<Storage>(view, STORAGE)?.highestToken ?? 0,
    ...membersOf(view, 'coordinator')
      .map((address) => view.process(address)!)
      .filter(({ status }) => status !== 'crashed')
      .map(({ data }) => data as Coordinator)
      .map(({ role, token }) => (role === 'leading' ? (token ?? 0) : 0)),
  );

function discLooks(process: ProcessView, view: WorldView): DiscLooks {
  const { address, status, data, timers } = process;
  const own = status === 'crashed' ? undefined : (data as Coordinator);
  const isLeader = own?.role === 'leading';
  const isOld = isLeader && (own.token ?? 0) < newestToken(view);
  const lease = timers.find(({ name }) => name === `deadline:${own?.renewedBy}`);
  const standbyWait = timers.find(({ name }) => name === 'observed');
  const ring = own && runningOf(process, isLeader ? lease : standbyWait);
  const token = own?.role === 'leading' || own?.role === 'steppedDown' ? own.token : undefined;
  // Whoever led until it went down has crashed; others may have been shut down.
  const isCrashed = status === 'crashed' && process.state === 'leading';
  const says =
    status === 'crashed' && !isCrashed
      ? ['down']
      : own === undefined || status !== 'up'
        ? [status]
        : isOld
          ? ['thinks it leads', 'leads?']
          : TURNS[own.role];
  return {
    name: shortOf(address),
    isLeader,
    isDead: status === 'crashed',
    wasLeader: isCrashed,
    hue: isLeader && token !== undefined ? hueOfTerm(token) : undefined,
    tone: status === 'paused' ? 'suspect' : undefined,
    ring: ring && { ...ring, tone: isLeader ? 'active' : 'suspect' },
    says,
    saysTone: isCrashed || isOld ? 'failed' : status === 'paused' ? 'suspect' : isLeader ? 'active' : undefined,
    number: token === undefined ? '' : `token ${token}`,
    numberHue: token === undefined ? undefined : hueOfTerm(token),
  };
}

function lockLooks(view: WorldView): LockLooks {
  const title = 'lock service';
  const { status, clock } = view.process(LOCK_SERVICE)!;
  if (status !== 'up') return { title, says: [status], isDead: status === 'crashed' };
  const grant = dataOf<LockService>(view, LOCK_SERVICE)?.grant;
  if (grant === undefined) return { title, says: ['nobody holds it'], isDead: false };
  const { token, holder, renewedMicros, expiryMicros } = grant;
  // If each standby counts by its own clock, the ring that runs down is drawn at the standby.
  const lease = isJudgedByService(view.parameters)
    ? { startMicros: instantOf(clock, renewedMicros), endMicros: instantOf(clock, expiryMicros) }
    : undefined;
  return { title, says: [`${shortOf(holder)} holds ${token}`], hue: hueOfTerm(token), lease, isDead: false };
}

const SAYS: { readonly [look in LookedLine['look']]: (token: number, highest: number, worker: number) => string[] } = {
  accepted: (_token, _highest, worker) => [`→ worker ${worker}`, `→ W${worker}`],
  refused: (token, highest) => {
    // Storage may have another reason than the token.
    const why = token < highest ? `${token} < ${highest}` : String(token);
    return [`refused: ${why}`, `✕ ${why}`];
  },
  stale: (token, _, worker) => [`too late: ${token} → W${worker}`, `late: ${token}`],
};

function ledgerLooks(view: WorldView): LedgerLooks {
  const { highestToken = 0, ledger: lines = [] } = dataOf<Storage>(view, STORAGE) ?? {};
  return {
    title: 'storage',
    highest: highestToken,
    rows: lookedLines(lines)
      .slice(-12)
      .toReversed()
      .map(({ jobId, token, highest, worker: by, look }) => ({
        job: { id: jobId },
        token,
        isRefused: look === 'refused',
        isStale: look === 'stale',
        says: SAYS[look](token, highest, parseAddress(by).number ?? 0),
      })),
  };
}

const WORDS: { readonly [state: string]: string } = { idle: 'idle', processing: 'works', storing: 'saves' };

function workerLooks(process: ProcessView): WorkerLooks {
  const { address, status, state, data, timers } = process;
  const own = status === 'crashed' ? undefined : (data as AssignedWorker);
  const work = timers.find((timer) => timer.work);
  return {
    name: `worker ${parseAddress(address).number}`,
    says: status === 'up' ? (WORDS[state] ?? state) : status,
    tone: status === 'crashed' ? 'failed' : status === 'paused' ? 'suspect' : own?.task ? 'working' : 'soft',
    job: own?.task && { id: own.task.jobId },
    work: own?.task && runningOf(process, work),
    inLine: own?.line.length ?? 0,
    isDead: status === 'crashed',
  };
}

function saidOf(process: ProcessView, view: WorldView): Omit<Spoken, 'name'> {
  const { address, kind } = process;
  switch (kind) {
    case 'coordinator': {
      const { says, number } = discLooks(process, view);
      const state = number ? `${says[0]}, ${number}` : says[0]!;
      return { state, role: state, holds: '' };
    }
    case 'lock-service':
      return { state: lockLooks(view).says[0]!, holds: '' };
    case 'storage':
      return { state: `highest token ${ledgerLooks(view).highest}`, holds: '' };
    case 'worker': {
      const { says, job } = workerLooks(process);
      return job === undefined ? { state: says, holds: '' } : { state: says, holds: `job ${job.id}`, jobId: job.id };
    }
    default: {
      const { jobs, count = 0 } = address === BROKER ? boardLooks(view) : albumLooks(view);
      const ids = jobs.map(({ id }) => id);
      return { state: address === BROKER ? `${count} to assign` : `${count} done`, holds: jobsHeld(ids, count) };
    }
  }
}
