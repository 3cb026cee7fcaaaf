import {
  type ComponentType,
  type ReactNode,
  useCallback,
  useEffect,
  useLayoutEffect,
  useReducer,
  useState,
} from 'react';
import { Button } from './Button.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { ErrorMessage } from './ErrorMessage.tsx';
import { RestartIcon } from './icons.tsx';
import { type LazyModule, lazyModule } from './lazyModule.ts';
import { NewVersionError } from './newVersion.ts';
import { reloadPage } from './reloadPage.ts';
import { UpdateButton } from './UpdateButton.tsx';

type LazyProps<T> = {
  /** For the loading and error messages, within a sentence: "the charts". */
  readonly name: string;
  readonly module: LazyModule<T>;
  /** For optional content: shows no messages, and retries by itself. */
  readonly silent?: boolean;
  readonly children: (value: T) => ReactNode;
};

/**
 * Renders its children once a module has loaded, and a loading message until then. If loading or rendering fails, it shows the
 * error in place, with *Retry*.
 *
 * It doesn't use Suspense, because React keeps a fallback on screen for at least 300 ms.
 */
export function Lazy<T>(props: LazyProps<T>) {
  return (
    <ErrorBoundary fallback={(error, retry) => <Failure {...props} error={error} onRetry={retry} isBug />}>
      <LazyContent {...props} />
    </ErrorBoundary>
  );
}

/** Like `React.lazy`, wrapped in `Lazy`. */
export function lazyComponent<Props extends object>(
  name: string,
  importModule: () => Promise<{ readonly default: ComponentType<Props> }>,
  { silent = false, preload = true } = {},
): ComponentType<Props> {
  return lazyExport(name, lazyModule(importModule, { preload }), (exports) => exports.default, { silent });
}

/** Like `lazyComponent`, for one of several components that load together. */
export function lazyExport<Exports, Props extends object>(
  name: string,
  module: LazyModule<Exports>,
  select: (exports: Exports) => ComponentType<Props>,
  { silent = false } = {},
): ComponentType<Props> {
  return function LazyComponent(props: Props) {
    return (
      <Lazy name={name} module={module} silent={silent}>
        {(exports) => {
          const Component = select(exports);
          return <Component {...props} />;
        }}
      </Lazy>
    );
  };
}

function LazyContent<T>({ name, module, silent, children }: LazyProps<T>) {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const [failure, setFailure] = useState<{ readonly module: LazyModule<T>; readonly error: Error }>();
  const value = module.get();
  const error = failure?.module === module ? failure.error : undefined;
  useLayoutEffect(() => {
    if (value !== undefined || error !== undefined) return;
    let isCancelled = false;
    module.load().then(
      () => isCancelled || rerender(),
      (error: Error) => {
        if (isCancelled) return;
        // Not thrown to the error boundary, because React would report a lost connection as an error of the page.
        console.warn(error);
        setFailure({ module, error });
      },
    );
    return () => {
      isCancelled = true;
    };
  }, [module, value, error]);
  const retry = useCallback(() => setFailure(undefined), []);
  if (value !== undefined) return children(value);
  if (error !== undefined) return <Failure name={name} silent={silent} error={error} onRetry={retry} />;
  return silent ? null : <Loading name={name} />;
}

type FailureProps = {
  readonly name: string;
  readonly error: Error;
  /** The module loaded, but rendering it failed. */
  readonly isBug?: boolean;
  readonly onRetry: () => void;
};

function Failure({ silent, ...failure }: FailureProps & { readonly silent?: boolean }) {
  if (silent) return <AutoRetry onRetry={failure.onRetry} />;
  if (!(failure.error instanceof NewVersionError)) return <LoadError {...failure} />;
  return (
    <NewVersionNotice>
      The page was updated while you had it open. Reload it to continue. Your changes are kept.
    </NewVersionNotice>
  );
}

/** Right after the page opens, a loading message would only flicker. */
const LOADING_MESSAGE_DELAY_MS = 500;

function Loading({ name }: { readonly name: string }) {
  const [isVisible, setVisible] = useState(() => performance.now() >= LOADING_MESSAGE_DELAY_MS);
  useEffect(() => {
    if (isVisible) return;
    const timer = setTimeout(() => setVisible(true), LOADING_MESSAGE_DELAY_MS - performance.now());
    return () => clearTimeout(timer);
  }, [isVisible]);
  if (!isVisible) return null;
  return <Progress>{`Loading ${name} …`}</Progress>;
}

/** Stands in for content that is on its way. */
export function Progress({ children }: { readonly children: string }) {
  return (
    <p role="status" style={{ padding: 'var(--space-5)', color: 'var(--text-muted)' }}>
      {children}
    </p>
  );
}

const AUTO_RETRY_DELAY_MS = 10_000;

function AutoRetry({ onRetry }: { readonly onRetry: () => void }) {
  useEffect(() => {
    const timer = setTimeout(onRetry, AUTO_RETRY_DELAY_MS);
    return () => clearTimeout(timer);
  }, [onRetry]);
  return null;
}

function LoadError({ name, error, isBug, onRetry }: FailureProps) {
  const advice = isBug
    ? 'You’ve hit a bug in Lockstep. Try again.'
    : 'If your connection is unstable, wait a moment and retry.';
  return (
    <ErrorMessage
      title={`Could not show ${name}.`}
      details={error.message}
      actions={
        <>
          <Button kind="primary" icon={<RestartIcon />} onClick={onRetry}>
            Retry
          </Button>
          <Button onClick={reloadPage}>Reload the page</Button>
        </>
      }
    >
      <p>The rest of the page still works. {advice} If that doesn’t help, reload the page.</p>
    </ErrorMessage>
  );
}

export function NewVersionNotice({ children }: { readonly children: string }) {
  return (
    <ErrorMessage
      title="There is a new version of this page."
      actions={<UpdateButton kind="primary" icon={<RestartIcon />} />}
    >
      <p>{children}</p>
    </ErrorMessage>
  );
}
