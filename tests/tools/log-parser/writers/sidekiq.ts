import { type LogWriter, toIso } from './types.ts';

type Entry = {
  readonly ts: string;
  readonly pid: number;
  readonly tid: string;
  readonly lvl: string;
  readonly msg: string;
  readonly ctx?: { readonly class: string; readonly jid: string; readonly elapsed?: number };
};

const toPairs = ({ ctx = undefined }: Entry) =>
  Object.entries(ctx ?? {})
    .map(([key, value]) => ` ${key}=${value}`)
    .join('');

const createWriter = (name: string, format: (entry: Entry) => string, lacksTimes = false): LogWriter => ({
  name,
  system: 'Sidekiq',
  lacksTimes,
  write({ jobId, worker, startMs, endMs, error }) {
    const ctx = { class: 'Shop::CropJob', jid: jobId.replaceAll('-', '').slice(0, 24) };
    const line = (atMs: number, lvl: string, msg: string, context?: Entry['ctx']) => ({
      atMs,
      text: format({ ts: toIso(atMs), pid: 7, tid: `g${worker}`, lvl, msg, ctx: context }),
    });
    const warnings = [
      JSON.stringify({ context: 'Job raised exception', job: ctx }),
      `ArgumentError: ${error}`,
      "/app/crop_job.rb:3:in `perform'",
    ];
    return [
      line(startMs, 'INFO', 'start', ctx),
      line(endMs, 'INFO', error ? 'fail' : 'done', { ...ctx, elapsed: (endMs - startMs) / 1_000 }),
      ...(error ? warnings : []).map((text) => line(endMs, 'WARN', text)),
    ];
  },
});

export const sidekiqWriters = [
  createWriter('Sidekiq 5', ({ ts, pid, tid, lvl, msg, ctx }) => {
    const job = ctx ? ` ${ctx.class} JID-${ctx.jid}` : '';
    return `${ts} ${pid} TID-${tid}${job} ${lvl}: ${msg}${ctx?.elapsed ? `: ${ctx.elapsed} sec` : ''}`;
  }),
  createWriter('Sidekiq 7', (e) => `${e.ts} pid=${e.pid} tid=${e.tid}${toPairs(e)} ${e.lvl}: ${e.msg}`),
  createWriter('Sidekiq 7 on Heroku', (e) => `pid=${e.pid} tid=${e.tid}${toPairs(e)} ${e.lvl}: ${e.msg}`, true),
  createWriter('Sidekiq 8', (e) => `${e.lvl}  ${e.ts} pid=${e.pid} tid=${e.tid}${toPairs(e)}: ${e.msg}`),
  createWriter('Sidekiq with its JSON formatter', (entry) => JSON.stringify(entry)),
];
