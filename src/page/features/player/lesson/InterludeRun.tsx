import { INTERLUDE_TITLES } from '../../presenter/interludes.ts';
import type { Interlude } from '../../presenter/notesProtocol.ts';
import { useSession } from '../../session/useSession.ts';
import { useRunKey } from '../guide/useRunKey.ts';
import { OtherRun, type OtherRunProps } from './OtherRun.tsx';

/** A run that the facilitator has put between two steps. */
export function InterludeRun({ interlude, ...props }: OtherRunProps & { readonly interlude: Interlude }) {
  const code = useSession(({ scenario }) => scenario.code);
  const text =
    interlude === 'vote' ? (
      <p>
        The run stops whenever a server is asked for its vote. Compare the two logs and decide how your server votes.
      </p>
    ) : (
      <>
        <p>The decisions in this run come from this rule.</p>
        {code !== undefined && (
          <pre data-wide="" translate="no">
            {code.trim()}
          </pre>
        )}
      </>
    );
  return <OtherRun key={useRunKey()} {...props} intro={{ title: INTERLUDE_TITLES[interlude], text }} />;
}
