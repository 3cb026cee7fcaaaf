import { File } from 'node:buffer';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { listTextHashes } from '#engine/simulation/scenarios/migrations/libraryTexts.ts';
import { openFile } from '#page/features/share/openFile.ts';
import { getScenarioAuthor } from '#page/features/share/scenarioAuthor.ts';
import { getQuestionPreset, hasBet, readBet } from '#page/state/bets.ts';
import { catalogue } from '#worlds/registry/library.ts';

const FOLDER = 'tests/released/files';
const HASHES_FILE = 'src/engine/simulation/scenarios/migrations/releasedTexts.json';

const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8'));

// A step of each release: see `tests/released/README.md`.
if (process.env.FREEZE_TEXTS !== undefined) {
  const hashes = readJson(HASHES_FILE);
  for (const scenario of catalogue.presets)
    hashes[scenario.preset!] = [...new Set([...(hashes[scenario.preset!] ?? []), ...listTextHashes(scenario)])];
  writeFileSync(HASHES_FILE, JSON.stringify(hashes));
}

async function openScenario(content: object) {
  const bytes = new TextEncoder().encode(JSON.stringify(content));
  expect(await openFile(new File([bytes], 'run.json'))).toBeUndefined();
  const opened = readLink(location.hash, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  return opened.value.scenario;
}

afterEach(() => {
  localStorage.clear();
  history.replaceState(null, '', location.pathname);
});

const names = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.json'));

describe.each(names)('%s, saved with the texts of its release,', (name) => {
  const saved = readJson(join(FOLDER, name));

  test('is still the library’s scenario, with its verdict and the user’s bet', async () => {
    localStorage.setItem(`lockstep.bet.${saved.preset}`, '1');
    const scenario = await openScenario(saved);
    expect(getQuestionPreset(scenario)?.preset).toBe(saved.preset);
    expect(hasBet(scenario)).toBe(true);
    expect(readBet(scenario)).toBe(1);
    expect(getScenarioAuthor(scenario)).toBeUndefined();
  });

  test.each(saved.view ? [saved.view] : [])('opens at its `view`, %s', async (view) => {
    await openScenario(saved);
    expect(location.hash).toContain(`&${view}&`);
  });

  test('opens without its `panels`, which would make its link a long one', async () => {
    expect(await openScenario({ ...saved, panels: ['leadership', 'operations'] })).not.toHaveProperty('panels');
  });

  test('keeps its run, and the texts that the user edited', async () => {
    const edits = { seed: 99, title: 'Our outage', answers: [{ text: 'Yes', right: true }, { text: 'No' }] };
    const scenario = await openScenario({ ...saved, ...edits });
    expect(scenario).toMatchObject({ ...edits, parameters: saved.parameters, script: saved.script });
    expect(getScenarioAuthor(scenario)).toBe('');
  });
});
