import type { LaneDescription, LaneStatus } from '#engine/scene/spaceTime/laneWorld.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  ANSWER_LEGEND_ENTRY,
  getWorkingStatus,
  JOB_LEGEND_ENTRY,
  shortName,
} from '../../common/picture/laneHelpers.ts';
import { sendsEmails } from '../model/parameters.ts';
import type { AppData } from '../model/protocol/app.ts';
import { PROGRAMS } from '../model/protocol/programs.ts';
import { isApp } from '../model/queries.ts';
import { getDialect } from '../model/services.ts';
import type { Database } from '../model/sql/execute.ts';
import type { SharedState } from '../model/types.ts';
import { getAppHue } from './context.ts';

/** Seven lanes must fit across a phone. */
const SHORT_NAMES: { readonly [address: Address]: string } = { database: 'DB', 'web-app': 'web' };

/** The lanes of the Messages view. An app's band shows what it has read, and the database's who holds a lock. */
export const lanes: LaneDescription<SharedState> = {
  shortName: (address) => SHORT_NAMES[address] ?? shortName(address),
  getStatus(process) {
    if (process.kind === 'database') return process.data && getLockStatus(process.data.database);
    return isApp(process) && process.data ? getAppStatus(process.address, process.data) : undefined;
  },
  legend: [
    { appearance: { form: 'dot' }, label: 'read' },
    { appearance: { form: 'diamond' }, label: 'write' },
    { appearance: { form: 'ballot' }, label: 'commit', isUsed: (params) => getDialect(params).speaksSql },
    { appearance: { form: 'ballot', isHollow: true, isRefused: true }, label: 'error' },
    { ...JOB_LEGEND_ENTRY, label: 'job', isUsed: ({ task }) => task !== 'count' },
    { appearance: { form: 'envelope' }, label: 'email', isUsed: sendsEmails },
    { appearance: { form: 'dot', isMinor: true }, label: 'other request' },
    ANSWER_LEGEND_ENTRY,
  ],
};

function getAppStatus(address: Address, { program, variables: { counter, itemId } }: AppData): LaneStatus | undefined {
  // A like's id is a key, not a job.
  if (counter === undefined) return PROGRAMS[program].trigger === 'like' ? undefined : getWorkingStatus(itemId);
  return {
    labels: [`has read ${counter.likes}`, `read ${counter.likes}`, `${counter.likes}`],
    hue: getAppHue(address),
  };
}

function getLockStatus({ locks, waiters }: Database): LaneStatus | undefined {
  const holder = locks[0]?.holder;
  if (holder === undefined) return undefined;
  const blocked = waiters.map(({ connection }) => shortName(connection)).join(' and ');
  if (blocked !== '') return { labels: [`${blocked} must wait`, 'lock wait', 'wait'], tone: 'suspect' };
  if (locks.some((lock) => lock.holder !== holder))
    return { labels: [`${locks.length} row locks`, 'locks'], tone: 'soft' };
  return {
    labels: [`row locked by ${shortName(holder)}`, `lock: ${shortName(holder)}`, 'lock'],
    hue: getAppHue(holder),
  };
}
