import { capitalize, escapeRegExp } from '../../utils/text.ts';
import { getSideScenario, SIDES } from './compare.ts';
import type { Scenario, Terms, World } from './types.ts';

/** A label in quotes and a key in backticks are names, which users look for as they are. */
const QUOTED = '“[^”]*”|`[^`]*`';

/** Rewords a generated text: "Worker 2 has 3 jobs" → "Node 2 has 3 pods". */
export function applyTerms({ terms }: Pick<World, 'terms'>, text: string): string {
  if (terms === undefined) return text;
  const nouns = Object.keys(terms).map(escapeRegExp).join('|');
  const pattern = new RegExp(String.raw`${QUOTED}|(?<![\w-])(${nouns})(?=s?(?![\w-]))`, 'gi');
  return text.replace(pattern, (match, noun: string | undefined) => {
    if (noun === undefined) return match;
    const term = terms[noun.toLowerCase()]!;
    return noun === noun.toLowerCase() ? term : capitalize(term);
  });
}

/** Other caches compare worlds by identity. */
const variantsByWorld = new WeakMap<World, Map<Terms, World>>();
const originals = new WeakMap<World, World>();

/** The world in a scenario's own terms. It simulates the same. Sides with different terms get the usual ones. */
export function withTerms(given: World, scenario: Scenario): World {
  const world = originals.get(given) ?? given;
  const [terms, otherTerms] = SIDES.map((side) => world.getTerms?.(getSideScenario(scenario, side).parameters));
  if (terms === undefined || terms !== otherTerms) return world;
  const variants = variantsByWorld.get(world) ?? new Map<Terms, World>();
  const variant = variants.get(terms) ?? createVariant(world, terms);
  variantsByWorld.set(world, variants.set(terms, variant));
  originals.set(variant, world);
  return variant;
}

function createVariant(world: World, terms: Terms): World {
  const reword = (text: string) => applyTerms({ terms }, text);
  const rewordControl = <Control extends { label: string; sentence: string }>(control: Control): Control => ({
    ...control,
    label: reword(control.label),
    sentence: reword(control.sentence),
  });
  return {
    ...world,
    terms,
    ...(terms.job !== undefined && { jobNoun: terms.job }),
    actions: world.actions.map(rewordControl),
    commands: world.commands.map(rewordControl),
    describeEntry(entry, view) {
      const sentence = world.describeEntry(entry, view);
      return sentence && { ...sentence, text: reword(sentence.text) };
    },
  };
}
