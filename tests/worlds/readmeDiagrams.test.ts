import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { createStatechart } from '../../src/simulation/machines/statechart.ts';
import { getDefaultParameters } from '../../src/simulation/scenarios/parameters.ts';
import { worlds } from '../../src/worlds/index.ts';
import { toMermaid } from '../support/mermaid.ts';
import { getMachines } from '../support/statecharts.ts';

const DIAGRAM = /(?<=```mermaid\n)[^`]*(?=```)/;

// To regenerate the diagrams: npx vitest run --project unit tests/worlds/readmeDiagrams.test.ts --update
it.each(worlds)('the README of $id shows its main machine as the code defines it', async (world) => {
  const params = getDefaultParameters(world);
  const main = world.cast.find(({ isMain }) => isMain)!;
  const chart = createStatechart(getMachines(world, params).get(main.kind)!, params);
  const path = resolve(`src/worlds/${world.id}/README.md`);
  const readme = readFileSync(path, 'utf8');
  expect(readme).toMatch(DIAGRAM);
  await expect(readme.replace(DIAGRAM, `${toMermaid(chart)}\n`)).toMatchFileSnapshot(path);
});
