import { useEffect, useEffectEvent } from 'react';
import { create } from 'zustand';
import type { Step } from '#engine/curriculum/step.ts';
import type { CustomLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { type JsonObject, sortedJson } from '#engine/simulation/scenarios/json.ts';
import { SCENARIO_KEYS } from '#engine/simulation/scenarios/keys.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isFromLink, readLessons, saveLesson } from '../../../state/savedLessons.ts';
import { differsFromBaseline } from '../../../state/scenarioChanges.ts';
import { findStepScenario, useStepScenario } from '../../lessons/stepRun.ts';
import { isVersionOf } from '../../lessons/stepVersion.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { createCustomCard } from './customCards.ts';
import { getCardOfStep } from './customSteps.ts';

/** The author's last change to a step's run. It may be a trial, or the start of another step, so it waits for them. */
type RunChange = { readonly key: string; readonly title: string; readonly from: JsonObject; readonly to: JsonObject };

const useRunChange = create<{ readonly change?: RunChange | undefined }>(() => ({}));

export const discardRunChange = (): void => useRunChange.setState({ change: undefined });

const RUN_FIELDS: readonly string[] = ['seed', 'parameters', 'script', 'start', 'rule', 'code', 'compare'];

/** The length counts as neither, because it grows as a run plays on. */
function classifyEdit(before: Scenario, after: Scenario): 'run' | 'text' | undefined {
  const changed = SCENARIO_KEYS.filter((key) => key !== 'untilMs' && before[key] !== after[key]);
  if (changed.length === 0) return undefined;
  return changed.some((key) => RUN_FIELDS.includes(key)) ? 'run' : 'text';
}

/** Saves the text that is written to the run of a step in the user's own lesson, and remembers other changes to it. */
export function useStepEdits(key: string, step: Step): void {
  const session = useSessionStore();
  const stepScenario = useStepScenario(step);
  const onEdit = useEffectEvent((before: Scenario, after: Scenario) => {
    const edit = classifyEdit(before, after);
    const saved = edit && readLessons().find((candidate) => candidate.key === key);
    if (!saved || isFromLink(saved) || !stepScenario || !isVersionOf(after, stepScenario)) return;
    const { lesson } = saved;
    const at = getCardOfStep(step.id);
    const card = lesson.cards[at];
    if (typeof card !== 'object' || card.run === undefined) return;
    const { run } = createCustomCard(after, lesson);
    if (edit === 'run') {
      const isChanged = differsFromBaseline(stepScenario, after) || after.script.length !== stepScenario.script.length;
      return useRunChange.setState({
        change: isChanged ? { key, title: step.title, from: card.run, to: run } : undefined,
      });
    }
    // Half-typed text may be invalid, and would turn the step into an error message.
    if (findStepScenario({ preset: step.preset, own: run }) === undefined) return;
    saveLesson({ key, lesson: { ...lesson, cards: lesson.cards.with(at, { ...card, run }) } }, 'edit');
  });
  useEffect(
    () =>
      session.subscribe(({ opened, scenario }, previous) => {
        if (opened === previous.opened && scenario !== previous.scenario) onEdit(previous.scenario, scenario);
      }),
    [session],
  );
}

/** The card whose run was changed, and that run, unless the lesson has it by now. */
export function useUnsavedRun(key: string, { cards }: CustomLesson) {
  const { change } = useRunChange();
  if (change?.key !== key) return undefined;
  const runs = cards.map((card) => (typeof card === 'object' ? sortedJson(card.run ?? null) : undefined));
  const at = runs.indexOf(sortedJson(change.from));
  return at < 0 || runs.includes(sortedJson(change.to)) ? undefined : { at, title: change.title, run: change.to };
}
