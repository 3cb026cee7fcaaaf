import type { ReactNode } from 'react';
import { NewVersionNotice, Progress } from './Lazy.tsx';
import { useNewVersion } from './newVersion.ts';
import { useUpdateForLink } from './useUpdateForLink.ts';

type UpdateGateProps = {
  /** Identifies the link. A page that rewrites its URL must pass something that stays the same. */
  readonly link?: string | undefined;
  readonly children?: ReactNode;
};

/** Holds back the refusal of a link (`children`) until it is clear that no new version will be loaded to open it. */
export function UpdateGate({ link = location.hash, children }: UpdateGateProps) {
  const status = useUpdateForLink(link);
  const { isAvailable } = useNewVersion();
  if (status === 'checking') return <Progress>Opening the link …</Progress>;
  if (status === 'downloading') return <Progress>Loading a new version of this page to open the link …</Progress>;
  return (
    <>
      {isAvailable && <NewVersionNotice>This link may need the new version. Reload the page to try.</NewVersionNotice>}
      {children}
    </>
  );
}
