import { expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { incidentStarts } from '#page/app/front/incidentStarts.prepared.ts';
import { catalogue } from '#worlds/registry/library.ts';

test.each(incidentStarts.flatMap(({ setups }) => setups))(
  'an incident in “$name” starts with the untouched setup',
  ({ href }) => {
    const opened = readLink(href, catalogue);
    if (!opened.ok) throw new Error(opened.problem.sentence);
    const { story, ...run } = opened.value.scenario;
    expect(story?.stale).toBe(true);
    expect(readLink(`#/play?s=${run.preset}`, catalogue)).toMatchObject({ value: { scenario: run } });
  },
);
