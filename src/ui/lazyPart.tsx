import { type ComponentType, useEffect, useLayoutEffect, useState } from 'react';
import { Boundary } from './Boundary.tsx';
import { Button } from './Button.tsx';
import { RestartIcon } from './icons.tsx';
import { NewVersion } from './newVersion.ts';
import { registerPart } from './parts.ts';
import { Trouble } from './Trouble.tsx';

/** A module with one component in it. */
type Module<Props> = { readonly default: ComponentType<Props> };

/**
 * A component that loads on its own. While it is on its way a quiet line says so; if it fails, it says so in its own place and
 * offers *Retry*. Other errors of the part stay in its place as well.
 */
export function lazyPart<Props extends object>(
  /** What it is called, within a sentence: "the charts". */
  name: string,
  load: () => Promise<Module<Props>>,
  /** `silent`: it only decorates, so nothing is said while it is on its way, nor where it fails. */
  { silent = false }: { readonly silent?: boolean } = {},
): ComponentType<Props> {
  let module: Module<Props> | undefined;
  const bring = registerPart(name, load, (loaded) => {
    module = loaded;
  });
  return partFrom(name, bring, { silent, here: () => module });
}

/**
 * The same from a loader that is registered already; `here` gives what has come. React's own `lazy` is not used: what comes
 * soon after another part would wait until that one has been seen for 300 ms, and what is here already would not stand at once.
 */
export function partFrom<Props extends object>(
  name: string,
  load: () => Promise<Module<Props>>,
  { silent = false, here }: { readonly silent?: boolean; readonly here?: () => Module<Props> | undefined } = {},
): ComponentType<Props> {
  function Loaded(props: Props) {
    const [module, setModule] = useState(here);
    const [failure, setFailure] = useState<{ readonly error: unknown }>();
    useLayoutEffect(() => {
      if (module !== undefined) return;
      let isGone = false;
      load().then(
        (loaded) => isGone || setModule(loaded),
        (error) => isGone || setFailure({ error }),
      );
      return () => {
        isGone = true;
      };
    }, [module]);
    if (failure !== undefined) throw failure.error;
    if (module !== undefined) return <module.default {...props} />;
    return silent ? null : <Loading name={name} />;
  }

  return function Part(props: Props) {
    return (
      <Boundary
        fallback={(error, again) => {
          if (silent) return <Later onAgain={again} />;
          return error instanceof NewVersion ? <Replaced /> : <Failed name={name} error={error} onAgain={again} />;
        }}
      >
        <Loaded {...props} />
      </Boundary>
    );
  };
}

/** Right after the page opens, a line about loading would only flicker, and delay the stage. */
const QUIET_MS = 500;

function Loading({ name }: { readonly name: string }) {
  const [isSaid, setSaid] = useState(() => performance.now() >= QUIET_MS);
  useEffect(() => {
    if (isSaid) return;
    const timer = setTimeout(() => setSaid(true), QUIET_MS - performance.now());
    return () => clearTimeout(timer);
  }, [isSaid]);
  if (!isSaid) return null;
  return <p role="status" style={{ padding: 'var(--space-5)', color: 'var(--ink-soft)' }}>{`Loading ${name} …`}</p>;
}

/** How long a part that only decorates waits for its next try. */
const LATER_MS = 10_000;

function Later({ onAgain }: { readonly onAgain: () => void }) {
  useEffect(() => {
    const timer = setTimeout(onAgain, LATER_MS);
    return () => clearTimeout(timer);
  }, [onAgain]);
  return null;
}

function Failed({
  name,
  error,
  onAgain,
}: {
  readonly name: string;
  readonly error: Error;
  readonly onAgain: () => void;
}) {
  return (
    <Trouble
      title={`Could not show ${name}.`}
      details={error.message}
      actions={
        <>
          <Button kind="primary" icon={<RestartIcon />} onClick={onAgain}>
            Retry
          </Button>
          <Button onClick={() => location.reload()}>Reload the page</Button>
        </>
      }
    >
      <p>
        The rest of the page still works. If your connection is unstable, wait a moment and retry. If that doesn’t help,
        reload the page.
      </p>
    </Trouble>
  );
}

function Replaced() {
  return (
    <Trouble
      title="There is a new version of this page."
      actions={
        <Button kind="primary" icon={<RestartIcon />} onClick={() => location.reload()}>
          {' '}
          Reload{' '}
        </Button>
      }
    >
      <p>The page was updated while you had it open. Reload it to continue. Your changes are kept.</p>
    </Trouble>
  );
}
