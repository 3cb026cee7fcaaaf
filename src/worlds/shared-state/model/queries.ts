import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, ProcessOf, ProcessView } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import { allowsFailover } from './parameters.ts';
import { DATABASE, INITIAL_COUNTER, RELAY, WEB_APP, WORKER } from './protocol/constants.ts';
import { INITIAL_TABLES } from './protocol/database.ts';
import { EMPTY_QUEUE, type Queue } from './protocol/queue.ts';
import { type Database, openDatabase } from './sql/execute.ts';
import { getRow } from './sql/tables.ts';
import type { SharedState, View } from './types.ts';

/** The kinds of process that run a program. */
const APP_KINDS = ['app', WEB_APP, RELAY, WORKER] as const;

export type App = ProcessOf<SharedState, (typeof APP_KINDS)[number]>;

export const isApp = (process: ProcessView | undefined): process is App =>
  APP_KINDS.some((kind) => kind === process?.kind);

export function getApp(view: View, address: Address): App | undefined {
  const process = view.process(address);
  return isApp(process) ? process : undefined;
}

/** In the order in which a job passes through them. */
export const getApps = (view: View): App[] =>
  (view.parameters.task === 'upload' ? [WEB_APP, RELAY, WORKER] : view.addresses()).flatMap(
    (address) => getApp(view, address) ?? [],
  );

/** A crashed database has only its committed rows. */
export function getDatabase(view: View): Database {
  const process = getProcess(view, DATABASE);
  return process?.data?.database ?? openDatabase(process?.disk ?? INITIAL_TABLES);
}

/** Why the database can't fail over now, or undefined if it can. The replica lives in its process. */
export function findFailoverObstacle(view: View): string | undefined {
  if (!allowsFailover(view.parameters)) return 'only a counter with a replica can fail over';
  const process = getProcess(view, DATABASE);
  if (process?.status !== 'up' || process.data?.replica === undefined) return 'the replica is not running';
  return process.state === 'failingOver' ? 'a failover is in progress' : undefined;
}

export const getCommittedLikes = (view: View): number =>
  Number(getRow(getDatabase(view).committed, 'counters', INITIAL_COUNTER.id)!.likes);

export function getQueue(view: View): Queue {
  const process = getProcess(view, BROKER);
  return process?.data?.queue ?? process?.disk ?? EMPTY_QUEUE;
}

/** An app that has crashed or left has abandoned its like, also once it is back. */
export const holdsLike = (view: View, app: Address): boolean => getApp(view, app)?.data?.lineIndex !== undefined;
