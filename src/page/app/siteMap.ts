import { type Route, to } from '../state/route.ts';

type Link = { readonly label: string; readonly href: string };

/** The tabs of *Reference*. */
export const REFERENCE_PAGES: readonly (Link & { readonly page: Route['page'] })[] = [
  { page: 'concepts', label: 'Concepts', href: to.concepts },
  { page: 'cloud', label: 'In the cloud', href: to.cloud },
  { page: 'csharp', label: 'For C# developers', href: to.csharp },
  { page: 'limits', label: 'What this does not model', href: to.limits },
  { page: 'reading', label: 'Further reading', href: to.reading },
];

/** The header's links, each with the pages that belong to it. */
export const SECTIONS: readonly (Link & { readonly pages: readonly Route['page'][] })[] = [
  { label: 'Playground', href: to.playground, pages: ['play', 'scenarios'] },
  { label: 'On call', href: to.onCall, pages: ['on-call'] },
  { label: 'Build', href: to.programs, pages: ['programs'] },
  { label: 'Workshops', href: to.workshops, pages: ['workshops', 'trainers', 'run-sheet', 'own-lesson', 'lab'] },
  { label: 'Troubleshoot', href: to.failures(), pages: ['failures', 'check', 'import'] },
  { label: 'Reference', href: to.concepts, pages: REFERENCE_PAGES.map(({ page }) => page) },
];
