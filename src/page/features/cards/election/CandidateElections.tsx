import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Election } from '#worlds/raft/explanations/electionCard/election.ts';
import { openCard } from '../../session/cards/openCard.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { describeResult } from './descriptions.ts';
import styles from './ElectionCard.module.css';
import { listElections, readElection } from './readElection.ts';

/** The election's own card pages through the earlier ones. */
const MAX_ELECTIONS = 3;

/** A server's latest attempts since it last won, or else that win. A pre-vote is listed only while it's the latest. */
function listRecentElections(session: Session, address: Address): readonly Election[] {
  const { entryCount, eventCount } = session.getState().frame;
  const elections = listElections(session, address)
    .filter(({ id }) => id <= entryCount)
    .filter(({ data }, index, all) => !data.isPreVote || index === all.length - 1)
    .slice(-MAX_ELECTIONS)
    .flatMap((start) => readElection(session, start, eventCount, 'hasEnded') ?? []);
  const lastWin = elections.findLastIndex(({ ending }) => ending?.kind === 'won');
  return elections.slice(Math.min(lastWin + 1, elections.length - 1));
}

/** Links to a server's recent elections. The server's card re-renders it. */
export default function CandidateElections({ address }: { readonly address: Address }) {
  const session = useSessionStore();
  return listRecentElections(session, address).map((election) => (
    <button
      key={election.start.id}
      type="button"
      className={styles.result}
      title="See each server’s vote"
      onClick={() => openCard(session, { kind: 'election', id: election.start.id })}
    >
      {describeResult(election)}
    </button>
  ));
}
