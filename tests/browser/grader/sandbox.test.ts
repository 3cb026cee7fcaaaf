import { describe, expect, test } from 'vitest';
import { runCode } from '#page/features/exercises/runCode.ts';
import { fetchEngine } from '#runs/grader/engine.ts';
import type { CodeEvent } from '#runs/grader/messages.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { evaluateRuleBody, HOSTILE_RULES } from '../../support/hostileRules.ts';

describe('the sandbox in the browser', () => {
  test.each(HOSTILE_RULES)('contains %s', async (_, body, outcome) => {
    const result = await evaluateRuleBody(await fetchEngine(), body);
    if (typeof outcome === 'string') expect(result).toMatchObject({ sentence: expect.stringContaining(outcome) });
    else expect(result).toEqual({ decision: outcome });
  });
});

describe('the worker', () => {
  const collectEvents = (code: string) =>
    new Promise<readonly CodeEvent[]>((resolve) => {
      const events: CodeEvent[] = [];
      runCode({ do: 'try', exercise: afterFailure.id, code }, (news) => {
        events.push(news);
        if (news.kind === 'over') resolve(events);
      });
    });

  test('the page terminates an uninterruptible step, and the next submission runs', async () => {
    const { code } = afterFailure.solution;
    const endless = code.replace(
      '{\n',
      '{\n  const text = "a".repeat(3e7); for (let k = 0; k < 9e3; k++) text.indexOf("b");\n',
    );
    expect(await collectEvents(endless)).toEqual([
      { kind: 'mistake', mistake: { sentence: expect.stringContaining('took too long'), isTimeout: true } },
      { kind: 'over' },
    ]);
    const news = await collectEvents(code);
    const checks = news.flatMap((one) => (one.kind === 'tried' ? one.tried.checks : []));
    expect(checks.map(({ id }) => id).sort()).toEqual(
      afterFailure.checks.flatMap(({ id, testCases }) => testCases.map(() => id)).sort(),
    );
    expect(checks.filter(({ fault }) => fault)).toEqual([]);
  });
});
