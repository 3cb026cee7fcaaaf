import { expect, it } from 'vitest';
import { getOptions } from '#engine/curriculum/choice.ts';
import { FIX_LABEL, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { isPlayed } from '#engine/curriculum/step.ts';
import { canBePlayground } from '#runs/playback/playground.ts';
import { getPreset } from './support/library.ts';
import { workshops } from './support/workshops.ts';

/** What the projector offers at a step after *Tools*. */
function listControls({ step, links, fix, next }: PlacedStep): readonly string[] {
  const labels = links.map(({ label }) => label);
  if (!isPlayed(step)) return labels;
  return [
    ...labels,
    'Why?',
    canBePlayground(getPreset(step.preset)) ? 'Keep playing' : 'Playground',
    ...(fix !== undefined && fix !== next ? [FIX_LABEL] : []),
    ...(step.closerLook ? [step.closerLook.label] : []),
    ...(step.choice ? getOptions(step.choice).map(({ say }) => say) : []),
  ];
}

const INSTRUCTION = /(?:\*Tools\* and|\bopen) (?:\*([^*]+)\*|“([^”]+)”)/g;

it.each(workshops)('the notes of $lesson.id ask only for links that their step has', ({ placed }) => {
  // These name a control inside *Details*.
  const instructed = placed.filter(({ step }) => !step.notes?.includes('*Details ›'));
  for (const one of instructed)
    for (const [, emphasized, quoted] of one.step.notes?.matchAll(INSTRUCTION) ?? [])
      expect.soft(listControls(one), one.step.id).toContain(emphasized ?? quoted);
});

it.each(workshops)('the notes of $lesson.id ask for Tools before a link that the projector hides', ({ placed }) => {
  for (const { step, links } of placed)
    for (const { label } of links.filter(({ isInVerdict }) => !isInVerdict)) {
      const [before, after] = step.notes?.split(`open “${label}”`) ?? [];
      if (after !== undefined) expect.soft(before, step.id).toContain('*Tools*');
    }
});
