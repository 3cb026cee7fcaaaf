import { useEffect, useRef } from 'react';
import { isSameScenario } from '../../simulation/scenarios/scenario.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { parseLessonQuery } from '../../state/lessonQuery.ts';
import { createLink } from '../../state/links.ts';
import { openLink } from '../../state/openLink.ts';
import { queryToLink } from '../../state/queryLink.ts';
import { getRepositoryLinks } from '../../state/repository.ts';
import { ErrorMessage, LinkButton } from '../../ui/index.ts';

/** Error boundary fallback for a run that threw on startup. Calls `onLeft` when the URL changes. */
export function StartupError({
  error,
  query,
  had,
  onLeft,
}: {
  readonly error: Error;
  readonly query: URLSearchParams;
  /** The previously open scenario, which the user can return to. */
  readonly had: Scenario | undefined;
  readonly onLeft: () => void;
}) {
  const failedQuery = useRef(query);
  useEffect(() => {
    if (query !== failedQuery.current) onLeft();
  }, [query, onLeft]);
  const requested = openLink(queryToLink(query, parseLessonQuery(query)?.defaultPreset));
  const isDifferentScenario = had && !(requested.ok && isSameScenario(requested.value.scenario, had));
  const backHref = isDifferentScenario && createLink(had);
  const repository = getRepositoryLinks();
  return (
    <ErrorMessage
      title="This run can’t start, because of a mistake in Lockstep."
      details={error.message}
      actions={
        <>
          {backHref && (
            <LinkButton kind="primary" href={backHref}>{`Back to “${had.title}”, as you left it`}</LinkButton>
          )}
          <LinkButton kind={backHref ? 'quiet' : 'primary'} href="#/">
            Go to the start page
          </LinkButton>
          {repository && <LinkButton href={repository.newIssue(location.href)}>Report this problem</LinkButton>}
        </>
      }
    >
      <p>Your own runs have not changed.</p>
    </ErrorMessage>
  );
}
