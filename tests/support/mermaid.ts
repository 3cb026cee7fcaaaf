import { OFF, type Statechart } from '../../src/simulation/machines/statechart.ts';

const toName = (id: string) => (id === OFF ? '[*]' : id.replaceAll('.', '_'));

/** A statechart as a Mermaid state diagram (https://mermaid.js.org/syntax/stateDiagram.html). */
export function toMermaid({ states, arrows }: Statechart): string {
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
