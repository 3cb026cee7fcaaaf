import { useEffect, useRef } from 'react';
import { isSameScenario } from '../../simulation/scenarios/scenario.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { linkOf } from '../../state/address.ts';
import { lessonOf } from '../../state/lessonOf.ts';
import { openLink } from '../../state/opening.ts';
import { linkTextOf } from '../../state/queryLink.ts';
import { getRepositoryLinks } from '../../state/repository.ts';
import { LinkButton, Trouble } from '../../ui/index.ts';

/** In place of a run that stopped with an error while it started. It leaves with its address. */
export function CantStart({
  error,
  query,
  had,
  onLeft,
}: {
  readonly error: Error;
  readonly query: URLSearchParams;
  /** The run that this page had before, which is still there. */
  readonly had: Scenario | undefined;
  readonly onLeft: () => void;
}) {
  const failed = useRef(query);
  useEffect(() => {
    if (query !== failed.current) onLeft();
  }, [query, onLeft]);
  const asked = openLink(linkTextOf(query, lessonOf(query)?.startsWith));
  const isElsewhere = had && !(asked.ok && isSameScenario(asked.value.scenario, had));
  const back = isElsewhere && linkOf(had);
  const repository = getRepositoryLinks();
  return (
    <Trouble
      title="This run can’t start, because of a mistake in Lockstep."
      details={error.message}
      actions={
        <>
          {back && <LinkButton kind="primary" href={back}>{`Back to “${had.title}”, as you left it`}</LinkButton>}
          <LinkButton kind={back ? 'quiet' : 'primary'} href="#/">
            Go to the start page
          </LinkButton>
          {repository && <LinkButton href={repository.newIssue(location.href)}>Report this problem</LinkButton>}
        </>
      }
    >
      <p>Your own runs have not changed.</p>
    </Trouble>
  );
}
