import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { Notice } from '#engine/scene/scene.ts';
import type { SceneContext } from '#engine/scene/sceneDescription.ts';
import { formatRate } from './playgroundControls.ts';
import { getAddressesOfKind } from './sceneHelpers.ts';

type NoticeOptions = {
  /** The kind of process at which jobs enter the picture. */
  readonly source: string;
  readonly workerKinds: readonly string[];
  readonly jobNoun?: string;
  /** For a world that has no parameter `arrivalRatePerSecond`. */
  readonly loadChange?: Change | undefined;
  /** The parameter with which users set the number of workers, and what one is called. */
  readonly pool?: { readonly parameter: string; readonly noun: string } | undefined;
};

type Change = { readonly now: number; readonly before: number };

function findChange(parameter: string, { view, startParameters }: SceneContext): Change | undefined {
  const [now, before] = [view.parameters[parameter], startParameters?.[parameter]];
  return typeof now === 'number' && typeof before === 'number' && now !== before ? { now, before } : undefined;
}

/** `values` are wordings of the new value, longest first. */
function getLabels({ now, before }: Change, values: readonly string[], oldValue = String(before)): string[] {
  const direction = now > before ? 'up' : 'down';
  return [`${values[0]}, ${direction} from ${oldValue}`, ...values.map((value) => `${value}, was ${oldValue}`)];
}

const getTone = (addsStrain: boolean) => (addsStrain ? 'suspect' : 'active');

/**
 * More load, longer jobs and fewer workers all cause the same backlog, so a playground names the ones that have changed.
 * A scenario's own text does that for its script.
 */
export function getSettingNotices(
  context: SceneContext,
  { source, workerKinds, jobNoun = 'job', loadChange, pool }: NoticeOptions,
): Notice[] {
  if (!context.isPlayground) return [];
  const getWorkers = () => workerKinds.flatMap((kind) => getAddressesOfKind(context.view, kind));
  const notices: Notice[] = [];
  const load = loadChange ?? findChange('arrivalRatePerSecond', context);
  if (load !== undefined) {
    const labels = getLabels(load, [`Load: ${formatRate(load.now, jobNoun)}`, `Load: ${load.now}/s`, `${load.now}/s`]);
    notices.push({ labels, tone: getTone(load.now > load.before), subjects: getAddressesOfKind(context.view, source) });
  }
  const jobTime = findChange('processingMs', context);
  if (jobTime !== undefined) {
    const time = formatExactMs(jobTime.now);
    const subjects = getWorkers();
    const full = subjects.length > 1 ? `All ${pool?.noun ?? 'worker'}s: ${time} per ${jobNoun}` : `Job time: ${time}`;
    const labels = getLabels(jobTime, [full, `All jobs: ${time}`, `${time}/job`], formatExactMs(jobTime.before));
    notices.push({ labels, tone: getTone(jobTime.now > jobTime.before), subjects });
  }
  const size = pool && findChange(pool.parameter, context);
  if (pool !== undefined && size !== undefined) {
    const labels = getLabels(size, [formatCounted(size.now, pool.noun)]);
    notices.push({ labels, tone: getTone(size.now < size.before), subjects: getWorkers() });
  }
  const timeout = findChange('clientTimeoutMs', context);
  if (timeout !== undefined) {
    const [now, before] = [timeout.now, timeout.before].map((ms) => (ms === 0 ? 'none' : formatExactMs(ms)));
    const isShorter = (timeout.now || Infinity) < (timeout.before || Infinity);
    const labels = ['Client timeout', 'Timeout'].map((name) => `${name}: ${now}, was ${before}`);
    notices.push({ labels, tone: getTone(isShorter), subjects: getAddressesOfKind(context.view, source) });
  }
  return notices;
}
