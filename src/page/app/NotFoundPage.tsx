import { to } from '../state/route.ts';
import { HIDDEN_SECRET_PATH } from '../state/secretFragment.ts';
import { ErrorMessage, LinkButton } from '../ui/index.ts';

/** Shown for an unknown route. */
export function NotFoundPage({ path }: { readonly path: string }) {
  return (
    <ErrorMessage
      title="This page does not exist."
      actions={
        <>
          <LinkButton kind="primary" href={to.front}>
            Home
          </LinkButton>
          <LinkButton href={to.scenarios}>All scenarios</LinkButton>
          <LinkButton href={to.workshops}>See the workshops</LinkButton>
        </>
      }
    >
      {path === HIDDEN_SECRET_PATH ? (
        <p>
          This is a trainer’s link, but the server at this address isn’t running a live workshop. Stop that server,
          start the workshop again, and open its link.
        </p>
      ) : (
        <p>
          The link points to <code translate="no">{path.slice(0, 120)}</code>. If someone sent it to you, part of it may
          be missing. Ask them to send it again.
        </p>
      )}
    </ErrorMessage>
  );
}
