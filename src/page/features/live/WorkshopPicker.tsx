import { useState } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { getPlanKeys, PLAN_LENGTHS, type Plan, parsePlan } from '#engine/curriculum/plan.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { parseRoute, to } from '../../state/route.ts';
import {
  findStandardLength,
  getStandardSteps,
  type PlannedLesson,
  parseWorkshopAddress,
} from '../../state/workshopAddress.ts';
import { Button, Select } from '../../ui/index.ts';
import { LANGUAGE_OPTIONS, toPlanLanguage } from '../lessons/planOptions.ts';
import { LaptopCheck } from '../package/LaptopCheck.tsx';
import { NO_CLOCK } from '../presenter/lessonClock.ts';
import type { LiveNotes } from '../presenter/notesContext.ts';
import { setLessonClock } from '../presenter/projectorStore.ts';
import { readTabText, writeTabText } from './browserStorage.ts';
import styles from './WorkshopPicker.module.css';

type WorkshopPickerProps = { readonly notes: LiveNotes; readonly onDone: () => void };

/** The option for steps that the trainer has ticked on a run sheet. */
const OWN_STEPS = 'own';

/** Holds a pasted link until its plan begins. */
const LINK_DRAFT_KEY = 'lockstep.planDraft';

/** A whole title, such as “Raft: a queue that survives crashes”, is too long for the field. */
const getLabel = ({ number, title }: Lesson) => `Workshop ${number}: ${title.split(':')[0]}`;

function getSteps(lessonId: string, minutes: string): Plan['steps'] {
  const length = PLAN_LENGTHS.find((candidate) => String(candidate) === minutes);
  return length && getStandardSteps(lessonId, length);
}

/** The plan in a link to a workshop or to its run sheet, from any site. */
function findLinkedPlan(link: string): PlannedLesson | undefined {
  const route = parseRoute(link.slice(link.indexOf('#') + 1).trim());
  if (route.page === 'unknown') {
    const address = parseWorkshopAddress(/^\/workshop\/(.+)/i.exec(route.path)?.[1] ?? '');
    return 'plan' in address ? address : undefined;
  }
  const id = route.page === 'lesson' || route.page === 'run-sheet' ? route.lesson : undefined;
  const lesson = lessons.find((candidate) => candidate.id === id);
  return lesson && { id: lesson.id, plan: parsePlan(route.query) };
}

/** Opens a workshop with its plan, or one of the trainer's own lessons. What is already open stays at its step. */
export function WorkshopPicker({ notes, onDone }: WorkshopPickerProps) {
  const options = [
    ...lessons.map((lesson) => ({ value: lesson.id, label: getLabel(lesson) })),
    ...notes.getState().lessons.map(({ id, title }) => ({ value: id, label: title, group: 'Your own lessons' })),
  ];
  const shown = usePositionStore((state) => state.shown);
  const open = options.some(({ value }) => value === shown?.lesson) ? shown : undefined;
  const [link, showLink] = useState(() => readTabText(LINK_DRAFT_KEY));
  const [picked, setPicked] = useState(() => (link ? findLinkedPlan(link) : undefined));
  const [isLinkSaved, setLinkSaved] = useState(true);
  const pick = picked ?? { id: open?.lesson ?? options[0]!.value, plan: open?.plan ?? {} };
  const { id, plan } = pick;
  const isWorkshop = lessons.some((lesson) => lesson.id === id);
  const isOpen = id === open?.lesson && getPlanKeys(plan).join() === getPlanKeys(open.plan).join();
  const length = String((link === undefined && findStandardLength(pick)) || OWN_STEPS);
  const isLinkInvalid = link !== undefined && findLinkedPlan(link) === undefined;

  function setLink(text: string | undefined): void {
    showLink(text);
    setLinkSaved(writeTabText(LINK_DRAFT_KEY, text || undefined));
  }

  function choose(lessonId: string, minutes: string): void {
    setLink(undefined);
    setPicked({ id: lessonId, plan: { ...plan, steps: getSteps(lessonId, minutes) } });
  }

  function paste(text: string): void {
    setLink(text);
    setPicked(findLinkedPlan(text) ?? pick);
  }

  function confirm(): void {
    setLink(undefined);
    onDone();
    if (isOpen) return;
    setLessonClock(NO_CLOCK);
    notes.execute({ do: 'goTo', lesson: id, plan });
  }
  return (
    <div className={styles.picker}>
      <Select label="Workshop" hideLabel value={id} options={options} onChange={(other) => choose(other, length)} />
      {isWorkshop && (
        <div className={styles.row}>
          <Select
            label="Length"
            hideLabel
            value={length}
            options={[
              ...PLAN_LENGTHS.map((minutes) => ({ value: String(minutes), label: `${minutes} minutes` })),
              { value: OWN_STEPS, label: 'Your own steps' },
            ]}
            onChange={(minutes) => (minutes === OWN_STEPS ? setLink('') : choose(id, minutes))}
          />
          <Select
            label="Language"
            hideLabel
            value={plan.language ?? 'typescript'}
            options={LANGUAGE_OPTIONS}
            onChange={(language) => setPicked({ id, plan: { ...plan, language: toPlanLanguage(language) } })}
          />
        </div>
      )}
      {link !== undefined && (
        <div className={styles.link}>
          <label>
            Your plan’s link
            <input type="text" value={link} onChange={(event) => paste(event.target.value)} />
          </label>
          <p role="status">
            {link.trim() !== '' && isLinkInvalid && 'That link names no workshop. '}
            {link !== '' && !isLinkSaved && 'This browser can’t keep the link across a reload. '}
            Copy it from the{' '}
            <a href={to.runSheet(id, plan)} target="_blank" rel="noopener">
              run sheet
            </a>
            .
          </p>
        </div>
      )}
      <Button kind="primary" disabled={isLinkInvalid} onClick={confirm}>
        {isOpen ? 'Continue' : 'Begin'}
      </Button>
      {isWorkshop && plan.language === 'csharp' && <LaptopCheck lessonId={id} />}
    </div>
  );
}
