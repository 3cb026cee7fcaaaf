import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { createStatechart, OFF, type Statechart } from '#engine/simulation/machines/statechart.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { getForWorld, WORLD_FOLDERS } from '#worlds/registry/ids.ts';
import { worlds } from '#worlds/registry/worlds.ts';
import { getMachines } from '../support/statecharts.ts';

const toName = (id: string) => (id === OFF ? '[*]' : id.replaceAll('.', '_'));

/** A statechart as a Mermaid state diagram (https://mermaid.js.org/syntax/stateDiagram.html). */
function toMermaid({ states, arrows }: Statechart): string {
  const declarations = states
    .filter(({ id }) => id !== OFF)
    .flatMap(({ id, label, parent }, index, all) => {
      const declaration = `state "${label}" as ${toName(id)}`;
      if (parent === undefined) return [declaration];
      const opening = all[index - 1]?.parent === parent ? [] : [`state ${id.split('.')[0]} {`];
      const closing = all[index + 1]?.parent === parent ? [] : ['}'];
      return [...opening, `  ${declaration}`, ...closing];
    });
  const transitions = arrows.map(({ from, to, causes }) => `${toName(from)} --> ${toName(to)}: ${causes.join(' or ')}`);
  return ['stateDiagram-v2', ...declarations, ...transitions].join('\n  ');
}

const DIAGRAM = /(?<=```mermaid\n)[^`]*(?=```)/;

// To regenerate the diagrams: npx vitest run --project unit tests/worlds/readmeDiagrams.test.ts --update
it.each(worlds)('the README of $id shows its main machine as the code defines it', async (world) => {
  const params = getDefaultParameters(world);
  const main = world.processes.find(({ isMain }) => isMain)!;
  const chart = createStatechart(getMachines(world, params).get(main.kind)!, params);
  const path = resolve(`src/worlds/${getForWorld(WORLD_FOLDERS, world.id)}/README.md`);
  const readme = readFileSync(path, 'utf8');
  expect(readme).toMatch(DIAGRAM);
  await expect(readme.replace(DIAGRAM, `${toMermaid(chart)}\n`)).toMatchFileSnapshot(path);
});
