import { describe, expect, test } from 'vitest';
import { runCode } from '../../../src/features/exercises/codeTries.ts';
import { fetchEngine } from '../../../src/grader/engine.ts';
import type { CodeEvent } from '../../../src/grader/messages.ts';
import { afterFailure } from '../../../src/worlds/work-queue/exercises/afterFailure/index.ts';
import { decisionOf, HOSTILE } from '../../support/hostileRules.ts';

describe('as in Node', () => {
  test.each(HOSTILE)('%s gets nowhere', async (_, body, outcome) => {
    const came = await decisionOf(await fetchEngine(), body);
    if (typeof outcome === 'string') expect(came).toMatchObject({ sentence: expect.stringContaining(outcome) });
    else expect(came).toEqual({ decision: outcome });
  });
});

describe('in the worker', () => {
  const newsOf = (code: string) =>
    new Promise<readonly CodeEvent[]>((resolve) => {
      const heard: CodeEvent[] = [];
      runCode({ do: 'try', exercise: afterFailure.id, code }, (news) => {
        heard.push(news);
        if (news.kind === 'over') resolve(heard);
      });
    });

  test('a step that can’t be counted is ended by the page, and the next code runs', async () => {
    const { code } = afterFailure.solution;
    const endless = code.replace(
      '{\n',
      '{\n  const text = "a".repeat(3e7); for (let k = 0; k < 9e3; k++) text.indexOf("b");\n',
    );
    expect(await newsOf(endless)).toEqual([
      { kind: 'mistake', mistake: { sentence: 'This never ends.' } },
      { kind: 'over' },
    ]);
    const news = await newsOf(code);
    const checks = news.flatMap((one) => (one.kind === 'tried' ? one.tried.checks : []));
    expect(checks.map(({ id }) => id)).toEqual(afterFailure.checks.map(({ id }) => id));
    expect(checks.filter(({ fault }) => fault)).toEqual([]);
  });
});
