import { getItemHue } from '#engine/scene/parts/hue.ts';
import type { LaneStatus } from '#engine/scene/spaceTime/laneWorld.ts';
import { formatAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, WorldView } from '#engine/simulation/kernel/types.ts';
import { getStoreName } from '../model/plainJobs.ts';

/** Display names by process kind, matching the labels in the scene. */
const SHORT_NAMES: { readonly [kind: string]: string } = {
  dispatcher: 'balancer',
  broker: 'queue',
  'dead-letter-queue': 'dead letters',
  results: 'album',
};

/** "worker 2", "queue". */
export function shortName(address: Address, view: Pick<WorldView, 'parameters'> = { parameters: {} }): string {
  const { kind } = parseAddress(address);
  if (kind === 'producer') return kind;
  if (kind === 'result-store') return getStoreName(view);
  return SHORT_NAMES[kind] ?? formatAddress(address).replace('-', ' ');
}

/** "S1" for server 1. Undefined if the address is not of this kind. */
export const abbreviateAddress = (kind: string, address: Address): string | undefined => {
  const parts = parseAddress(address);
  return parts.kind === kind ? `${kind.charAt(0).toUpperCase()}${parts.number}` : undefined;
};

/** A worker's lane status: its current job, in the job's hue. */
export const getWorkingStatus = (jobId: number | undefined, noun = 'job'): LaneStatus | undefined =>
  jobId === undefined ? undefined : { labels: [`${noun} ${jobId}`, String(jobId)], hue: getItemHue(jobId), jobId };

export const JOB_LEGEND_ENTRY = { appearance: { form: 'card', job: { id: 1 } }, label: 'a job on its way' } as const;
export const ANSWER_LEGEND_ENTRY = {
  appearance: { form: 'dot', isMinor: true, isHollow: true },
  label: 'answer',
} as const;
