import { useUpdateForLink } from '../../../ui/index.ts';
import { worldIndex } from '../../../worlds/worldIndex.ts';
import { failureIndex } from '../../failureIndex.prepared.ts';
import { FailureIndex } from './FailureIndex.tsx';
import { FailurePage } from './FailurePage.tsx';

type TroubleshootPageProps = {
  readonly world: string | undefined;
  readonly id: string | undefined;
  readonly query: URLSearchParams;
};

/** One failure, or else the search and the list of failures. */
export default function TroubleshootPage({ world, id, query }: TroubleshootPageProps) {
  const failure = failureIndex.find((entry) => entry.world === world && entry.id === id);
  const isIndex = id === undefined && (world === undefined || worldIndex.some((entry) => entry.world === world));
  const unknown = isIndex || failure ? undefined : [world, id].filter(Boolean).join('/');
  useUpdateForLink(unknown);
  if (failure) return <FailurePage key={`${world}/${id}`} {...failure} />;
  return <FailureIndex world={isIndex ? world : undefined} {...{ unknown, query }} />;
}
