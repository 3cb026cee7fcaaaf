import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Involvement } from '#worlds/common/picture/playground.ts';
import { listHitKinds } from './actionPhrases.ts';
import type { Action } from './actions.ts';
import type { Case } from './caseSteps.ts';
import { helps } from './effects.ts';
import type { Findings } from './findings.ts';
import { isTrouble } from './harms.ts';
import type { Replays } from './replays.ts';

/** The optional parts of the picture that have nothing to do with a story's findings. */
export function listHiddenParts(replays: Replays, findings: Findings, example: Case | undefined): readonly string[] {
  const involved = gatherInvolvement(replays, findings, example);
  const isInvolved = (needs: Involvement) =>
    (Object.keys(involved) as (keyof Involvement)[]).some((key) =>
      needs[key]?.some((id) => involved[key].includes(id)),
    );
  return Object.entries(replays.run.playground.optionalParts ?? {}).flatMap(([name, needs]) =>
    isInvolved(needs) ? [] : name,
  );
}

function listToldActions(replays: Replays, findings: Findings): readonly Action[] {
  const faults = findings.kind === 'survival' ? findings.faults : findings.cause.actions;
  const remedies = replays.actions.filter(({ kind }) => kind === 'fix' || kind === 'repair');
  return [...faults, ...(findings.otherCause?.actions ?? []), ...remedies];
}

function gatherInvolvement(replays: Replays, findings: Findings, example: Case | undefined): Required<Involvement> {
  const actions = listToldActions(replays, findings);
  const entries = actions.flatMap((action) => action.entries);
  const cure = findings.kind === 'harm' ? findings.failure?.cures.find(helps) : undefined;
  const shownRuns = [replays.actual, ...(cure ? [cure.replay] : [])];
  const troubles = replays.run.playground.outcomes.filter((outcome) =>
    shownRuns.some((replay) => isTrouble(outcome, replays.measure(outcome, replay).amount)),
  );
  return {
    kinds: [
      ...actions.flatMap((action) => listHitKinds(replays, action)),
      ...(example?.addresses ?? []).map((address) => parseAddress(address).kind),
    ],
    commands: entries.map((entry) => entry.do),
    parameters: [
      ...entries.flatMap(({ parameter }) => (parameter === undefined ? [] : String(parameter))),
      ...Object.keys(cure?.fix.changes ?? {}),
      ...(example?.parameters ?? []),
    ],
    outcomes: [findings.outcome, ...troubles].map(({ id }) => id),
  };
}
