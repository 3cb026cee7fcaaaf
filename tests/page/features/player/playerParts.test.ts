import { describe, expect, test } from 'vitest';
import { getPlayerParts } from '#page/features/player/playerParts.ts';

const FOUR_VIEWS = ['picture', 'messages', 'states', 'result'];
const MODES = ['playground', 'scenario', 'comparison', 'text', 'goal', 'game'];

const getParts = (situation: object) =>
  getPlayerParts({ mode: 'scenario', phase: 'run', screen: 'laptop', role: 'user', ...situation });

describe('each mode on a laptop', () => {
  test.each([
    ['playground', { mode: 'playground' }, ['tabs', 'all', FOUR_VIEWS, true, 'meters', 'full', 'controls']],
    ['scenario', {}, ['tabs', 'all', FOUR_VIEWS, true, 'headline', 'full', 'guide']],
    ['comparison', { mode: 'comparison' }, ['tabs', 'all', ['picture', 'result'], true, 'none', 'full', 'guide']],
    ['lesson step', { step: 'undecided' }, ['lesson', 'none', FOUR_VIEWS, true, 'headline', 'full', 'guide']],
    ['text-only step', { mode: 'text', step: 'decided' }, ['lesson', 'none', [], false, 'none', 'none', 'page']],
    ['goal', { mode: 'goal', step: 'decided' }, ['lesson', 'none', FOUR_VIEWS, true, 'headline', 'full', 'guide']],
    ['game', { mode: 'game' }, ['tabs', 'none', ['picture'], false, 'none', 'none', 'none']],
    ['embed', { role: 'embed' }, ['none', 'folded', FOUR_VIEWS, false, 'none', 'full', 'none']],
    [
      'projector',
      { role: 'projector', step: 'decided' },
      ['lesson', 'none', FOUR_VIEWS, false, 'headline', 'full', 'guide'],
    ],
    ['follower', { role: 'follower' }, ['menu', 'folded', FOUR_VIEWS, true, 'headline', 'following', 'guide']],
  ])('%s', (_, situation, [title, tools, views, hasStatus, figure, time, panel]) => {
    expect(getParts(situation)).toMatchObject({ title, tools, views, hasStatus, figure, time, panel });
  });
});

test('a scenario folds its actions during the question, the verdict and an exercise', () => {
  const actions = ['question', 'run', 'verdict', 'exercise'].map((phase) => getParts({ phase }).actions);
  expect(actions).toEqual(['folded', 'all', 'folded', 'folded']);
});

test('a lesson step has only the offered actions until its verdict, unless a rule needs the others', () => {
  expect(getParts({ step: 'undecided', phase: 'question' }).actions).toBe('none');
  expect(getParts({ step: 'undecided' }).actions).toBe('offered');
  expect(getParts({ step: 'undecided', hasRule: true }).actions).toBe('all');
  expect(getParts({ step: 'decided' })).toMatchObject({ tools: 'folded', actions: 'all' });
});

test('a lesson lists the scenarios in its menu, but its playground offers the next workshop instead', () => {
  expect(getParts({ step: 'decided' })).toMatchObject({ hasScenarioList: true, hasNextWorkshop: false });
  const playground = getParts({ step: 'decided', mode: 'playground' });
  expect(playground).toMatchObject({ hasScenarioList: false, hasNextWorkshop: true });
});

test('a choice has no status line, whose Why? would name the right option', () => {
  const parts = getParts({ mode: 'comparison', step: 'decided', phase: 'verdict', isChoice: true });
  expect(parts).toMatchObject({ hasStatus: false, actions: 'none' });
});

test('a follower who may break a lesson’s run has the tools and the actions before its verdict', () => {
  expect(getParts({ step: 'undecided', role: 'follower' })).toMatchObject({ tools: 'folded', actions: 'all' });
});

test('a projector has a caption and a timeline only during a run, and everything after Tools', () => {
  const bet = { step: 'undecided', screen: 'projector', phase: 'question', isPaused: true };
  expect(getParts({ ...bet, role: 'projector' })).toMatchObject({ hasMenus: false, hasCaption: false, time: 'none' });
  expect(getParts({ ...bet, role: 'projector', phase: 'run' })).toMatchObject({ hasCaption: true, time: 'full' });
  expect(getParts({ ...bet, role: 'facilitator' })).toMatchObject({ hasMenus: true, tools: 'folded', time: 'full' });
});

test.each(['projector', 'tablet'])('a %s folds the tabs and the tools', (screen) => {
  expect(getParts({ mode: 'playground', screen })).toMatchObject({ title: 'menu', tools: 'folded', hasCaption: true });
});

test.each([
  ['a playground', { mode: 'playground' }, true, 'docked'],
  ['a scenario’s run', {}, true, 'docked'],
  ['a lesson’s run', { step: 'undecided' }, true, 'none'],
  ['a card over a verdict', { phase: 'verdict', hasText: true, isCovered: true }, true, 'docked'],
  ['a goal', { mode: 'goal', hasText: true }, true, 'none'],
  ['a bet', { phase: 'question', hasText: true }, false, 'ifChosen'],
  ['a follower', { mode: 'playground', role: 'follower' }, false, 'folded'],
])('a phone’s dock and tools in %s', (_, situation, hasDock, tools) => {
  expect(getParts({ screen: 'phone', ...situation })).toMatchObject({
    title: expect.not.stringMatching('tabs'),
    hasDock,
    tools,
  });
});

test('a phone’s playground shows its timeline while it is paused, and keeps its controls', () => {
  const phone = { mode: 'playground', screen: 'phone' };
  expect(getParts(phone)).toMatchObject({ time: 'none', panel: 'controls' });
  expect(getParts({ ...phone, isPaused: true })).toMatchObject({ time: 'track', panel: 'controls' });
});

test('a phone gives the room below the picture to text, and a goal never has its timeline', () => {
  const parts = getParts({ screen: 'phone', hasText: true });
  expect(parts).toMatchObject({ hasStatus: false, figure: 'none', time: 'none', actions: 'none' });
  expect(getParts({ screen: 'phone', mode: 'goal' }).time).toBe('none');
});

test.each(MODES)('a spectator of a %s can change nothing, and can always stop following', (mode) => {
  for (const screen of ['laptop', 'phone'])
    for (const hasText of [true, false]) {
      const parts = getParts({ mode, screen, hasText, role: 'spectator' });
      expect(parts).toMatchObject({ tools: 'none', actions: 'none', time: 'following' });
    }
});

test.each([
  ['question', true],
  ['run', false],
  ['verdict', false],
])('in a goal’s %s, a phone’s dock keeps its room, and is empty: %s', (phase, isDockEmpty) => {
  expect(getParts({ screen: 'phone', mode: 'goal', hasText: true, phase })).toMatchObject({
    hasDock: true,
    isDockEmpty,
  });
});
