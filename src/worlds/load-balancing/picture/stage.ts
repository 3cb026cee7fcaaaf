import { formatCounted } from '#common/format/format.ts';
import { getCutOffFaults } from '#engine/scene/arranging.ts';
import { group, type Hop, type SceneDescription } from '#engine/scene/sceneDescription.ts';
import { assignmentBoard } from '#engine/scene/shapes/assignmentBoard.ts';
import { largeLaneWorker } from '#engine/scene/shapes/laneWorker.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import {
  describeProcessStatus,
  describeReachability,
  getAddressesOfKind,
  getDisplayName,
} from '../../common/picture/sceneHelpers.ts';
import { getSettingNotices } from '../../common/picture/settingNotices.ts';
import { getDispatchPolicy, hasNodes } from '../model/parameters.ts';
import { usesAutoscaler } from '../model/protocol/autoscaler.ts';
import { CLIENTS, DISPATCHER, getIncomingJobs, getWorkerNumber, RESULTS } from '../model/protocol/index.ts';
import type { Distribution } from '../model/types.ts';
import { ALBUM, describeAlbumGaps } from './albumGaps.ts';
import { describeAutoscaler, withAutoscaler } from './autoscalerGauge.ts';
import { arrangeCluster } from './clusterArrangement.ts';
import { type Context, describeClusterProcess, getPendingTickMicros } from './clusterProps.ts';
import { describeDeparted, findCasualtyExpiryMicros, listDepartedWorkers } from './departedWorkers.ts';
import { arrangeLanes } from './laneArrangement.ts';
import {
  createJobAppearanceGetter,
  EMPTY_POOL_LABEL,
  getAssignmentBoardProps,
  getConnectionLabels,
  getHeadWait,
  getManualWorkerProps,
  getPolicyLines,
  getWorkerFaults,
  jobsAtDispatcher,
  listUnreadJobs,
  REJECTED,
  TIMED_OUT,
} from './laneProps.ts';
import { getStatusExpiryMicros, getStatusNote } from './laneStatus.ts';
import { getLegend } from './legend.ts';
import { getGate, isRejectingAll, isStillRouted } from './routingState.ts';

/** The scene: clients → dispatcher → workers, each with its own queue → album. With nodes, Pending pods above them. */
export const stage: SceneDescription<Distribution> = {
  id: 'distribution',
  fitsHalfStage: true,
  lostMessageVisibleMicros: 400_000,

  findArranger(view, isCompared) {
    if (hasNodes(view.parameters)) return { arrange: withAutoscaler(arrangeCluster) };
    const hasWorkers = getAddressesOfKind(view, 'worker').length > 0;
    return hasWorkers && isManual({ view, isCompared }) ? undefined : { arrange: withAutoscaler(arrangeLanes) };
  },

  /** The game, in which a person picks the workers. */
  bands({ view }, axis) {
    const next = {
      groups: [group(assignmentBoard, [DISPATCHER], (_, { view }: Context) => getAssignmentBoardProps(view))],
    };
    const lanes = { groups: [group(largeLaneWorker, getAddressesOfKind(view, 'worker'), getManualWorkerProps)] };
    // On a phone the next job is at the bottom, near the thumb.
    return axis === 'x' ? [next, lanes] : [lanes, next];
  },

  getLegend,

  listDeparted: listDepartedWorkers,

  links(context) {
    const { view } = context;
    // In manual mode, jobs move to their lanes without a link.
    if (isManual(context)) return [];
    const workers = getAddressesOfKind(view, 'worker');
    return [
      [CLIENTS, DISPATCHER],
      ...workers.flatMap((worker) => [[DISPATCHER, worker] as const, [worker, RESULTS] as const]),
    ];
  },

  hasPlainJobs: (view) => hasNodes(view.parameters),

  // A swipe can't cut the hidden links, and they bring a worker no jobs.
  getClusterLinks: (context) => (context.isPlayground ? stage.links(context) : []),

  hiddenLinks: (view) => getAddressesOfKind(view, 'worker').map((worker) => [worker, CLIENTS] as const),

  getMessageAppearance(message, _, view) {
    // A pod appears on its node in place.
    if (hasNodes(view.parameters)) return undefined;
    switch (message.kind) {
      case 'upload':
      case 'job':
        return { form: 'card', job: createJobAppearanceGetter(view)(message.job) };
      case 'take': {
        const [first] = message.jobs;
        return first && { form: 'card', job: createJobAppearanceGetter(view)(first) };
      }
      case 'result':
        return { form: 'card', job: { id: message.itemId } };
      case 'refused':
        return { form: 'card', job: { id: message.itemId, frame: 'suspect' }, isRefused: true, via: REJECTED.address };
      case 'checkHealth':
        return { form: 'dot', isMinor: true };
      case 'well':
        return { form: 'dot', isMinor: true, isHollow: true };
      default:
        return undefined;
    }
  },

  getNotices: (context) =>
    getSettingNotices(context, {
      source: CLIENTS,
      workerKinds: ['worker'],
      pool: usesAutoscaler(context.view.parameters) ? undefined : { parameter: 'workers', noun: 'worker' },
    }),

  faultlessParameters: { brokenWorkers: [] },

  getFaults: (address, { view }) => [
    ...getWorkerFaults(address, view),
    ...(hasNodes(view.parameters) ? getCutOffFaults(address, view) : []),
  ],

  getExpiryMicros: (context) =>
    hasNodes(context.view.parameters) ? getPendingTickMicros(context) : getLaneExpiryMicros(context),

  describeSide: (members, context) =>
    describeReachability(members, context.view, {
      kind: 'worker',
      needs: DISPATCHER,
      can: [applyTerms(context, 'get jobs')],
    }),

  describeNode(address, context) {
    const { view } = context;
    if (hasNodes(view.parameters)) return describeClusterProcess(address, context);
    const process = view.process(address)!;
    const name = applyTerms(context, NODE_NAMES[address] ?? getDisplayName(address));
    const say = (state: string) => ({ name, state: describeProcessStatus(process, state), holds: '' });
    if (process.kind === 'worker') {
      const { working, queue } = process.data ?? {};
      const waiting = queue?.size ?? 0;
      const unreadCount = listUnreadJobs(address, view).length;
      const isStarting = process.state === 'starting';
      const activity =
        working === undefined
          ? 'idle'
          : `working on job ${working.id}${waiting > 0 ? ` with ${waiting} more waiting` : ''}`;
      const isShut = getGate(getWorkerNumber(address), view) === 'shut';
      const state = [
        describeProcessStatus(process, isStarting ? 'starting' : activity),
        ...(unreadCount > 0 ? [`with ${formatCounted(waiting + unreadCount, 'job')} waiting`] : []),
        ...(process.status === 'up' && process.state === 'preStop' ? ['in its preStop hook'] : []),
        ...(process.status === 'up' && isShut && !isStarting ? ['not getting new jobs'] : []),
        ...(isStillRouted(getWorkerNumber(address), view) ? ['still getting jobs'] : []),
        ...(getStatusNote(address, context)?.labels.slice(0, 1) ?? []),
        ...getConnectionLabels(getWorkerNumber(address), view).slice(0, 1),
      ].join(', ');
      const description = {
        name,
        state,
        holds: working ? `job ${working.id}` : '',
        ...(working && { jobId: working.id }),
      };
      // In manual mode, a worker pulses when it is given a job.
      const doneCount = process.data?.done ?? 0;
      const given = doneCount + waiting + (working ? 1 : 0) + getIncomingJobs(address, view).length;
      return view.parameters.dispatchPolicy === 'byHand' ? { ...description, role: String(given) } : description;
    }
    if (address === DISPATCHER) {
      const { waiting, outside } = jobsAtDispatcher(view);
      const rejected = REJECTED.getProps(context).count;
      const parts = [
        ...getPolicyLines(context).map(({ label, spoken }) => spoken ?? label),
        ...(waiting > 0 ? [`${formatCounted(waiting, 'job')} waiting for a worker`] : []),
        ...(outside > 0 ? [`${formatCounted(outside, 'job')} waiting to be admitted`] : []),
        ...(getAddressesOfKind(view, 'worker').length === 0 ? [EMPTY_POOL_LABEL] : []),
        ...listDepartedWorkers(context).map((worker) => describeDeparted(worker, context)),
        ...(isRejectingAll(view) ? ['answering with error 503'] : []),
        ...(rejected > 0 ? [`has rejected ${formatCounted(rejected, 'job')}`] : []),
        ...(usesAutoscaler(view.parameters) ? [describeAutoscaler(context)] : []),
      ];
      return say(parts.join(', '));
    }
    if (address === RESULTS)
      return say(
        [`holding ${formatCounted(ALBUM.getProps(context).count, 'job')}`, ...describeAlbumGaps(context)].join(', '),
      );
    const timedOut = TIMED_OUT.getProps(context).count;
    return say(timedOut > 0 ? `uploading jobs, ${timedOut} timed out so far` : 'uploading jobs');
  },

  getHops({ kind, address, data }, jobEntries) {
    switch (kind) {
      case 'jobDispatched':
      case 'jobRefused':
      case 'podPending':
        return [[CLIENTS, address]];
      case 'workStarted':
      case 'jobStolen': {
        const holder = kind === 'jobStolen' ? data.from : address;
        const wasSentThere = jobEntries.some((entry) => entry.kind === 'jobDispatched' && entry.data.to === holder);
        const arrival: Hop[] = wasSentThere ? [[DISPATCHER, holder]] : [];
        return kind === 'jobStolen' ? [...arrival, [holder, address]] : arrival;
      }
      case 'effectApplied':
        return [[data.by, address]];
      default:
        return [];
    }
  },
};

/** When a wait or a countdown next ticks, or a departed worker's lane goes. */
function getLaneExpiryMicros(context: Context): Micros {
  const workers = getAddressesOfKind(context.view, 'worker');
  const departed = listDepartedWorkers(context);
  return Math.min(
    ...[DISPATCHER, ...workers].map((address) => getHeadWait(address, context).nextMicros),
    ...[...workers, ...departed].map((address) => getStatusExpiryMicros(address, context)),
    ...departed.flatMap((address) => findCasualtyExpiryMicros(address, context) ?? []),
  );
}

const NODE_NAMES: { readonly [address: Address]: string } = { [DISPATCHER]: 'Load balancer', [RESULTS]: 'Album' };

/** Whether a person picks the workers on this stage. */
const isManual = ({ view, isCompared }: Pick<Context, 'view' | 'isCompared'>): boolean =>
  getDispatchPolicy(view.parameters) === 'byHand' && isCompared !== true;
