import { type LogWriter, toIso } from './types.ts';

/** `rescued`: retry_on handles the error. `untagged`: the same in Rails 6, whose notice names no job. */
const createWriter = (name: string, style: 'raised' | 'rescued' | 'untagged'): LogWriter => ({
  name,
  system: 'ActiveJob',
  write({ jobId, attemptNumber, worker, arrivedMs, startMs, endMs, error }) {
    const line = (atMs: number, text: string, tags = `[ActiveJob] [Shop::CropJob] [${jobId}] `) => ({
      atMs,
      text: `I, [${toIso(atMs).replace('Z', '000')} #5${worker}]  INFO -- : ${tags}${text}`,
    });
    const job = `Shop::CropJob (Job ID: ${jobId})`;
    const ran = `${job} from Async(default) in ${endMs - startMs}.0ms`;
    const start = line(
      startMs,
      `Performing ${job} from Async(default) enqueued at ${toIso(arrivedMs)} with arguments: 1`,
    );
    const performed = line(endMs, `Performed ${ran}`);
    if (!error) return [start, performed];
    const raised = [
      line(endMs, `Error performing ${ran}: IOError (${error}):`),
      { atMs: endMs, text: "/app/a.rb:3:in `b'" },
    ];
    const enqueued = line(endMs, `Enqueued ${job} to Async(default) at 2026-01-01 00:10:00 UTC`);
    if (style === 'raised') return [start, ...raised];
    if (style === 'untagged')
      return [start, ...raised, enqueued, line(endMs, 'Retrying Shop::CropJob in 3 seconds, due to a IOError.', '')];
    const notice = `Retrying ${job} after ${attemptNumber} attempts in 3 seconds, due to a IOError (${error}).`;
    return [start, enqueued, line(endMs, notice), performed];
  },
});

export const activeJobWriters = [
  createWriter('ActiveJob', 'raised'),
  createWriter('ActiveJob 6 with retry_on', 'untagged'),
  createWriter('ActiveJob 8 with retry_on', 'rescued'),
];
