import { formatCounted } from '#common/format/format.ts';
import { getCutOffFaults } from '#engine/scene/arranging.ts';
import type { MessageAppearance, Notice } from '#engine/scene/scene.ts';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import { getStoredReplyFace } from '../../common/picture/sceneHelpers.ts';
import { getSettingNotices } from '../../common/picture/settingNotices.ts';
import { formatSharedStateMessage } from '../explanations/messageSummaries.ts';
import { countArrivals } from '../model/jobTracker.ts';
import { sendsEmails } from '../model/parameters.ts';
import { DATABASE, WEB_APP, WORKER } from '../model/protocol/constants.ts';
import type { SharedStateMessage } from '../model/protocol/messages.ts';
import { getApp } from '../model/queries.ts';
import type { SharedState, View } from '../model/types.ts';
import { arrange, getLinks, getUploadTarget, hasWideStores } from './arrangement.ts';
import { type Context, getAppHue, getTotals, PRODUCER } from './context.ts';
import { getClaimTickMicros } from './databaseProps.ts';
import { describeNode } from './descriptions.ts';
import { SESSION_TOKEN } from './jobProps.ts';
import { getLegend } from './legend.ts';

/** The apps with their programs, and the database, queue and album that they share. */
export const stage: SceneDescription<SharedState> = {
  id: 'shared-state',
  lostMessageVisibleMicros: 400_000,
  arrange,
  hasWholeThumbnail: ({ parameters }) => hasWideStores(parameters),
  links: getLinks,
  describeNode,
  getLegend,
  getMessageAppearance,
  read: formatSharedStateMessage,

  getNotices: (context) => [
    ...getUploadNotices(context),
    ...getSettingNotices(context, {
      source: PRODUCER,
      workerKinds: ['app', WORKER],
      pool: context.view.parameters.task === 'upload' ? undefined : { parameter: 'apps', noun: 'app' },
    }),
  ],

  getFaults: (address, { view }) => getCutOffFaults(address, view),

  getExpiryMicros: getClaimTickMicros,

  describeSide: ({ length }) => ({ all: length, here: length, up: length, canProgress: false, words: [] }),

  getHops({ kind, address, data }) {
    switch (kind) {
      case 'uploadStarted':
        return [[PRODUCER, address]];
      case 'statementExecuted':
        return 'row' in data.result && data.result.row ? [[data.by, address]] : [];
      case 'workStarted':
      case 'jobSkipped':
        return address === WORKER ? [[BROKER, address]] : [];
      case 'rowCommitted':
      case 'jobQueued':
      case 'effectApplied':
      case 'duplicateRecognised':
        // The database itself commits the end of an expired claim.
        return data.by === address ? [] : [[data.by, address]];
      default:
        return [];
    }
  },
};

/** Counts the uploads that have no row, while something blocks their way to the database. */
function getUploadNotices(context: Context): Notice[] {
  const { view, isPlayground } = context;
  if (!isPlayground || view.process(PRODUCER) === undefined) return [];
  const path = [...new Set([PRODUCER, getUploadTarget(view), DATABASE])];
  const isBlocked = path
    .slice(1)
    .some((to, i) => view.process(to)?.status !== 'up' || findBlockingRule(view.rules(), path[i]!, to));
  const { jobs } = getTotals(context);
  const count = countArrivals(jobs) - jobs.saved;
  if (!isBlocked || count <= 0) return [];
  const uploads = formatCounted(count, 'upload');
  return [{ labels: [`${uploads} can’t be saved`, `${uploads} stuck`], tone: 'failed', subjects: [PRODUCER] }];
}

const getJobCard = ({ itemId, token }: Readonly<{ itemId: number; token?: number }>): MessageAppearance => ({
  form: 'card',
  job: { id: itemId },
  ...(token !== undefined && { label: 'token', hue: SESSION_TOKEN.hue }),
});

/** Jobs travel as cards, and statements in their app's colour. */
function getMessageAppearance(message: SharedStateMessage, from: Address, view: View): MessageAppearance | undefined {
  switch (message.kind) {
    case 'submit':
      // The producer repeats an upload until its commit. More cards would look like more uploads.
      return message.tries > 1 && getApp(view, WEB_APP)?.data?.uploads.get(message.item.id)
        ? { form: 'dot', isMinor: true }
        : { form: 'card', job: { id: message.item.id } };
    case 'sendJob':
      return getJobCard(message);
    case 'store':
      return sendsEmails(view.parameters)
        ? { form: 'envelope', hue: getAppHue(from) }
        : getJobCard({ itemId: message.itemId });
    case 'queueReply':
      return message.job ? getJobCard(message.job) : { form: 'dot', isHollow: true, isMinor: true };
    case 'stored':
      return getStoredReplyFace(message, view);
    case 'insert':
    case 'update':
    case 'delete':
      return { form: 'diamond', hue: getAppHue(from) };
    case 'select':
      return { form: 'dot', hue: getAppHue(from) };
    case 'commit':
      return { form: 'ballot', hue: getAppHue(from) };
    case 'error':
      return { form: 'ballot', isHollow: true, isRefused: true };
    case 'result':
    case 'blocked':
    case 'connected':
    case 'submitted':
      return { form: 'dot', isHollow: true, isMinor: true };
    default:
      return { form: 'dot', hue: getAppHue(from), isMinor: true };
  }
}
