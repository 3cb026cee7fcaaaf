import { expect, it } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { readQuestion } from '#page/features/session/score/scoreQuestion.ts';
import { findTroubleshootPage } from '#runs/analysis/troubleshootPage.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { PlaygroundDriver } from '../../support/playground/driver.ts';
import cases from './troubleshootLinks.json' with { type: 'json' };

/* The cases' pages are model-labelled. */

function findPage(hash: string, ...switchIds: readonly string[]) {
  const link = readLink(hash, catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  const { session, playground, state } = new PlaygroundDriver(link.value.scenario, msToMicros(link.value.view.viewMs!));
  const about = readQuestion(session, playground).about ?? { kind: 'run' };
  const fixIds = switchIds
    .flatMap((id) => playground.fixes.find((fix) => fix.id === id)!.options)
    .flatMap((option) => option.fixIds ?? []);
  return findTroubleshootPage(state.scenario, state.world, { about, knownMicros: state.viewMicros, fixIds });
}

it.each(cases)('$name: the switch $switchId leads to $pageId', ({ hash, switchId, pageId }) => {
  expect(findPage(hash, switchId)?.pageId ?? null).toBe(pageId);
});

it('has no page if two failures propose the fixes', () => {
  const { hash } = cases.find(({ name }) => name === 'Two fixes need each other')!;
  expect(findPage(hash, 'visibility', 'workers')).toBeUndefined();
});

it.each([
  [0.5, false],
  [1, true],
])('at a failure rate of %s, names an outage: %s', (rate, isOutage) => {
  const { name } = findPage(`#/play?s=sandbox-queue&r=3&do=set:failureProbability=${rate}@9000&t=20000&e=6`, 'retry')!;
  expect(name.includes('outage')).toBe(isOutage);
});
