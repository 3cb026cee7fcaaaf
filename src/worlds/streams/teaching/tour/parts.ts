import type { JobAppearance } from '#engine/scene/scene.ts';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import type { ConsumerGroupProps, ConsumerProps } from '#engine/scene/shapes/consumerGroup.ts';
import type { PartitionMark, PartitionRecord } from '#engine/scene/shapes/partition.ts';
import type { ShelfProps } from '#engine/scene/shapes/shelf.ts';
import type { TopicProps } from '#engine/scene/shapes/topic.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { hideParts, type PartRule } from '#engine/tours/hideParts.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import type { Streams } from '../../model/types.ts';
import { PRODUCER } from '../../picture/arrangement.ts';
import { stage } from '../../picture/stage.ts';
import { arrangeForTour } from './arrangement.ts';

/** No beat reveals `details`, because they would only distract, or give a bet away. */
export type Part = 'consumer' | 'commits' | 'lag' | 'group' | 'partitions' | 'keys' | 'numbers' | 'session' | 'details';

type Row = TopicProps['partitions'][number];

const editRows =
  (edit: (row: Row) => Partial<Row>) =>
  (props: TopicProps): TopicProps => ({
    ...props,
    partitions: props.partitions.map((row) => ({ ...row, ...edit(row) })),
  });

const editRecords = ({ records }: Row, edit: (record: PartitionRecord) => Partial<PartitionRecord>): Partial<Row> => ({
  records: records.map((record) => ({ ...record, ...edit(record) })),
});

const omit = ({ omitted = [] }: Row, mark: PartitionMark): Partial<Row> => ({ omitted: [...omitted, mark] });

const withoutNumber = (job: JobAppearance): JobAppearance => ({ ...job, isUnnumbered: true });

/** A lost record isn't torn, because it's still in the log. */
function withoutForecast({ job, isLost }: PartitionRecord): Partial<PartitionRecord> {
  if (isLost) return { job: { ...job, frame: 'failed' }, isLost: false };
  const isInHand = job.frame === 'working';
  return { job: { ...job, frame: isInHand ? 'working' : undefined }, note: undefined };
}

/** The album has only its photos, and a count of the repeats that have happened. */
function toPlainAlbum({ jobs, note, ...props }: ShelfProps): ShelfProps {
  // "2 duplicates", or "2 ignored".
  const repeats = note?.labels.find((text) => /^\d+ (duplicates?|ignored)$/.test(text));
  return {
    ...props,
    expected: 0,
    jobs: jobs.map((job) => ({ ...job, frame: undefined, isTicked: false })),
    // In a low album, only a label makes the title move up for the note.
    label: repeats ? ' ' : '',
    ...(note && repeats && { note: { ...note, labels: [repeats] } }),
  };
}

/** No sentence explains polling or joining. */
const WAITING_LABELS = ['polls', 'joins', 'rejoins'];

const RULES: { readonly [P in Part]: PartRule<Streams> } = {
  consumer: { names: ['consumer', RESULT_STORE], props: { [BROKER]: editRows(() => ({ outlets: [] })) } },
  commits: { props: { [BROKER]: editRows((row) => omit(row, 'flag')) } },
  lag: { props: { [BROKER]: editRows((row) => omit(row, 'lag')) } },
  group: {
    names: [COORDINATOR],
    props: { consumer: (props: ConsumerProps) => ({ ...props, name: 'consumer' }) },
  },
  partitions: { props: { [BROKER]: editRows((row) => ({ ...omit(row, 'count'), name: 'log', shortName: 'log' })) } },
  keys: {
    props: {
      [BROKER]: editRows((row) => ({ ...editRecords(row, () => ({ key: '' })), keyHeading: '', contents: [''] })),
      [PRODUCER]: ({ name }: { name: string }) => ({ name }),
    },
  },
  // A record's number is one more than its offset in a single log, so the two would be mixed up.
  numbers: {
    props: {
      [BROKER]: editRows((row) => editRecords(row, ({ job }) => ({ job: withoutNumber(job) }))),
      [RESULT_STORE]: (props: ShelfProps) => ({ ...props, jobs: props.jobs.map(withoutNumber) }),
      consumer: (props: ConsumerProps) => ({ ...props, job: props.job && withoutNumber(props.job) }),
    },
  },
  session: { props: { consumer: (props: ConsumerProps) => ({ ...props, session: undefined }) } },
  details: {
    messages: ['stored', 'commit', 'join', 'joined', 'heartbeat', 'ok', 'rebalanceInProgress'],
    props: {
      [BROKER]: editRows((row) => ({
        ...omit(row, 'hints'),
        ...editRecords(row, withoutForecast),
        isAnnotated: true,
        prefersUnread: true,
        reader: { labels: [''] },
        outlets: row.outlets.filter(({ kind }) => kind === 'reads'),
      })),
      [COORDINATOR]: (props: ConsumerGroupProps) => ({
        ...props,
        title: ['consumer group', 'group', 'group'],
        state: [''],
        generation: [],
        summary: [''],
        tone: undefined,
      }),
      [RESULT_STORE]: toPlainAlbum,
      consumer: (props: ConsumerProps) => ({
        ...props,
        ...(WAITING_LABELS.includes(props.labels[0]!) && { labels: ['waits'], tone: undefined }),
        note: undefined,
      }),
    },
  },
};

const NAMES: { readonly [address: Address]: string } = {
  [PRODUCER]: 'the producer',
  [BROKER]: 'the broker',
  [RESULT_STORE]: 'the album',
  [COORDINATOR]: 'the consumer group',
};

/** What the picture with these parts calls a process. */
export function getName(address: Address, parts: ReadonlySet<Part>): string {
  if (parseAddress(address).kind !== 'consumer') return NAMES[address]!;
  return parts.has('group') ? address.replace('-', ' ') : 'the consumer';
}

export function drawStream(parts: ReadonlySet<Part>): SceneDescription {
  const picture: SceneDescription<Streams> = {
    ...stage,
    arrange: arrangeForTour,
    // No sentence explains the cross on a reply to a crashed consumer.
    lostMessageVisibleMicros: 0,
    getMessageAppearance(...args) {
      const appearance = stage.getMessageAppearance(...args);
      if (appearance?.job === undefined || parts.has('numbers')) return appearance;
      return { ...appearance, job: withoutNumber(appearance.job) };
    },
  };
  return hideParts(picture, RULES)(parts);
}
