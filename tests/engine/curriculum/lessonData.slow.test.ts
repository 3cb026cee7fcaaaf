import { describe, expect, it } from 'vitest';
import { textFields } from '#worlds/registry/workshops/textFields.prepared.ts';
import releasedFields from './fields-1.0.0.json' with { type: 'json' };
import { lessonData } from './support/lessonData.ts';
import { presetIds } from './support/library.ts';

describe('the lessons', () => {
  it.each(lessonData)('$lesson.title has an id that starts with its number', ({ lesson }) => {
    expect(lesson.id).toMatch(new RegExp(`^0${lesson.number}-`));
  });

  it('keep the prompts of released text fields, because stored answers belong to them', () => {
    expect(textFields).toMatchObject(releasedFields);
  });
});

describe.each(lessonData)('$lesson.title', ({ lesson, names, challenge }) => {
  it('defines each term once, in one or two sentences', () => {
    expect(new Set(names.map(({ ours }) => ours)).size).toBe(names.length);
    for (const { is } of names) expect(is).toMatch(/^[^.]+\.(?: [^.]+\.)?$/);
  });

  it('uses a different preset for each goal', () => {
    // The page identifies goals by their preset.
    expect(new Set(challenge.goals.map(({ preset }) => preset)).size).toBe(challenge.goals.length);
  });

  it('stores its choices under the lesson id, and never overrides a choice', () => {
    expect(challenge.lesson).toBe(lesson.id);
    for (const name of Object.keys(challenge.start ?? {})) expect(challenge.choices).toContain(name);
    for (const name of Object.keys(challenge.roughConditions ?? {})) expect(challenge.choices).not.toContain(name);
    for (const goal of challenge.goals) {
      for (const name of Object.keys(goal.changes ?? {})) expect(challenge.choices).not.toContain(name);
    }
  });
});

describe.each(lessonData)('the references of $lesson.title', ({ challenge }) => {
  it('name only existing presets', () => {
    for (const goal of challenge.goals) expect(presetIds).toContain(goal.preset);
  });
});
