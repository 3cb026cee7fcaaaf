import { useEffect } from 'react';
import { worldIndex } from '#worlds/registry/worldIndex.ts';
import { failurePages, failureRedirects } from '../../failurePages.prepared.ts';
import { FailureIndex } from './FailureIndex.tsx';
import { FailurePage } from './FailurePage.tsx';

type TroubleshootPageProps = {
  readonly world: string | undefined;
  readonly id: string | undefined;
  readonly query: URLSearchParams;
};

/** One failure, or else the search and the list of failures. */
export default function TroubleshootPage({ world, id, query }: TroubleshootPageProps) {
  const path = [world, id].filter(Boolean).join('/');
  const failure = failurePages.find((page) => page.id === path);
  const redirect = Object.hasOwn(failureRedirects, path) ? failureRedirects[path] : undefined;
  const isIndex = path === '' || worldIndex.some((entry) => entry.world === path);
  const unknown = isIndex || failure || redirect ? undefined : path;
  useEffect(() => {
    // Replace the entry, so that Back skips the former address.
    if (redirect !== undefined) location.replace(redirect);
  }, [redirect]);
  if (redirect !== undefined) return null;
  if (failure) return <FailurePage key={failure.id} failure={failure} />;
  return <FailureIndex world={isIndex ? world : undefined} unknown={unknown} query={query} />;
}
