import type { ReactNode } from 'react';
import { NewVersionNotice, Progress } from './Lazy.tsx';
import { useNewVersion } from './newVersion.ts';
import { useUpdateForLink } from './useUpdateForLink.ts';

/** Holds back the refusal of a link (`children`) until it is clear that no new version will be loaded to open it. */
export function UpdateGate({ children }: { readonly children?: ReactNode }) {
  const status = useUpdateForLink(location.hash);
  const { isAvailable } = useNewVersion();
  if (status === 'checking') return <Progress>Opening the link …</Progress>;
  if (status === 'downloading') return <Progress>Loading a new version of this page, to open the link …</Progress>;
  return (
    <>
      {isAvailable && <NewVersionNotice>The link may need it. Reload the page to try.</NewVersionNotice>}
      {children}
    </>
  );
}
