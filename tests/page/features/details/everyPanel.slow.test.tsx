import { act, render } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { Card } from '#page/features/cards/lazyCard.ts';
import { getDetailsTabs } from '#page/features/details/detailsTabs.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { loadWorldCards } from '#page/features/session/cards/worldCards.ts';
import { SessionContext } from '#page/features/session/useSession.ts';
import { discardCard } from '#page/state/sidePanel/sidePanel.ts';
import { preloadModules } from '#page/ui/index.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { createTestSession } from '../session/testSession.tsx';

/** The first, middle and last scenario of each world, or its playground if it has no other. */
const SCENARIOS = catalogue.worlds.flatMap((world) => {
  const all = catalogue.presets.filter((preset) => preset.world === world.id);
  const presets = all.filter((preset) => !isPlaygroundPreset(preset));
  if (presets.length === 0) return all[0]!.preset!;
  return [0, presets.length >> 1, presets.length - 1].map((at) => presets[at]!.preset!);
});
const RUN_FRACTIONS = [0, 0.35, 1];

/** All visible and accessible text in an element. */
function getTexts(element: HTMLElement): readonly string[] {
  const words: string[] = [];
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) words.push(texts.currentNode.textContent!);
  for (const one of element.querySelectorAll('[aria-label], [title]'))
    words.push(one.getAttribute('aria-label') ?? '', one.getAttribute('title') ?? '');
  return words;
}

const BROKEN_VALUE = /undefined|NaN|\[object |\bnull\b/;
/** Matches a code identifier, such as `timeInSystemP95Ms` or `depth`. */
const IDENTIFIER = /^[a-z]+([A-Z]\w*)?$/;

describe('every panel of every world', () => {
  it.each(SCENARIOS)('shows no raw ids or broken values at any time: %s', async (preset) => {
    await preloadModules();
    const session = createTestSession(preset);
    const { world, untilMicros } = session.getState();
    // Matches `worker-1` and `result-store`, but not a bare kind, which may be an ordinary word ("broker").
    const kinds = world.processes.map(({ kind }) => (kind.includes('-') ? kind : `${kind}-\\d+`));
    const address = new RegExp(`\\b(${kinds.join('|')})\\b`, 'i');
    await loadWorldCards(world.id);
    const panels = getDetailsTabs(world).flatMap((tab) => tab.panels);
    const { container } = render(
      <SessionContext value={session}>
        {panels.map(({ id, Panel }) => (
          <div key={id} data-panel={id}>
            <Panel />
          </div>
        ))}
        <Card />
      </SessionContext>,
    );
    await act(async () => {});
    for (const share of RUN_FRACTIONS) {
      act(() => session.getState().seek(Math.round(untilMicros * share)));
      const { view } = session.getState().frame;
      // Open one process of each kind, at the end of the run only.
      const ofKinds = new Map(share === 1 ? view.addresses().map((one) => [view.process(one)?.kind, one]) : []);
      for (const opened of [undefined, ...ofKinds.values()]) {
        act(() => (opened ? openCard(session, { kind: 'process', address: opened }) : discardCard()));
        for (const panel of container.querySelectorAll<HTMLElement>(opened ? '[data-card]' : '[data-panel]')) {
          const where = `${opened ?? panel.dataset.panel} of ${preset} at ${share}`;
          expect(panel.querySelector('[role="alert"]')?.textContent, where).toBeUndefined();
          const titles = [...panel.querySelectorAll('h2, h3, h4, summary, [data-panel] th')].map(
            ({ textContent }) => textContent!,
          );
          expect(titles.length, where).toBeGreaterThan(0);
          for (const title of titles) {
            expect(title.trim(), where).not.toBe('');
            expect(title, where).not.toMatch(IDENTIFIER);
          }
          for (const words of getTexts(panel)) {
            expect(words, where).not.toMatch(address);
            expect(words, where).not.toMatch(BROKEN_VALUE);
          }
        }
      }
    }
  });
});
