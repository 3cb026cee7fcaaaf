import { describe, expect, it } from 'vitest';
import { getPageTitle } from '#page/app/pageTitle.ts';
import { findRedirect, parseRoute, to } from '#page/state/route.ts';

describe('routes', () => {
  it.each(['', '#', '#/', '#/?theme=projector', '#?theme=projector'])('%j is the front page', (fragment) => {
    const route = parseRoute(fragment);
    expect(route.page).toBe('front');
    if (fragment.includes('?')) expect(route.query.get('theme')).toBe('projector');
  });

  it('parses every link that the app generates', () => {
    expect(parseRoute(to.front).page).toBe('front');
    expect(parseRoute(to.play('naive'))).toMatchObject({ page: 'play' });
    expect(parseRoute(to.play('a b&c')).query.get('s')).toBe('a b&c');
    expect(parseRoute(to.lesson('01-work-queues'))).toMatchObject({ page: 'lesson', lesson: '01-work-queues' });
    expect(parseRoute(to.concepts)).toMatchObject({ page: 'concepts', concept: undefined });
    expect(parseRoute(to.concept('dead letters/é'))).toMatchObject({ page: 'concepts', concept: 'dead letters/é' });
    expect(parseRoute('#/run-sheet')).toMatchObject({ page: 'run-sheet', lesson: undefined });
    expect(parseRoute(to.runSheet('04-consensus'))).toMatchObject({ page: 'run-sheet', lesson: '04-consensus' });
    for (const text of ['a b&c?d', 'C#', 'expired.']) expect(parseRoute(to.search(text)).query.get('q')).toBe(text);
    for (const page of ['programs', 'workshops', 'scenarios', 'cloud', 'csharp', 'limits', 'reading'] as const)
      expect(parseRoute(to[page]).page).toBe(page);
  });

  it.each([
    ['#/reference', '#/concepts'],
    ['#/reference/?theme=dark', '#/concepts?theme=dark'],
    ['#/workshops?section=trainers.', '#/trainers'],
    ['#/workshops?theme=projector&section=trainers', '#/trainers?theme=projector'],
    ['#/workshops?section=joining', '#/trainers?section=joining'],
    ['#/workshops?section=your-work', undefined],
    ['#/scenarios?q=split+brain&theme=dark', '#/failures?q=split+brain&theme=dark'],
    ['#%2Fscenarios%3Fq%3Dlease', '#/failures?q=lease'],
    ['#/scenarios?topic=streams', undefined],
    ['#/scenarios?q=', undefined],
    ['#/trainers/more', undefined],
  ])('%s redirects to %s', (fragment, target) => {
    expect(findRedirect(fragment)).toBe(target);
  });

  it.each([
    ['#/tour/raft', 'How Raft works'],
    ['#/tour/streams?beat=order', 'How streams work'],
    ['#/learn/04-consensus', 'Workshop 4: Raft'],
    ['#/run-sheet/04-consensus', 'Lead Workshop 4: Raft'],
  ])('%s has the title “%s”', (fragment, title) => {
    expect(getPageTitle(parseRoute(fragment))).toBe(`${title} · Lockstep`);
  });

  it('accepts a theme on every route', () => {
    for (const path of ['play', 'learn/x', 'cloud', 'concepts/jitter', 'limits', 'reading', 'nowhere'])
      expect(parseRoute(`#/${path}?theme=dark`).query.get('theme')).toBe('dark');
  });

  it('keeps the blob of a play link as it is', () => {
    const blob = `1.k3f9a.${'Ab-_9'.repeat(40)}`;
    expect(parseRoute(`#/play?s=naive&r=7&d=${blob}`).query.get('d')).toBe(blob);
  });

  it.each(['#/nowhere', '#/play/more', '#/cloud/x', '#/learn', '#/concepts/a/b', '#/Play', '#main', '#/%E0%A4%A'])(
    '%j is an unknown page',
    (fragment) => {
      const route = parseRoute(fragment);
      expect(route).toMatchObject({ page: 'unknown' });
      expect(getPageTitle(route)).toContain('Page not found');
    },
  );

  it('decodes a fragment that was percent-encoded once or twice', () => {
    const once = `#${encodeURIComponent('/play?s=naive&r=7')}`;
    const twice = `#${encodeURIComponent(encodeURIComponent('/play?s=naive&r=7'))}`;
    for (const fragment of [once, twice]) {
      const route = parseRoute(fragment);
      expect(route.page).toBe('play');
      expect(route.query.get('r')).toBe('7');
    }
  });

  it('tolerates malformed percent-encoding', () => {
    expect(parseRoute('#/learn/%E0%A4%A')).toMatchObject({ page: 'lesson', lesson: '%E0%A4%A' });
  });
});
