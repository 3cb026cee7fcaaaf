import { describe, expect, it } from 'vitest';
import { isPlayed } from '#engine/curriculum/step.ts';
import { getSections } from '#engine/curriculum/stepSections.ts';
import { lessonDefaults } from '#worlds/registry/workshops/lessonDefaults.prepared.ts';
import { textFields } from '#worlds/registry/workshops/textFields.prepared.ts';
import { readPins } from '../../../scripts/pins/store.ts';
import { workshops } from './support/workshops.ts';

type ReleasedWorkshop = {
  /** The preset of each stage's link. */
  readonly openings: { readonly [stage: string]: string };
  /** The presets that each section played. */
  readonly sections: { readonly [section: string]: readonly string[] };
  /** The question of each text field. */
  readonly fields: { readonly [field: string]: string };
};

const released = readPins<{ readonly [lesson: string]: ReleasedWorkshop }>('workshops').flatMap(([version, release]) =>
  Object.entries(release).map(([lesson, workshop]) => [lesson, version, workshop] as const),
);

describe.each(released)('%s of %s', (id, _, { openings, sections, fields }) => {
  it('opens each stage with the same run', () => {
    expect(lessonDefaults.find((lesson) => lesson.id === id)?.opens).toEqual(openings);
  });

  it('still plays every run of each section', () => {
    const current = getSections(workshops.find(({ lesson }) => lesson.id === id)!.content);
    for (const [section, presets] of Object.entries(sections)) {
      const played = current.get(section)?.steps.filter(isPlayed);
      expect(
        played?.map(({ preset }) => preset),
        section,
      ).toEqual(expect.arrayContaining([...presets]));
    }
  });

  it('keeps the question of each text field, because stored notes answer it', () => {
    expect(textFields).toMatchObject(fields);
  });
});
