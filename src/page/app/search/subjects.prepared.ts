import { capitalize } from '#common/utils/text.ts';
import { type CloudService, cloudTable } from '#engine/curriculum/reference/cloud.ts';
import type { ConceptEntry } from '#engine/curriculum/reference/conceptEntry.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { SERVICE_FACTS } from '#engine/curriculum/reference/services.ts';
import { inWorldOrder } from '#worlds/registry/ids.ts';
import { library } from '#worlds/registry/library.ts';
import { PLAYGROUNDS, type WorldTab } from '#worlds/registry/playgrounds.ts';
import { type Workshop, workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { getWorldIdOfPreset } from '#worlds/registry/worldIndex.ts';
import { to } from '../../state/route.ts';
import { getCloudHref } from '../../state/serviceLinks.ts';
import type { DescribedLink } from '../toolLinks.ts';
import { PRODUCTS } from './products.ts';

/* What Lockstep teaches, by name. Evaluated at build time, so that the search loads neither lessons nor worlds. */

export type Subject = {
  readonly type: 'concept' | 'tour' | 'workshop' | 'playground' | 'service';
  readonly link: DescribedLink & { readonly kind?: string };
  readonly world: string | undefined;
  /** The first is the usual one. */
  readonly names: readonly string[];
  /** Words that may stand beside its name, such as a service's provider. */
  readonly qualifiers: string;
};

const PROVIDERS = [
  { column: 'aws', label: 'AWS', brands: 'AWS Amazon EC2' },
  { column: 'azure', label: 'Azure', brands: 'Azure Microsoft' },
  { column: 'google', label: 'Google Cloud', brands: 'Google Cloud GCP GCE Firebase' },
] as const;

const getScenario = (id: string) => library.find(({ preset }) => preset === id)!;

/** "At least once, at most once" also goes by each half. */
const withParts = (name: string): readonly string[] => [...new Set([name, ...name.split(/, | and /)])];

/** Only names of one word, because "job" and "message" alone name no product. */
const getProductWords = (world: string | undefined): string =>
  PRODUCTS.filter(({ worlds }) => worlds.some((other) => other === world))
    .flatMap(({ names }) => names.filter((name) => !name.includes(' ')))
    .join(' ');

function fromConcept({ id, name, aliases = [], kind, what, scenario }: ConceptEntry): Subject {
  const world = getWorldIdOfPreset(scenario);
  return {
    type: 'concept',
    link: { href: to.concept(id), title: name, kind: 'Concept', about: what },
    world,
    names: [...withParts(name), id, ...aliases],
    // "Kafka consumer groups" asks about a pattern, but "Kafka consumer lag" reports trouble.
    qualifiers: kind === 'pattern' ? getProductWords(world) : '',
  };
}

const fromWorkshop = ({ lesson, world, number, title, subtitle, about }: Workshop): Subject => ({
  type: 'workshop',
  link: { href: to.lesson(lesson), title: `Workshop ${number}: ${title}`, about },
  world,
  names: [title, subtitle, `${title}: ${subtitle}`, lesson, world, `workshop ${number}`, `lesson ${number}`],
  qualifiers: String(number),
});

function fromTab(tab: WorldTab): readonly Subject[] {
  return tab.setups.map(({ preset, name }) => {
    const { title, world } = getScenario(preset);
    const tabNames = preset === tab.preset ? [tab.name] : [];
    return {
      type: 'playground',
      link: { href: to.play(preset), title, kind: tab.name, about: 'A running system to break and fix.' },
      world,
      names: [name, ...tabNames, ...withParts(title.replace('Playground: ', '')), 'playground', 'sandbox', 'free play'],
      qualifiers: tab.name,
    };
  });
}

/** A service can stand in several rows. Its own scenario is better than one that only behaves like it. */
function pickOnePerName(entries: readonly CloudService[]): readonly CloudService[] {
  const ownFirst = entries.toSorted((a, b) => Number('service' in b) - Number('service' in a));
  return ownFirst.filter((entry) => entry === ownFirst.find(({ name }) => name === entry.name));
}

function fromProvider({ column, label, brands }: (typeof PROVIDERS)[number]): readonly Subject[] {
  return pickOnePerName(cloudTable.flatMap((row) => row[column])).map((entry) => {
    const { preset, aliases = [] } = 'service' in entry ? SERVICE_FACTS[entry.service] : entry;
    const { world, title, question = title } = getScenario(preset);
    return {
      type: 'service',
      link: { href: getCloudHref(entry), title: capitalize(entry.name), kind: label, about: `See it run: ${question}` },
      world,
      names: [entry.name, ...aliases],
      // "RDS Multi-AZ" has two names of one service.
      qualifiers: [brands, ...aliases].join(' '),
    };
  });
}

/** Of two subjects with the same name, the earlier ranks first. */
export const subjects: readonly Subject[] = [
  ...concepts.map(fromConcept),
  ...workshops.map(fromWorkshop),
  ...inWorldOrder(PLAYGROUNDS).flatMap(fromTab),
  ...PROVIDERS.flatMap(fromProvider),
];
