import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { navigate, type ResumeScope, resumeFromStaticPage, saveLastSetup } from '#page/state/navigation.ts';

const RAFT = '#/play?s=sandbox-raft';

const getEntry = () => ({ hash: location.hash, resumes: history.state?.opensTab === true });

function reset(): void {
  vi.restoreAllMocks();
  sessionStorage.clear();
  history.replaceState(null, '', '#');
}
beforeEach(reset);
afterEach(reset);

test.each<[string, ResumeScope | undefined, string, boolean]>([
  [RAFT, undefined, RAFT, true],
  [`${RAFT}&view=states`, undefined, `${RAFT}&view=states`, true],
  [RAFT, 'world', '#/play?s=sandbox-reads', true],
  [RAFT, 'playground', '#/play?s=sandbox-counter', true],
  ['#/play?s=sandbox-uneven', 'world', '#/play?s=sandbox-uneven', true],
  [`${RAFT}&r=7&e=7`, undefined, `${RAFT}&r=7&e=7`, false],
  ['#/play?s=naive', undefined, '#/play?s=naive', false],
  ['#/concepts', 'playground', '#/concepts', false],
])('%s with the scope %s leads to %s, resuming: %s', (href, scope, hash, resumes) => {
  saveLastSetup('sandbox-reads');
  saveLastSetup('sandbox-counter');
  navigate(href, scope);
  expect(getEntry()).toEqual({ hash, resumes });
});

test.each([
  ['failures/streams/poison/', true],
  ['s/sandbox-raft/', false],
  ['https://example.com/failures/', false],
])('a page load from %s resumes: %s', (referrer, resumes) => {
  vi.spyOn(document, 'referrer', 'get').mockReturnValue(new URL(referrer, location.href).href);
  history.replaceState(null, '', RAFT);
  resumeFromStaticPage();
  expect(getEntry()).toEqual({ hash: RAFT, resumes });
});
