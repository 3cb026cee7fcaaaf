import { TOURS } from '#worlds/registry/tours.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import type { Route } from '../state/route.ts';

/** A page that has to load its subject first calls `usePageTitle` instead. */
function findOwnName(route: Route): string | undefined {
  if (route.page === 'tour') return TOURS.find(({ name }) => name === route.id)?.title;
  const workshop = 'lesson' in route ? workshops.find(({ lesson }) => lesson === route.lesson) : undefined;
  return workshop && `${route.page === 'run-sheet' ? 'Lead ' : ''}Workshop ${workshop.number}: ${workshop.title}`;
}

/** The title of the browser's tab. */
export function getPageTitle(route: Route): string {
  const name =
    findOwnName(route) ??
    {
      front: undefined,
      play: 'Playground',
      lesson: 'Workshop',
      tour: 'Tour',
      story: 'Story',
      'on-call': 'On call',
      programs: 'Build',
      build: 'Build it',
      workshops: 'Workshops',
      trainers: 'For trainers',
      scenarios: 'Scenarios',
      check: 'Check your configuration',
      import: 'Import a log',
      cloud: 'In the cloud',
      csharp: 'For C# developers',
      concepts: 'Concepts and patterns',
      failures: 'Troubleshoot',
      lab: 'Do it to a real etcd',
      limits: 'What this does not model',
      notes: 'Facilitator notes',
      'own-lesson': 'Lesson',
      reading: 'Further reading',
      'run-sheet': 'Lead a workshop',
      unknown: 'Page not found',
    }[route.page];
  return name ? `${name} · Lockstep` : 'Lockstep: break it here, fix it at work';
}
