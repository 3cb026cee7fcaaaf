import { useEffect, useState } from 'react';
import { findStep, getLessonPath } from '#engine/curriculum/lessonPath.ts';
import type { Step } from '#engine/curriculum/step.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { readLessonPlace } from '../../../state/customLessonPlace.ts';
import { saveLesson } from '../../../state/savedLessons.ts';
import { Button, ErrorMessage, Lazy, PlayIcon, UpdateGate } from '../../../ui/index.ts';
import { usePageTitle } from '../../../ui/usePageTitle.ts';
import { UntrustedMarkup } from '../../lessons/parts/LessonMarkup.tsx';
import { useStepScenario } from '../../lessons/stepRun.ts';
import { getCustomContent } from './adaptCustomLesson.ts';
import { CustomCardList, CustomLessonHeader } from './CustomCardList.tsx';
import styles from './CustomLesson.module.css';
import { openCard } from './customCards.ts';
import { getCardOfStep } from './customSteps.ts';
import { UnsavedLesson } from './UnsavedLesson.tsx';
import { useRequestedLesson } from './useRequestedLesson.ts';

/** Overview page that a link to a custom lesson opens. The player plays its steps. */
export default function CustomLessonPage({
  name,
  query,
}: {
  readonly name: string | undefined;
  readonly query: URLSearchParams;
}) {
  const requested = useRequestedLesson(query, name);
  const [openError, setOpenError] = useState<string>();
  usePageTitle(requested?.parsed.ok ? requested.parsed.value.title : undefined);
  useEffect(() => {
    if (requested?.parsed.ok && !query.has('kept')) saveLesson({ key: requested.key, lesson: requested.parsed.value });
  }, [requested, query]);
  useEffect(() => {
    const stepId = query.get('step');
    if (stepId === null || !requested?.parsed.ok) return;
    // Otherwise Back would return to this entry, and be sent forward again.
    history.replaceState(history.state, '', location.hash.replace(/[?&]step=[^&]*$/, ''));
    const position = { key: requested.key, card: getCardOfStep(stepId), stepId };
    openCard(requested.parsed.value, position).then(setOpenError, (error: Error) => setOpenError(error.message));
  }, [requested, query]);
  if (requested === undefined)
    return (
      <p role="status" className={styles.page}>
        Loading the lesson …
      </p>
    );
  const { key, parsed } = requested;
  if (!parsed.ok)
    return (
      <div className={styles.page}>
        <UpdateGate>
          <ErrorMessage title="This lesson can’t be opened.">
            <p>{asSentence(parsed.problem.sentence)}</p>
          </ErrorMessage>
        </UpdateGate>
      </div>
    );
  const open = (card: number, stepId?: string) =>
    openCard(parsed.value, { key, card, ...(stepId && { stepId }) }).then(setOpenError, (error: Error) =>
      setOpenError(error.message),
    );
  return (
    <article className={`${styles.customLesson} ${styles.page}`}>
      <CustomLessonHeader lesson={parsed.value} />
      <UnsavedLesson saved={{ key, lesson: parsed.value }} />
      <div className={styles.buttons}>
        <Button kind="primary" icon={<PlayIcon />} onClick={() => open(0)}>
          Begin
        </Button>
        <Lazy name="the lesson" module={getCustomContent(parsed.value)} silent>
          {(content) => {
            const { step, index = 0 } = findStep(getLessonPath(content), readLessonPlace(key)) ?? {};
            const resume = () => step && open(getCardOfStep(step.id), step.id);
            return index > 0 && <Button onClick={resume}>{`Continue at step ${index + 1}`}</Button>;
          }}
        </Lazy>
      </div>
      <Lazy name="the lesson" module={getCustomContent(parsed.value)}>
        {(content) => (
          <CustomCardList content={content} count={content.cards.length} onOpen={open}>
            {(card) => <Introduction step={content.cards[card]!.steps[0]!} />}
          </CustomCardList>
        )}
      </Lazy>
      {openError && <p role="alert">{`This step can’t be opened: ${asSentence(openError)}`}</p>}
    </article>
  );
}

/** What the author says before a run. */
function Introduction({ step }: { readonly step: Step }) {
  const run = useStepScenario(step);
  return (
    step.kind === 'run' &&
    step.isUntrusted && (
      <UntrustedMarkup run={run} lang={step.lang}>
        {step.say}
      </UntrustedMarkup>
    )
  );
}
