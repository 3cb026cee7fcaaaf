import { type ReactNode, useState } from 'react';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { openTabLink } from '../../state/links.ts';
import { LONG_RUN_KEY } from '../../state/longRuns.ts';
import { type OpenLinkResult, openLongRun } from '../../state/openLink.ts';
import { queryToLink } from '../../state/queryLink.ts';
import { Lazy } from '../../ui/index.ts';

export function openAddress(query: URLSearchParams): OpenLinkResult {
  const longRunId = query.get(LONG_RUN_KEY);
  return longRunId === null ? openTabLink(queryToLink(query)) : openLongRun(longRunId);
}

type Props = { open(): OpenLinkResult; children(result: Checked<OpenedLink>): ReactNode };

/** Opens a run once, and loads its world first if needed. Another run needs another `key`. */
export function WithWorld({ open, children }: Props) {
  const [result] = useState(open);
  if (result.ok !== undefined) return children(result);
  return (
    <Lazy name={result.missingWorld.name} module={result.missingWorld}>
      {() => <WithWorld open={open}>{children}</WithWorld>}
    </Lazy>
  );
}
