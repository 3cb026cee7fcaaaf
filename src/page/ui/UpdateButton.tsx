import type { ComponentProps } from 'react';
import { Button } from './Button.tsx';
import { loadNewVersion } from './loadNewVersion.ts';
import { useNewVersion } from './newVersion.ts';

/** Reloads the page in the new version. It shows that it is working, and says so if it fails. */
export function UpdateButton({ children = 'Reload', ...props }: ComponentProps<typeof Button>) {
  const { loadStatus } = useNewVersion();
  const isLoading = loadStatus === 'loading';
  return (
    <>
      <Button {...props} aria-disabled={isLoading} onClick={() => void loadNewVersion()}>
        {isLoading ? 'Loading the new version …' : children}
      </Button>{' '}
      {loadStatus === 'failed' && (
        <span role="alert">The new version could not be loaded. Check your connection, and try again.</span>
      )}
    </>
  );
}
