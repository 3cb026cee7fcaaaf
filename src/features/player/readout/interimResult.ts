import type { TwinResult } from '../../../forks/twin/twin.ts';
import { describeFigure, formatOutcome, isFelt, type Period, readFigure } from '../../../playback/scoreboard.ts';
import type { Outcome } from '../../../worlds/shared/picture/outcome.ts';

/** One meter's figure with the latest change and without it. It stands in for a verdict until there is one. */
export type InterimResult = { readonly outcome: Outcome; readonly withChange: number; readonly without: number };

/** A fix is measured by what it's meant to change, and anything else by what it has changed. */
function listCandidates({ differences }: TwinResult, harm: Outcome | undefined): TwinResult['differences'] {
  const aims = differences.filter(({ isAim }) => isAim);
  if (aims.length === 0) return differences.filter(({ isKnownCost, gain }) => isKnownCost || gain > 0);
  const feltByClients = aims.filter(({ outcome }) => isFelt(outcome));
  return harm || feltByClients.length > 0 ? feltByClients : aims;
}

/** `harm` is the clients' worst trouble, and `all` is the period that the meters count. */
export function readInterimResult(twin: TwinResult, harm: Outcome | undefined, all: Period): InterimResult {
  const { differences, samples, twinSamples } = twin;
  const read = ({ outcome }: { readonly outcome: Outcome }): InterimResult => ({
    outcome,
    withChange: readFigure(outcome, { ...all, to: samples.at(-1)! }),
    without: readFigure(outcome, { ...all, to: twinSamples.at(-1)! }),
  });
  const candidates = listCandidates(twin, harm).map(read);
  return (
    candidates.find(({ outcome }) => outcome === harm) ??
    candidates.find(({ withChange, without }) => withChange + without > 0) ??
    candidates[0] ??
    // A setup's first outcome is the work done.
    read({ outcome: harm ?? differences[0]!.outcome })
  );
}

/** "so far, 12 timeouts with it and 12 without", and two shorter forms. `change` is the "it". */
export function describeInterimResult({ outcome, withChange, without }: InterimResult, change: string) {
  const own = `${describeFigure(outcome, withChange)} with ${change}`;
  const other = `${formatOutcome(outcome, without)} without`;
  const when = outcome.limit === undefined ? 'so far' : 'right now';
  return {
    full: `${when}, ${own} and ${other}`,
    short: `${own}, ${other}`,
    bare: `${formatOutcome(outcome, withChange)} with ${change}, ${other}`,
  };
}
