import type { LegendEntry, MessageAppearance } from '#engine/scene/scene.ts';
import type { SceneDescription, StrongLink } from '#engine/scene/sceneDescription.ts';
import { DATABASE, QUEUE, USERS, type WebAppMessage, WORKERS } from '../model/protocol/messages.ts';
import type { WebApp } from '../model/types.ts';
import { type Context, getAlerts, isSlowToAnswer } from './alerts.ts';
import { arrange, RETRY_ROUTE } from './arrangement.ts';
import { findBottleneck } from './condition.ts';
import { describeNode } from './descriptions.ts';
import { getNetworkFaults, listLinks, listServers } from './links.ts';
import { JOB_SYMBOL, REQUEST_SYMBOL } from './shapes/amounts.ts';

const STUCK_HUE = 70;
const REQUEST_DOT = { form: 'dot', isSmall: true, hue: 265 } as const;
const RETRY_DOT = { ...REQUEST_DOT, hue: 45 } as const;
const ANSWER_DOT = { form: 'dot', isSmall: true, isMinor: true } as const;

/** Pings and heartbeats aren't drawn. An answer is never hollow, because a ring is an abandoned request. */
function getMessageAppearance(message: WebAppMessage, from: string): MessageAppearance | undefined {
  switch (message.kind) {
    case 'request':
      if (message.request.attempt === 1) return REQUEST_DOT;
      return from === USERS ? { ...RETRY_DOT, via: RETRY_ROUTE } : RETRY_DOT;
    case 'call':
    case 'job':
      return REQUEST_DOT;
    case 'response':
    case 'answer':
    case 'fill':
    case 'ack':
      return ANSWER_DOT;
    default:
      return undefined;
  }
}

/** The way from the stuck threads to the part that they wait for, and from a flood of jobs to the database. */
function getStrongLinks(context: Context): StrongLink[] {
  const alerts = getAlerts(context);
  const to = findBottleneck(context.view)?.target;
  const calls = to && isSlowToAnswer(alerts[to]) ? listServers(context.view).map((from) => ({ from, to })) : [];
  const isFlooded = alerts.queue?.kind === 'import' && alerts.database?.kind === 'overloaded';
  const jobs = isFlooded ? [QUEUE, DATABASE].map((from) => ({ from, to: WORKERS })) : [];
  return [...calls, ...jobs].map((link) => ({ ...link, hue: STUCK_HUE }));
}

const TILE_SYMBOL = {
  kind: 'box',
  height: 14,
  style: { fill: 'var(--on-body)', stroke: 'var(--body)', strokeWidth: 2.5 },
} as const;

const getLegend = ({ view }: Context): LegendEntry[] => [
  {
    label: view.parameters.waitsAsync ? 'waiting calls, which hold no thread' : 'thread, and what blocks it',
    symbol: TILE_SYMBOL,
    rank: 0,
  },
  { label: 'request', symbol: REQUEST_SYMBOL, rank: 1 },
  { label: 'job', symbol: JOB_SYMBOL, rank: 1 },
];

export const stage: SceneDescription<WebApp> = {
  id: 'web-app',
  arrange,
  links: ({ view }) => listLinks(view),
  describeNode,
  getFaults: (address, { view }) => getNetworkFaults(address, view),
  getMessageAppearance,
  getStrongLinks,
  getLegend,
  hasWholeThumbnail: () => true,
  lostMessageVisibleMicros: 300_000,
};
