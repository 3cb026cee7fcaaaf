import { useState } from 'react';
import { withEstimates } from '#engine/curriculum/csharpEstimates.ts';
import { getLessonPath, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { PLAN_LENGTHS, type Plan } from '#engine/curriculum/plan.ts';
import { describeAdditions, describeRemovals } from '#engine/curriculum/planNotices.ts';
import { findPlanLength, getPlanSteps, type ResolvedPlan, resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { getSchedule } from '#engine/curriculum/schedule.ts';
import { getStages } from '#engine/curriculum/stages.ts';
import { listDependants, listPlannableSteps } from '#engine/curriculum/stepNeeds.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { LANGUAGE_OPTIONS, toPlanLanguage } from '../../../features/lessons/planOptions.ts';
import { Checkbox, formatCounted, Segmented, StatusLine } from '../../../ui/index.ts';
import page from '../page.module.css';
import styles from './PlanEditor.module.css';

type PlanEditorProps = {
  readonly whole: WorkshopContent;
  readonly resolved: ResolvedPlan;
  /** What the link asked for, but doesn't get. */
  readonly problems: readonly string[];
  readonly onChange: (plan: Plan) => void;
};

const LENGTH_OPTIONS = PLAN_LENGTHS.map((length) => ({ value: String(length), label: `${length} min` }));

/** Lets a trainer choose a workshop's steps and the room's language. */
export function PlanEditor({ whole, resolved, problems, onChange }: PlanEditorProps) {
  const { plan, content, additions } = resolved;
  const [remark, setRemark] = useState('');
  const { main } = getLessonPath(content);
  const ids = main.map(({ step }) => step.id);
  const estimated = withEstimates(whole, plan.language);
  const plannable = listPlannableSteps(estimated);

  function choose(steps: Plan['steps'], reason = ''): void {
    const next = resolvePlan(whole, { ...plan, steps });
    setRemark(reason || describeAdditions(next.additions));
    onChange(next.plan);
  }

  function remove({ step }: PlacedStep): void {
    const dependants = listDependants(getLessonPath(whole), step.id).filter(({ id }) => ids.includes(id));
    const rest = ids.filter((id) => id !== step.id && !dependants.some((dependant) => dependant.id === id));
    if (rest.length === 0) setRemark('That would leave no step, so tick another one first.');
    else choose(rest, describeRemovals(step, dependants));
  }

  /** Several optional steps are called “The fix”. */
  function getLabel({ step, detour }: PlacedStep): string {
    const isAmbiguous = plannable.some((other) => other.step !== step && other.step.title === step.title);
    const origin = isAmbiguous ? getLessonPath(whole).all.get(detour?.from ?? '') : undefined;
    return origin ? `${step.title} (after “${origin.step.title}”)` : step.title;
  }

  const renderStep = (placed: PlacedStep) => (
    <li key={placed.step.id} className={styles.step}>
      <Checkbox
        label={getLabel(placed)}
        checked={ids.includes(placed.step.id)}
        onChange={(isTicked) => (isTicked ? choose([...ids, placed.step.id]) : remove(placed))}
      />
      <span className={styles.minutes}>{`${placed.step.minutes} min`}</span>
    </li>
  );

  const schedule = getSchedule(main);
  const total = `${formatCounted(main.length, 'step')}, ${formatCounted(schedule.at(-1)!.toMinute, 'minute')}`;
  const hasBreak = schedule.some(({ isBeforeBreak }) => isBeforeBreak);
  return (
    <section className={styles.editor} aria-label="Your plan">
      <h2 className={page.heading}>Your plan</h2>
      <div className={page.row}>
        <Segmented
          label="Your slot"
          value={String(findPlanLength(whole, plan))}
          options={LENGTH_OPTIONS}
          onChange={(value) => choose(getPlanSteps(whole, PLAN_LENGTHS.find((length) => String(length) === value)!))}
        />
        <Segmented
          label="The room writes"
          value={plan.language ?? 'typescript'}
          options={LANGUAGE_OPTIONS}
          onChange={(value) => onChange({ ...plan, language: toPlanLanguage(value) })}
        />
      </div>
      <StatusLine className={styles.status}>
        <strong>{`${total}${hasBreak ? ' with a break' : ''}.`}</strong>{' '}
        {[...problems, describeAdditions(additions) || remark].join(' ')}
      </StatusLine>
      <div className={styles.stages}>
        {getStages(getLessonPath(estimated)).map(({ id, title, steps }) => {
          const optional = plannable.filter(({ stage, detour }) => stage === id && detour);
          const tickedCount = optional.filter(({ step }) => ids.includes(step.id)).length;
          return (
            <fieldset key={id}>
              <legend className={page.label}>{title}</legend>
              <ul>{steps.map(renderStep)}</ul>
              {optional.length > 0 && (
                <details>
                  <summary>
                    {formatCounted(optional.length, 'optional step')}
                    {tickedCount > 0 && `, ${tickedCount} ticked`}
                  </summary>
                  <ul>{optional.map(renderStep)}</ul>
                </details>
              )}
            </fieldset>
          );
        })}
      </div>
    </section>
  );
}
