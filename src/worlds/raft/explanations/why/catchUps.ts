import { formatCounted } from '#common/format/format.ts';
import { findSlowLinks } from '#engine/narration/activeFaults.ts';
import { cite } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { CatchUp } from '../../model/metrics/catchUps.ts';
import type { RaftHistory, RaftReason } from '../../model/types.ts';
import { getInstalledSnapshots } from '../stuckFollowers.ts';

export function explainStuckFollower(catchUp: CatchUp, run: RaftHistory): RaftReason {
  const { follower, leader, lag, stuckBy } = catchUp;
  const [slowLink] = [...findSlowLinks(leader, follower, run), ...findSlowLinks(follower, leader, run)];
  const link = `The link between ${run.name(leader)} and ${run.name(follower)}`;
  const behind = `${run.capitalisedName(follower)} is ${formatCounted(lag, 'entry', 'entries')} behind`;
  return {
    kind: 'trouble',
    question: `Why can’t ${run.name(follower)} catch up?`,
    sentences: [
      slowLink && cite(`${link} became slow ${timeLink(slowLink)}.`, slowLink),
      ...(stuckBy === 'snapshots'
        ? explainSnapshotLoop(catchUp, behind, run)
        : [cite(`${behind}, and new entries arrive faster than ${run.name(leader)} can send them to it.`)]),
    ],
  };
}

function explainSnapshotLoop(catchUp: CatchUp, behind: string, run: RaftHistory): RaftReason['sentences'] {
  const installed = getInstalledSnapshots(catchUp, run);
  const last = installed.at(-1);
  const received = last && `, although it got ${formatCounted(installed.length, 'snapshot')}`;
  const compaction = run.last('snapshotTaken', ({ address }) => address === catchUp.leader);
  return [
    cite(`${behind}${received ?? ''}.`, ...installed),
    cite(
      `While a snapshot is on its way, ${run.name(catchUp.leader)} deletes entries that ${run.name(catchUp.follower)} will need next. So it has to send another snapshot.`,
      compaction,
    ),
  ];
}
