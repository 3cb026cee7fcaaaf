import { sumBy } from '#common/utils/math.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { PlaygroundMoment } from '../../common/picture/playgroundMoment.ts';
import { getRecentShare, type WebAppTotals, webAppMetric } from '../model/metrics.ts';
import { DATABASE, DEPENDENCIES, type Dependency, isAbandoned, type Route } from '../model/protocol/messages.ts';
import { countCalls } from '../model/protocol/server.ts';
import type { View, WebApp } from '../model/types.ts';

/* The typed facts about the site's health that the picture and the status line share, so that they always agree. */

export type Moment = PlaygroundMoment<WebApp>;

export type RouteHealth = 'works' | 'shaky' | 'down';

export const MIN_WORKING_SHARE = 0.75;
const MAX_DOWN_SHARE = 0.3;
/** A part is the bottleneck if it holds this share of the threads. */
const MIN_HELD_SHARE = 0.5;

export const getTotals = (moment: Moment): WebAppTotals => moment.fold<WebAppTotals>(webAppMetric.id);

export function getHealth(moment: Moment, route: Route): RouteHealth {
  const share = getRecentShare(getTotals(moment), route);
  return share >= MIN_WORKING_SHARE ? 'works' : share > MAX_DOWN_SHARE ? 'shaky' : 'down';
}

const listServerData = (view: View) => getProcesses(view, 'server').flatMap(({ data }) => data ?? []);

/** The part that most threads wait for. With async waiting, `count` is of requests, and there is no `threadCount`. */
export type Bottleneck = {
  readonly target: Dependency;
  readonly count: number;
  readonly threadCount: number | undefined;
};

export function findBottleneck(view: View): Bottleneck | undefined {
  const servers = listServerData(view);
  const threadCount = servers.length * view.parameters.threads;
  const [{ target, count }] = DEPENDENCIES.map((target) => ({
    target,
    count: sumBy(servers, (server) => countCalls(server, target)),
  })).sort((a, b) => b.count - a.count) as [Omit<Bottleneck, 'threadCount'>];
  const holdsMost = count > 0 && count >= MIN_HELD_SHARE * threadCount;
  return holdsMost ? { target, count, threadCount: view.parameters.waitsAsync ? undefined : threadCount } : undefined;
}

/** The requests that wait for a thread, and how many of those have no user any more. */
export function countQueued(view: View): { readonly all: number; readonly abandoned: number } {
  let [all, abandoned] = [0, 0];
  for (const { queue } of listServerData(view)) {
    all += queue.size;
    for (const request of queue) if (isAbandoned(request, view.nowMicros)) abandoned++;
  }
  return { all, abandoned };
}

/** The database's running and waiting queries, and how many of those are for background jobs. */
export function countQueries(view: View): { readonly all: number; readonly jobs: number } {
  const { running = [], waiting = [] } = getProcess(view, DATABASE)?.data ?? {};
  const queries = [...running, ...waiting].filter((query) => query !== undefined);
  return { all: queries.length, jobs: queries.filter(({ request }) => request.route === 'job').length };
}
