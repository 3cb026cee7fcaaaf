import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/readLog.ts';
import { COLLECTORS } from './writers/collectors.ts';
import { canTellRunning, canTellWorkers, histories, NOISE, writeLog } from './writers/histories.ts';
import { WRITERS } from './writers/index.ts';
import type { WrittenAttempt } from './writers/types.ts';

test.each(WRITERS)('reads back a random history that $name wrote', async (writer) => {
  const collectors = COLLECTORS.filter((one) => (one.hasTime || !writer.lacksTimes) && canTellWorkers(writer, one));
  const inputs = fc.record({
    history: histories,
    collector: fc.constantFrom(...collectors),
    noise: fc.array(fc.constantFrom('', ...NOISE)),
    isCut: fc.boolean(),
  });
  const property = fc.property(inputs, ({ history, collector, noise, isCut }) => {
    // A cut log ends just after the last start, with attempts still running.
    const cutMs =
      isCut && canTellRunning(writer, collector)
        ? Math.max(history[0]!.endMs, history.at(-1)!.startMs + 500)
        : Number.POSITIVE_INFINITY;
    const result = readLog(writeLog(history, writer, { collector, noise, cutMs }));
    if (!result.ok) throw new Error(result.problem.sentence);
    const { log, report } = result;
    expect(report).toMatchObject({ format: writer.system, unusedFailures: undefined });
    expect(log.lostWorkers).toEqual([]);

    const seen = history.filter(({ endMs }) => !writer.lacksStarts || endMs <= cutMs);
    const jobs = writer.lacksJobIds
      ? seen.map((attempt) => [attempt])
      : [...new Set(seen.map(({ job }) => job))].sort((a, b) => a - b).map((n) => seen.filter(({ job }) => job === n));
    const read = log.jobs.filter(({ attempts }) => attempts.length > 0);
    // Jobs are in order of arrival, which some systems log only at an attempt's end.
    if (isCut && !writer.lacksStarts) read.sort((a, b) => a.attempts[0]!.startMs - b.attempts[0]!.startMs);
    const getEnd = ({ endMs, error }: WrittenAttempt) => (endMs > cutMs ? 'unknown' : error ? 'failed' : 'done');
    expect(read.map(({ attempts }) => attempts.map(({ end }) => end.replace('InOutage', '')))).toEqual(
      jobs.map((attempts) => attempts.map(getEnd)),
    );

    const pairs = jobs.flatMap((attempts, job) => attempts.map((one, n) => [one, read[job]!.attempts[n]!] as const));
    const ended = pairs.filter(([written]) => written.endMs <= cutMs);
    const offsetMs = ended[0]![0].endMs - ended[0]![1].startMs - ended[0]![1].workMs;
    const toleranceMs = writer.precisionMs ?? 1;
    for (const [{ startMs, endMs, error }, attempt] of ended) {
      expect(Math.abs(attempt.startMs + attempt.workMs + offsetMs - endMs)).toBeLessThanOrEqual(toleranceMs);
      if (!writer.lacksStarts || !error)
        expect(Math.abs(attempt.startMs + offsetMs - startMs)).toBeLessThanOrEqual(toleranceMs);
      if (error && !writer.lacksErrors) expect(attempt.error).toContain(error);
    }
  });
  await fc.assert(property, { numRuns: 30 });
});
