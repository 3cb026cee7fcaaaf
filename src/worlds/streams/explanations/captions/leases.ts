import { type CaptionRule, Priority } from '#engine/narration/captionRule.ts';
import { formatLeases } from '../wording.ts';
import { aboutEntry, formatSetting, keyIfFirst, rule } from './context.ts';

/* Captions about leases that change hands. */

export const leaseRules: readonly CaptionRule[] = [
  rule({
    id: 'leaseTaken',
    on: ['leaseTaken'],
    maxCount: 4,
    priority({ data: { from, partition } }, run) {
      if (from !== undefined) return Priority.Key;
      return run.last('leasesFreed', ({ data }) => data.partitions.includes(partition)) && Priority.High;
    },
    format(entry, run, batch) {
      const { consumer, from } = entry.data;
      const taken = batch.filter(({ data }) => data.consumer === consumer && data.from === from);
      const took = `${run.subject(consumer)} took ${formatLeases(taken.map(({ data }) => data.partition))}`;
      return {
        text:
          from === undefined
            ? `${took}, to start at the last checkpoint.`
            : `${took} from ${run.name(from)}, without asking.`,
        about: aboutEntry(entry),
      };
    },
  }),
  rule({
    id: 'leasesFreed',
    on: ['leasesFreed'],
    maxCount: 3,
    priority: ({ data }) => (data.reason === 'expired' ? Priority.Key : Priority.Normal),
    format(entry, run) {
      const { consumer, partitions, reason } = entry.data;
      const text =
        reason === 'expired'
          ? `No renewal came from ${run.name(consumer)} in time${formatSetting('sessionTimeoutMs', run)}, so ${formatLeases(partitions)} expired.`
          : `${run.subject(consumer)} stopped cleanly, and released ${formatLeases(partitions)}.`;
      return { text, about: aboutEntry(entry) };
    },
  }),
  rule({
    id: 'checkpointRefused',
    on: ['checkpointRefused'],
    maxCount: 2,
    priority: keyIfFirst,
    format: (entry, run) => ({
      text: `A checkpoint of ${run.name(entry.data.consumer)} was refused: it had lost ${formatLeases(entry.data.offsets.map(({ partition }) => partition))}.`,
      about: aboutEntry(entry),
    }),
  }),
];
