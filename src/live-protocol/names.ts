import { LIVE_LIMITS } from './limits.ts';

/** Default names: short, distinct when read aloud, and not personal names. */
const ANIMALS =
  'Otter Heron Badger Lynx Robin Beaver Falcon Hedgehog Moose Newt Owl Panda Quail Raven Seal Toad Viper Walrus Yak Zebra Alpaca Bison Crab Dingo Eagle Ferret Gecko Hare Ibis Jackal Koala Lemur Mole Narwhal Ocelot Puffin Rhino Stork Tapir Urchin Vole Wombat Camel Dolphin Emu Finch Giraffe Hippo Iguana Jaguar Kiwi Llama Magpie Nandu Osprey Pelican Shrimp Turtle Weasel Wren'.split(
    ' ',
  );

/** Appends a number, truncating the name so that the result stays within the length limit. */
function withSuffix(name: string, round: number): string {
  const number = ` (${round})`;
  return `${[...name].slice(0, LIVE_LIMITS.name - number.length).join('')}${number}`;
}

/** Returns an unused name: the preferred one, numbered if it is taken, or an animal if there is no preference. */
export function pickUniqueName(preferred: string, taken: ReadonlySet<string>): string {
  const candidates = preferred === '' ? ANIMALS : [preferred];
  for (let round = 1; ; round++) {
    const free = candidates.map((one) => (round === 1 ? one : withSuffix(one, round))).find((one) => !taken.has(one));
    if (free !== undefined) return free;
  }
}
