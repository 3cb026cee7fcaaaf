import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import { getPlatform } from '../../model/services.ts';
import type { AnyEntry } from '../../model/types.ts';
import { LANES } from './names.ts';

/** What each worker did, and how the load balancer treated it. */
export function getWorkerFacts(trace: readonly AnyEntry[], untilMicros: Micros, initial: Params): ResultFact[] {
  const parameters = { ...initial };
  const platform = getPlatform(initial);
  const periods = new Periods();
  const videos = new Set<number>();
  const moments = trace.flatMap(({ kind, data, address, atMicros }): ResultFact | ResultFact[] => {
    const at = (process: Address) => ({ process, fromMicros: atMicros });
    if (kind === 'parameterChanged') Object.assign(parameters, { [data.name]: data.value });
    if (kind === 'itemCreated' && data.isVideo) videos.add(data.itemId);
    if (kind === 'workFinished') periods.end(address, atMicros);
    if (kind === 'workFailed') periods.fail(address, atMicros, 'failed');
    if (kind === 'crashed' || kind === 'left') periods.fail(address, atMicros, 'killed');
    switch (kind) {
      case 'workStarted': {
        if (data.cpus !== undefined) return [];
        const isProtected = parameters.scaleInProtection && usesAutoscaler(parameters);
        const bar = { process: address, ...(isProtected && { result: 'protected from scale-in' }) };
        periods.begin(address, atMicros, () =>
          videos.has(data.itemId)
            ? { ...bar, kind: 'video', label: 'video', tone: 'active', shape: 'solid' }
            : { ...bar, kind: 'work', label: platform.namesPhotos ? 'photo' : 'job', tone: 'working' },
        );
        return [];
      }
      case 'workFailed':
        return {
          ...at(address),
          kind: 'failedWork',
          label: 'failed',
          tone: 'failed',
          shape: 'cross',
          severity: FACT_SEVERITY.minor,
        };
      case 'connectionFailed':
        return {
          ...at(data.worker),
          kind: 'stopError',
          label: 'errors',
          tone: 'failed',
          shape: 'cross',
          severity: FACT_SEVERITY.minor,
        };
      case 'checkFailed':
        return {
          ...at(LANES.checks),
          kind: 'failedCheck',
          label: data.isRefused ? 'refused' : 'no answer',
          tone: 'suspect',
          shape: 'cross',
        };
      case 'workerTakenOut':
        periods.begin(`out ${data.worker}`, atMicros, () => ({
          kind: 'takenOut',
          process: data.worker,
          label: 'out of rotation',
          shortLabel: 'out',
          tone: 'suspect',
          shape: 'dashed',
        }));
        return { kind: 'ejection', label: 'out of rotation', tone: 'suspect', fromMicros: atMicros };
      case 'workerReplaced':
        periods.end(`out ${data.worker}`, atMicros);
        return {
          ...at(data.worker),
          kind: 'restart',
          label: platform.replace.participle,
          tone: 'failed',
          shape: 'cross',
          severity: FACT_SEVERITY.minor,
        };
      case 'jobRefused':
        if (!data.hasNoWorker) return [];
        return {
          ...at(address),
          kind: 'noWorker',
          label: platform.followsKubernetes ? '503' : 'rejected',
          tone: 'failed',
          shape: 'cross',
          severity: FACT_SEVERITY.minor,
        };
      case 'workerTakenBack':
        periods.end(`out ${data.worker}`, atMicros);
        return [];
      case 'breakerOpened':
        if (!data.isAgain)
          periods.begin(`breaker ${data.worker}`, atMicros, () => ({
            kind: 'breaker',
            label: 'breaker open',
            tone: 'delayed',
          }));
        return [];
      case 'breakerClosed':
        periods.end(`breaker ${data.worker}`, atMicros);
        return [];
      default:
        return [];
    }
  });
  return [...periods.getFacts(untilMicros), ...moments];
}
