import { formatCounted } from '#common/format/format.ts';
import { getItemHue } from '#engine/scene/parts/hue.ts';
import type { MessageAppearance } from '#engine/scene/scene.ts';
import type { LayoutGroup, SceneDescription } from '#engine/scene/sceneDescription.ts';
import { type LaneWorkerProps, laneWorker } from '#engine/scene/shapes/laneWorker.ts';
import { hideParts } from '#engine/tours/hideParts.ts';
import type { Instant } from '#engine/tours/tour.ts';
import { distributionTotals } from '../../model/metrics/totals.ts';
import type { DistributionMessage } from '../../model/protocol/index.ts';
import type { Distribution } from '../../model/types.ts';
import type { Context } from '../../picture/clusterProps.ts';
import { arrangeLanes } from '../../picture/laneArrangement.ts';
import { getTotals, REJECTED, TIMED_OUT } from '../../picture/laneProps.ts';
import { stage } from '../../picture/stage.ts';
import { getWorker, readPool, type Worker } from './pool.ts';

/** `shares` and `in flight` are counts beside each worker's name. */
export type Part = 'policy' | 'shares' | 'in flight';

/** The tour has no legend, so the messages that it talks about say what they are. */
function findAppearance(message: DistributionMessage): MessageAppearance | undefined {
  if (message.kind === 'checkHealth') return { form: 'capsule', label: 'OK?', hue: 255 };
  if (message.kind === 'well') return { form: 'capsule', label: 'OK', hue: 160 };
  if (message.kind === 'finished' && message.isDone === false) return { form: 'capsule', label: 'error', hue: 45 };
  // On a phone, results travel along the screen's edge, where a card doesn't fit.
  if (message.kind === 'result') return { form: 'dot', hue: getItemHue(message.itemId) };
  return undefined;
}

function findCount({ given, inFlight }: Worker, shown: ReadonlySet<Part>): string | undefined {
  if (shown.has('in flight')) return `${inFlight} in flight`;
  return shown.has('shares') ? `got ${formatCounted(given, 'job')}` : undefined;
}

/** A lane with the count that the beat is about, and without wait bars or an abbreviated name. */
const toTourLane = (props: LaneWorkerProps, count: string | undefined): LaneWorkerProps => ({
  ...props,
  shortName: props.name,
  notes: count === undefined ? props.notes : [{ labels: [count], tone: 'active' }, ...props.notes],
  waitLabels: [],
  queue: props.queue.map((job) => ({ ...job, wait: undefined })),
});

/** A client that retries hasn't given up, but its first attempt has timed out and turned grey, so the tour counts it. */
function withTimedOutAttempts(context: Context): Context {
  const totals = getTotals(context.fold);
  const counts = { ...totals.counts, gaveUp: totals.counts.gaveUp + totals.counts.retries };
  const fold = (id: string) => (id === distributionTotals.id ? { ...totals, counts } : context.fold(id));
  return { ...context, fold: fold as Context['fold'] };
}

const toTourGroup = (group: LayoutGroup<Distribution>, shown: ReadonlySet<Part>): LayoutGroup<Distribution> => ({
  ...group,
  getProps(address, context) {
    if (address === TIMED_OUT.address) return group.getProps(address, withTimedOutAttempts(context));
    // A playground's album counts only the jobs that were in time. But it counts a rejection only when the client hears of it.
    const props = group.getProps(address, { ...context, isPlayground: address !== REJECTED.address });
    if (group.shape !== laneWorker) return props;
    const worker = getWorker(readPool(context as unknown as Instant), address);
    return toTourLane(props as LaneWorkerProps, findCount(worker, shown));
  },
});

const createPicture = (shown: ReadonlySet<Part>): SceneDescription<Distribution> => ({
  ...stage,
  findArranger: () => ({
    arrange(...args) {
      const arrangement = arrangeLanes(...args);
      const groups = arrangement.groups.map((placed) => ({ ...placed, group: toTourGroup(placed.group, shown) }));
      // A phone would draw every message as a dot, but the tour's traffic is light enough for cards and labels.
      return { ...arrangement, groups, isTight: false };
    },
  }),
  getMessageAppearance: (message, ...rest) => findAppearance(message) ?? stage.getMessageAppearance(message, ...rest),
});

const RULES = { policy: { names: ['policy'] }, shares: {}, 'in flight': {} };

export const drawPool = (shown: ReadonlySet<Part>): SceneDescription =>
  hideParts<Distribution, Part>(createPicture(shown), RULES)(shown);
