import { describeEffect, formatEffect } from '../../src/forks/effect.ts';
import { describeOutlook, describeTable } from '../../src/forks/help/describeHelp.ts';
import { describeMoves } from '../../src/forks/help/moves.ts';
import type { Help } from '../../src/forks/help/whatHelps.ts';
import type { World } from '../../src/simulation/scenarios/types.ts';
import type { Outcome } from '../../src/worlds/shared/picture/outcome.ts';

/** *What helps* as a user reads it. */
export const toLines = (help: Help, asked: Outcome | undefined, world: World): readonly string[] => [
  ...describeOutlook(help, asked),
  ...help.tables.flatMap((table) => [
    `${describeTable(table).title} ${describeTable(table).period}`,
    ...table.offers.map(
      ({ moves, effect }) => `${describeMoves(moves)}. ${formatEffect(describeEffect(effect, world))}`,
    ),
  ]),
];
