import { getCutOffFaults } from '#engine/scene/arranging.ts';
import type { MessageAppearance, Notice } from '#engine/scene/scene.ts';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../common/model/addresses.ts';
import { hasPlainJobs } from '../../common/model/plainJobs.ts';
import { getAddressesOfKind, getStoredReplyFace } from '../../common/picture/sceneHelpers.ts';
import { getSettingNotices } from '../../common/picture/settingNotices.ts';
import { formatStreamsMessage } from '../explanations/messageSummaries.ts';
import { usesLeases } from '../model/parameters.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import type { StreamsMessage } from '../model/protocol/messages.ts';
import { getCustomer, getPartition } from '../model/protocol/partitioner.ts';
import { listBlockages } from '../model/queries.ts';
import type { Streams, View } from '../model/types.ts';
import { arrange, PRODUCER } from './arrangement.ts';
import { describeNode } from './descriptions.ts';
import { arrangeLeases, hasLeaseCards } from './leaseArrangement.ts';
import { getLegend } from './legend.ts';
import { getExpiryTickMicros } from './ownership.ts';

/** Uploads → partitions → consumer group → album. */
export const stage: SceneDescription<Streams> = {
  id: 'streams',
  thumbnailSubject: BROKER,
  aliases: { [COORDINATOR]: ['group', 'consumer group', 'lease store'] },
  lostMessageVisibleMicros: 400_000,
  arrange: (context, area, unit) => (hasLeaseCards(context.view) ? arrangeLeases : arrange)(context, area, unit),
  describeNode,
  hasPlainJobs,
  getLegend,

  getMessageAppearance,
  read: formatStreamsMessage,

  links: ({ view }) => [
    [PRODUCER, BROKER],
    ...getAddressesOfKind(view, 'consumer').flatMap((address) =>
      [BROKER, COORDINATOR, RESULT_STORE].map((other) => [address, other] as const),
    ),
  ],

  getNotices: (context) => [
    ...getPoisonNotices(context.view),
    ...getSettingNotices(context, {
      source: PRODUCER,
      workerKinds: ['consumer'],
      jobNoun: 'record',
      pool: { parameter: 'consumers', noun: 'consumer' },
    }),
  ],

  faultlessParameters: { poisonItems: [] },

  getFaults: (address, { view }) => getCutOffFaults(address, view),

  getExpiryMicros: ({ view }) => (usesLeases(view.parameters) ? getExpiryTickMicros(view) : undefined),

  describeSide: ({ length }) => ({ all: length, here: length, up: length, canProgress: false, words: [] }),

  getHops({ kind, address, data }) {
    switch (kind) {
      case 'recordAppended':
        return [[PRODUCER, address]];
      case 'workStarted':
        return [[BROKER, address]];
      case 'effectApplied':
      case 'duplicateRecognised':
      case 'resultIgnored':
        return [[data.by, address]];
      default:
        return [];
    }
  },
};

/** A narrow partition may have no room for the record that blocks it. */
function getPoisonNotices(view: View): readonly Notice[] {
  const latest = view.parameters.poisonItems.length > 0 ? listBlockages(view).at(-1) : undefined;
  if (latest === undefined) return [];
  return [{ tone: 'failed', labels: [`Record ${latest.recordId} is poison`] }];
}

/** Records travel as cards. The chatter of an idle group, empty fetches and their answers, is left out. */
function getMessageAppearance(message: StreamsMessage, _from: Address, view: View): MessageAppearance | undefined {
  switch (message.kind) {
    case 'submit': {
      const { id } = message.item;
      const { key, hotKey, partitions } = view.parameters;
      const partition = getPartition(key === 'photo' ? String(id) : getCustomer(id, hotKey, partitions), partitions);
      return { form: 'card', job: { id }, via: String(partition) };
    }
    case 'records': {
      const [first, ...more] = message.records;
      const label = more.length > 0 ? `+${more.length}` : undefined;
      return first && { form: 'card', job: { id: first.itemId }, label, via: String(first.partition) };
    }
    case 'forward':
      return { form: 'card', job: { id: message.record.itemId, isPoison: true }, via: 'retry' };
    case 'store':
      return { form: 'card', job: { id: message.itemId } };
    case 'stored':
      return getStoredReplyFace(message, view);
    case 'commit':
      return { form: 'ballot' };
    case 'join':
    case 'leave':
    case 'releaseLeases':
      return { form: 'diamond' };
    case 'joined':
      return { form: 'diamond', isHollow: true };
    case 'unknownMember':
    case 'illegalGeneration':
    case 'leaseLost':
    case 'outOfRange':
      return { form: 'ballot', isHollow: true, isRefused: true };
    case 'heartbeat':
    case 'renewLeases':
      return { form: 'dot', isMinor: true };
    case 'ok':
    case 'leases':
    case 'rebalanceInProgress':
      return { form: 'dot', isMinor: true, isHollow: true };
    default:
      return undefined;
  }
}
