import type { WhySubject } from '#engine/narration/why.ts';
import { listLinkedTimes } from '#engine/narration/wording.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import type { PlaygroundDriver } from '../../support/playground/driver.ts';

/** The steps about an outcome's meter or a subject, each with the entries that it cites and the times that it names. */
export function traceSteps(player: PlaygroundDriver, asked: string | WhySubject) {
  const { scenario, world, viewMicros } = player.state;
  const { entries } = recordRunCached({ ...scenario, untilMs: microsToMs(viewMicros) }, world);
  const outcome = player.playground.outcomes.find(({ id }) => id === asked);
  const answer = player.askWhy(typeof asked === 'string' ? undefined : asked, outcome);
  return (answer?.steps ?? []).map((step) => {
    const cited = step.entryIds.map((entryId) => entries.find(({ id }) => id === entryId)!);
    return { ...step, cited, kinds: cited.map(({ kind }) => kind), times: listLinkedTimes(step.text) };
  });
}
