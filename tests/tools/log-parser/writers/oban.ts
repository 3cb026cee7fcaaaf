import { type LogWriter, toIso } from './types.ts';

export const obanWriters: readonly LogWriter[] = [
  {
    name: 'Oban 2',
    system: 'Oban',
    write({ job: id, attemptNumber: attempt, arrivedMs, startMs, endMs, error }) {
      const line = (atMs: number, fields: object) => ({
        atMs,
        text: `${toIso(atMs).slice(11, 23)} [info] ${JSON.stringify({ id, attempt, source: 'oban', worker: 'Shop.Crop', ...fields })}`,
      });
      const end = error
        ? { event: 'job:exception', state: 'failure', error: `** (RuntimeError) ${error}` }
        : { event: 'job:stop', state: 'success' };
      return [
        line(startMs, { event: 'job:start' }),
        line(endMs, { ...end, duration: (endMs - startMs) * 1_000, queue_time: (startMs - arrivedMs) * 1_000 }),
      ];
    },
  },
];
