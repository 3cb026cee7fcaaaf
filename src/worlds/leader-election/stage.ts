import { getTermHue } from '../../scene/parts/hue.ts';
import type { MessageAppearance } from '../../scene/scene.ts';
import {
  type Audience,
  group,
  type NodeDescription,
  type SceneContext,
  type SceneDescription,
} from '../../scene/sceneDescription.ts';
import { type DiscProps, disc } from '../../scene/shapes/disc.ts';
import { type LockProps, lock } from '../../scene/shapes/lock.ts';
import { album, board, type ShelfProps } from '../../scene/shapes/shelf.ts';
import { type WorkerProps, worker } from '../../scene/shapes/worker.ts';
import { type WriteTableProps, writeTable } from '../../scene/shapes/writeTable.ts';
import { parseAddress } from '../../simulation/kernel/addresses.ts';
import { toTrueTime } from '../../simulation/kernel/clock.ts';
import { getDataOrDisk, getProcess } from '../../simulation/kernel/processLookup.ts';
import type { Address, ProcessOf, ProcessView } from '../../simulation/kernel/types.ts';
import { capitalize } from '../../utils/text.ts';
import { BROKER, RESULT_STORE } from '../shared/addresses.ts';
import { getStoreName, hasPlainJobs } from '../shared/plainJobs.ts';
import {
  describeProcessStatus,
  describeReachability,
  formatAlbumJobs,
  formatJobIds,
  getAddressesOfKind,
  getAlbumContents,
  getDisplayName,
  getStoredReplyFace,
  getTimerProgress,
  MAX_SHOWN_JOBS,
} from '../shared/sceneHelpers.ts';
import { hasLockService, LOCK_SERVICE, STORAGE } from './protocol/addresses.ts';
import { isStale, NO_FENCE, passFence } from './protocol/fence.ts';
import type { Token } from './protocol/messages.ts';
import { isJudgedByService } from './protocol/timing.ts';
import type { LedgerLine } from './protocol/types.ts';
import type { LeaderElection, View } from './types.ts';

type Context = SceneContext<LeaderElection>;

/**
 * A ledger line with its display status. `stale`: accepted after a newer leader's write. `highest`: the highest token
 * accepted before this line.
 */
type ClassifiedLedgerLine = LedgerLine & {
  readonly look: 'accepted' | 'refused' | 'stale';
  readonly highest: Token;
};

/** The leader-election scene: the leader assigns jobs by writing to storage, which can check fencing tokens. */
export const stage: SceneDescription<LeaderElection> = {
  id: 'leader-election',
  aliases: { [BROKER]: ['job list'] },
  lostMessageVisibleMicros: 400_000,

  bands({ view, hasDesk }) {
    const coordinators = getAddressesOfKind(view, 'coordinator');
    return [
      {
        // Under the desk, the album goes before the job list, which a user may want to kill.
        dropOrder: hasDesk ? 1 : 2,
        groups: [group(board, [BROKER], (_, { view }) => getBoardProps(view))],
      },
      {
        groups: [
          group(disc, coordinators, (address, context: Context) => ({
            ...getCoordinatorProps(getProcess(context.view, 'coordinator', address)!, showsTokens(context)),
            isJobBesideRing: context.hasDesk,
          })),
        ],
      },
      {
        groups: [
          ...(hasLockService(view.parameters.strategy)
            ? [
                group<LockProps, LeaderElection>(lock, [LOCK_SERVICE], (_, context) =>
                  getLockProps(context.view, showsTokens(context)),
                ),
              ]
            : []),
          group(writeTable, [STORAGE], (_, context) => ({
            ...getWriteTableProps(context.view, showsTokens(context)),
            note: context.isPlaced?.(board) === false ? describeBacklog(context.view) : [],
          })),
        ],
      },
      {
        groups: [
          group(worker, getAddressesOfKind(view, 'worker'), (address, { view }) =>
            getWorkerProps(getProcess(view, 'worker', address)!),
          ),
        ],
      },
      {
        dropOrder: hasDesk ? 2 : 1,
        groups: [group(album, [RESULT_STORE], (_, context: Context) => getAlbumProps(context))],
      },
    ];
  },

  links({ view }) {
    return [
      ...getAddressesOfKind(view, 'coordinator').flatMap((member) => [
        [BROKER, member] as const,
        [member, STORAGE] as const,
      ]),
      ...getAddressesOfKind(view, 'worker').flatMap((member) => [
        [STORAGE, member] as const,
        [member, RESULT_STORE] as const,
      ]),
    ];
  },

  hiddenLinks(view) {
    const coordinators = getAddressesOfKind(view, 'coordinator');
    if (hasLockService(view.parameters.strategy)) return coordinators.map((member) => [member, LOCK_SERVICE]);
    return coordinators.flatMap((member, k) => coordinators.slice(k + 1).map((other) => [member, other] as const));
  },

  watches({ view }) {
    const { nodes = [], watches = [] } = getDataOrDisk(getProcess(view, LOCK_SERVICE)) ?? {};
    return watches.flatMap(({ by, of }) => {
      const watched = nodes.find(({ number }) => number === of);
      return watched === undefined ? [] : [[by, watched.owner] as const];
    });
  },

  hasPlainJobs,

  getMessageAppearance(message, _from, view, audience): MessageAppearance {
    const hue = 'token' in message ? getTermHue(message.token) : undefined;
    switch (message.kind) {
      case 'submit':
        return { form: 'card', job: { id: message.item.id } };
      case 'write':
        return {
          form: 'card',
          job: { id: message.jobId },
          hue,
          ...(showsTokens({ ...audience, view }) && { label: String(message.token) }),
        };
      case 'written':
        // An accepted write shows up in the ledger. A refused one travels back as a card.
        return message.accepted
          ? { form: 'dot', hue, isHollow: true, isMinor: true }
          : { form: 'card', job: { id: message.jobId }, label: String(message.token), hue, isRefused: true };
      case 'stored':
        return getStoredReplyFace(message, view);
      case 'assignment':
        return { form: 'card', job: { id: message.jobId } };
      case 'store':
        return { form: 'card', job: { id: message.itemId } };
      default:
        return { form: 'dot', hue, isMinor: true };
    }
  },

  getFaults(address, { view }) {
    const coordinator = getProcess(view, 'coordinator', address);
    // It may have been shut down cleanly.
    const isDown = coordinator?.status === 'crashed' && coordinator.state !== 'leading';
    return isDown ? [{ kind: 'crashed', labels: ['down'] }] : [];
  },

  getExpiryMicros({ view }) {
    const lease = getLease(view);
    return lease?.isExpired === false ? lease.endMicros : undefined;
  },

  describeSide: (members, { view }) =>
    describeReachability(members, view, { kind: 'coordinator', needs: STORAGE, can: ['assign jobs', 'assign'] }),

  describeNode(address, context) {
    const { view } = context;
    const process = view.process(address)!;
    const { state, ...more } = describeProcess(process, context);
    // A coordinator that is down may have been shut down cleanly, so don't call it crashed.
    const isDown = process.kind === 'coordinator' && process.status === 'crashed';
    return {
      name: address === RESULT_STORE ? capitalize(getStoreName(view)) : (NAMES[address] ?? getDisplayName(address)),
      state: isDown ? state : describeProcessStatus(process, state),
      ...more,
    };
  },
};

/** Tokens appear once the scenario's text has introduced them, the desk has switched them on, or storage has refused a write. */
function showsTokens({ view, hasDesk, isIntroduced }: Audience & Pick<Context, 'view'>): boolean {
  if (hasDesk && view.parameters.storageChecksTokens) return true;
  if (isIntroduced === undefined || isIntroduced('fencing') || isIntroduced('token')) return true;
  return getDataOrDisk(getProcess(view, STORAGE))?.ledger.some(({ accepted }) => !accepted) ?? false;
}

const NAMES: { readonly [address: Address]: string } = { [BROKER]: 'Jobs to assign' };

const getShortName = (address: Address): string => `C${parseAddress(address).number}`;

function getBoardProps(view: View): ShelfProps {
  const waiting = getDataOrDisk(getProcess(view, BROKER))?.waiting ?? [];
  const jobs = waiting.slice(0, MAX_SHOWN_JOBS).map((id) => ({ id }));
  return { title: 'to assign', jobs, count: waiting.length, emptyText: 'none' };
}

function getAlbumProps(context: Context): ShelfProps {
  const { jobs, count, isPaged } = getAlbumContents(context);
  return {
    title: getStoreName(context.view),
    label: String(count),
    jobs: jobs.slice(0, MAX_SHOWN_JOBS),
    count,
    isPaged,
  };
}

const ROLE_LABELS = {
  standingBy: ['standby'],
  campaigning: ['candidate'],
  leading: ['leads'],
  steppedDown: ['stepped down', 'standby'],
} as const;

/** Gets no view, because a label shows only what its coordinator knows. */
function getCoordinatorProps(process: ProcessOf<LeaderElection, 'coordinator'>, hasTokens = true): DiscProps {
  const { address, status, data, timers } = process;
  const isLeader = data?.role === 'leading';
  const lease = timers.find(({ name }) => name === `deadline:${data?.renewedBy}`);
  const standbyWait = timers.find(({ name }) => name === 'observed');
  const ring = data && getTimerProgress(process, isLeader ? lease : standbyWait);
  const token = data?.role === 'leading' || data?.role === 'steppedDown' ? data.token : undefined;
  const preparing =
    status !== 'crashed' && data?.round?.checking === undefined ? data?.round?.assignments[0] : undefined;
  // A coordinator that led until it went down has crashed; others may have been shut down.
  const isCrashed = status === 'crashed' && process.state === 'leading';
  const labels =
    status === 'crashed' && !isCrashed
      ? ['down']
      : data === undefined || status !== 'up'
        ? [status]
        : ROLE_LABELS[data.role];
  return {
    name: getShortName(address),
    isLeader,
    isDead: status === 'crashed',
    wasLeader: isCrashed,
    hue: isLeader && token !== undefined ? getTermHue(token) : undefined,
    tone: status === 'paused' ? 'suspect' : undefined,
    ring: ring && { ...ring, tone: isLeader ? 'active' : 'suspect' },
    label: labels,
    labelTone: isCrashed ? 'failed' : status === 'paused' ? 'suspect' : isLeader ? 'active' : undefined,
    job: preparing && { id: preparing.jobId },
    number: token === undefined || !hasTokens ? [] : [`fencing token ${token}`, `token ${token}`],
    numberHue: token === undefined ? undefined : getTermHue(token),
  };
}

/** The lease on record, in true time. It may have expired: if standbys judge expiry, the record stays until one takes over. */
function getLease(view: View) {
  const service = getProcess(view, LOCK_SERVICE);
  const grant = getDataOrDisk(service)?.grant;
  if (service === undefined || grant === undefined) return undefined;
  const { holder, token, renewedMicros, expiryMicros } = grant;
  // A restarted lock service counts the whole duration again, so its timer overrides the record.
  const timer = service.timers.find(({ name }) => name === 'expiry' || name === `session:${holder}`);
  const startMicros = timer?.startedMicros ?? toTrueTime(service.clock, renewedMicros);
  const endMicros = timer?.dueMicros ?? toTrueTime(service.clock, expiryMicros);
  return { holder, token, startMicros, endMicros, isExpired: endMicros <= view.nowMicros };
}

function getLockProps(view: View, hasTokens = true): LockProps {
  const titles = { title: 'lock service', shortTitle: 'lock' };
  const { status } = view.process(LOCK_SERVICE)!;
  if (status !== 'up') return { ...titles, label: [status] };
  const lease = getLease(view);
  if (lease === undefined) return { ...titles, label: ['nobody holds it', 'no holder'] };
  const { token, holder, startMicros, endMicros, isExpired } = lease;
  const name = getShortName(holder);
  if (isExpired) return { ...titles, label: [`${name}’s lease expired`, 'lease expired', 'expired'] };
  return {
    ...titles,
    label: hasTokens
      ? [`${name} holds token ${token}`, `${name} holds ${token}`]
      : [`${name} holds the lease`, `${name} holds it`],
    hue: getTermHue(token),
    // If standbys judge expiry by their own clocks, the countdown ring is drawn at each standby instead.
    lease: isJudgedByService(view.parameters) ? { startMicros, endMicros } : undefined,
  };
}

const LEDGER_LABELS: {
  readonly [look in ClassifiedLedgerLine['look']]: (token: number, highest: number, worker: number) => string[];
} = {
  accepted: (_token, _highest, worker) => [`→ worker ${worker}`, `→ W${worker}`],
  refused: (token, highest) => {
    // Storage can refuse a write for other reasons than a low token.
    const why = token < highest ? `${token} < ${highest}` : String(token);
    return [`refused: ${why}`, `✕ ${why}`];
  },
  stale: (token, _, worker) => [`stale: ${token} → W${worker}`, `stale: ${token}`],
};

/** Stands in for the board where that doesn't fit. A single job is about to be assigned, and would only flicker. */
function describeBacklog(view: View): readonly string[] {
  const { count = 0 } = getBoardProps(view);
  return count < 2 ? [] : [`${count} jobs to assign`, `${count} to assign`, `${count} wait`];
}

function getWriteTableProps(view: View, hasTokens = true): Omit<WriteTableProps, 'note'> {
  const { highestToken = 0, ledger: lines = [] } = getDataOrDisk(getProcess(view, STORAGE)) ?? {};
  return {
    title: 'storage',
    highest: hasTokens ? highestToken : undefined,
    rows: classifyLedgerLines(lines)
      .slice(-12)
      .toReversed()
      .map(({ jobId, token, highest, worker: by, look }) => ({
        job: { id: jobId },
        token: hasTokens ? token : undefined,
        isRefused: look === 'refused',
        isStale: look === 'stale',
        label:
          look === 'stale' && !hasTokens
            ? ['stale write', 'stale']
            : LEDGER_LABELS[look](token, highest, parseAddress(by).number ?? 0),
      })),
  };
}

const WORKER_LABELS: { readonly [state: string]: string } = { idle: 'idle', processing: 'works', storing: 'saves' };

function getWorkerProps(process: ProcessOf<LeaderElection, 'worker'>): WorkerProps {
  const { address, status, state, data, timers } = process;
  const work = timers.find((timer) => timer.work);
  return {
    name: `worker ${parseAddress(address).number}`,
    shortName: `W${parseAddress(address).number}`,
    label: status === 'up' ? (WORKER_LABELS[state] ?? state) : status,
    tone: status === 'crashed' ? 'failed' : status === 'paused' ? 'suspect' : data?.task ? 'working' : 'soft',
    job: data?.task && { id: data.task.jobId },
    work: data?.task && getTimerProgress(process, work),
    queueLength: data?.line.length ?? 0,
  };
}

function describeProcess(process: ProcessView<LeaderElection>, context: Context): Omit<NodeDescription, 'name'> {
  const { view } = context;
  switch (process.kind) {
    case 'coordinator': {
      const { label: labels, number } = getCoordinatorProps(process);
      const state = number?.[0] ? `${labels[0]}, ${number[0]}` : labels[0]!;
      return { state, role: state, holds: '' };
    }
    case 'lock-service':
      return { state: getLockProps(view).label[0]!, holds: '' };
    case 'storage':
      return { state: `highest fencing token ${getWriteTableProps(view).highest}`, holds: '' };
    case 'worker': {
      const { label: labels, job } = getWorkerProps(process);
      return job === undefined
        ? { state: labels, holds: '' }
        : { state: labels, holds: `job ${job.id}`, jobId: job.id };
    }
    case 'result-store':
      return { state: `${getAlbumContents(context).count} done`, holds: formatAlbumJobs(context) };
    default: {
      const { jobs, count = 0 } = getBoardProps(view);
      const ids = jobs.map(({ id }) => id);
      return { state: `${count} to assign`, holds: formatJobIds(ids, count) };
    }
  }
}

/** Classifies each ledger line as accepted, refused or stale. */
export function classifyLedgerLines(ledger: readonly LedgerLine[]): readonly ClassifiedLedgerLine[] {
  let fence = NO_FENCE;
  return ledger.map((line) => {
    const { accepted, token, from } = line;
    const highest = fence.token;
    if (!accepted) return { ...line, highest, look: 'refused' };
    const look = isStale(fence, token, from) ? 'stale' : 'accepted';
    fence = passFence(fence, token, from);
    return { ...line, highest, look };
  });
}
