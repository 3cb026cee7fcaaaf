import type { ReactNode } from 'react';
import { Button, ErrorBoundary, ErrorMessage, RestartIcon } from '../../ui/index.ts';

/** An error boundary for one panel, so that the rest of the page keeps working. `name` is used within a sentence. */
export function PanelBoundary({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <ErrorBoundary
      fallback={(error, retry) => (
        <ErrorMessage
          title={`Something went wrong in ${name}.`}
          details={error.message}
          actions={
            <Button icon={<RestartIcon />} onClick={retry}>
              Try again
            </Button>
          }
        >
          <p>The run is not affected, and the rest of the page still works.</p>
        </ErrorMessage>
      )}
    >
      {children}
    </ErrorBoundary>
  );
}
