import type { JobAppearance, MessageAppearance } from '#engine/scene/scene.ts';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import type { QueueLaneProps } from '#engine/scene/shapes/lane.ts';
import type { ServiceProps } from '#engine/scene/shapes/service.ts';
import type { WorkerProps } from '#engine/scene/shapes/worker.ts';
import { hideParts } from '#engine/tours/hideParts.ts';
import { BROKER, DEPENDENCY } from '../../../common/model/addresses.ts';
import type { WorkQueueMessage } from '../../model/protocol/messages.ts';
import type { WorkQueue } from '../../model/types.ts';
import { stage } from '../../picture/stage.ts';

/** No beat reveals `details`, because they would only distract. */
export type Part = 'floor' | 'hidden jobs' | 'acks' | 'timeout' | 'failures' | 'details';

/** The tour has no legend, so a worker's reports say what they are. */
const REPORTS: { readonly [Kind in WorkQueueMessage['kind']]?: MessageAppearance } = {
  delete: { form: 'capsule', label: 'ack', hue: 160 },
  release: { form: 'capsule', label: 'failed', hue: 45 },
};

const withNamedReports: SceneDescription<WorkQueue> = {
  ...stage,
  getMessageAppearance: (message, ...rest) => REPORTS[message.kind] ?? stage.getMessageAppearance(message, ...rest),
};

const asOneCard = (job: JobAppearance): JobAppearance => ({ ...job, deliveries: 1 });

/** A later attempt looks like a first one. */
const withoutAttempts = ({ job, attempt, tone, ...props }: WorkerProps): WorkerProps => ({
  ...props,
  job: job && { ...asOneCard(job), failures: 0 },
  tone: attempt === undefined ? tone : 'working',
});

export const drawQueue = hideParts<WorkQueue, Part>(withNamedReports, {
  floor: { names: ['floor'] },
  'hidden jobs': { props: { [BROKER]: (props: QueueLaneProps) => ({ ...props, hidden: [], emptyText: 'empty' }) } },
  acks: {
    messages: ['delete'],
    props: { worker: (props: WorkerProps) => (props.label === 'deletes' ? { ...props, label: 'takes' } : props) },
  },
  timeout: {
    props: {
      [BROKER]: (props: QueueLaneProps) => ({
        ...props,
        hidden: props.hidden.map((job) => ({ ...job, hidden: undefined })),
      }),
    },
  },
  failures: { props: { worker: withoutAttempts } },
  details: {
    messages: ['receive', 'nothing', 'submitted', 'deleted', 'released'],
    props: {
      // A stack of cards stands for a duplicate, so a retry is a single card.
      [BROKER]: (props: QueueLaneProps) => ({
        ...props,
        jobs: props.jobs.map(asOneCard),
        later: props.later?.map(({ job, until }) => ({ job: asOneCard(job), until })),
      }),
      [DEPENDENCY]: (props: ServiceProps) => ({
        ...props,
        label: props.isUnavailable ? props.label : ['running'],
      }),
    },
  },
});
