import type { Page } from 'playwright';
import type { Step } from '#engine/curriculum/step.ts';
import { workshops } from '../../engine/curriculum/support/workshops.ts';
import { button, expect, goTo, PROJECTOR, test, waitForIdle } from '../../support/journey.ts';
import { findClippedContent } from '../../support/layoutFaults.ts';
import { liveTest } from '../../support/liveSession.ts';
import { expectLegibleCode, listVisibleLines } from '../../support/projectedCode.ts';
import { starterSteps } from '../../support/starterSteps.ts';

const STILL_PROJECTOR = { ...PROJECTOR, reducedMotion: 'reduce' } as const;
const LANGUAGES = [
  { language: 'TypeScript', keys: '' },
  { language: 'C#', keys: '&lang=csharp' },
];

async function waitForStep(projector: Page, { kind, title }: Step): Promise<void> {
  await projector.getByRole('heading', { name: title, exact: true }).waitFor();
  await projector.locator('.cm-line').first().waitFor();
  if (kind === 'program') await projector.getByRole('region', { name: 'What happened' }).waitFor();
  await waitForIdle(projector);
}

const cases = workshops.flatMap(({ lesson, steps }) =>
  LANGUAGES.map((language) => ({
    ...language,
    id: lesson.id,
    steps: steps.filter(({ kind }) => kind === 'code' || kind === 'program'),
  })),
);

// A live projector is the fuller one, because it also counts the room's levels.
liveTest.for(cases)(
  'the back row can read each code step of $id in $language',
  async ({ id, keys, steps }, { room }) => {
    const projector = await room.openPresenter(STILL_PROJECTOR);
    await projector.getByRole('dialog').press('Escape');
    for (const step of steps) {
      await projector.evaluate((hash) => location.assign(hash), `#/learn/${id}?step=${step.id}${keys}`);
      await waitForStep(projector, step);
      await expectLegibleCode(projector, step.id);
      expect.soft(await findClippedContent(projector), step.id).toEqual([]);
      if (step.kind !== 'program' || step.task !== 'build') continue;
      await button(projector, 'Details').click();
      await projector.locator('[data-brief]').waitFor();
      await expectLegibleCode(projector, `the brief of ${step.id}`, { minLines: 4 });
    }
  },
);

/** What each step's notes point at. */
const LINES_THAT_MATTER: { readonly [program: string]: RegExp } = {
  worker: /queue\.delete/i,
  balancer: /workers\[0\]/,
  coordinator: /storage\.write/i,
  client: /response\.value/i,
};

test.for(LANGUAGES)('a projected starter in $language shows the line that matters', async ({ keys }, { open }) => {
  const { page } = await open('#/limits', STILL_PROJECTOR);
  for (const { id, link } of starterSteps) {
    await goTo(page, `${link}&theme=projector${keys}`);
    await expect.poll(async () => (await listVisibleLines(page)).join('\n')).toMatch(LINES_THAT_MATTER[id]!);
  }
});
