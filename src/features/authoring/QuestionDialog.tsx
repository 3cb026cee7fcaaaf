import { useId } from 'react';
import type { AnswerOption } from '../../simulation/scenarios/types.ts';
import { Button, Dialog } from '../../ui/index.ts';
import { useSessionStore } from '../session/useSession.ts';
import { getAttribution, getAuthorName, saveAuthorName } from './authorName.ts';
import styles from './QuestionDialog.module.css';
import { sanitizeText } from './sanitizeText.ts';
import { useUnsentForm } from './useUnsentForm.tsx';

const MIN_ANSWER_FIELDS = 3;

/** Dialog for editing the title, question and answers that are shown before the run plays. */
export function QuestionDialog({ onClose }: { readonly onClose: () => void }) {
  const session = useSessionStore();
  const { scenario } = session.getState();
  const initialAnswers = scenario.answers ?? [];
  const { fields, change, markSent, warning } = useUnsentForm(
    ['question', scenario.title, scenario.question, initialAnswers],
    {
      title: scenario.title,
      question: scenario.question ?? '',
      texts: Array.from(
        { length: Math.max(MIN_ANSWER_FIELDS, initialAnswers.length) },
        (_, index) => initialAnswers[index]?.text ?? '',
      ),
      correctIndex: Math.max(
        0,
        initialAnswers.findIndex((answer) => answer.right),
      ),
      because: initialAnswers.find((answer) => answer.right)?.because ?? '',
      name: getAuthorName(),
    },
  );
  const { title, question, texts, correctIndex, because, name } = fields;
  const group = useId();

  const hasQuestion = question.trim() !== '';
  const hasValidAnswers = texts[correctIndex]!.trim() !== '' && texts.filter((text) => text.trim() !== '').length >= 2;
  const validationError =
    title.trim() === ''
      ? 'The run needs a title.'
      : hasQuestion && !hasValidAnswers
        ? 'Write at least two answers and choose the right one.'
        : undefined;

  const submit = () => {
    saveAuthorName(sanitizeText(name));
    const answers = texts.flatMap((text, index): readonly AnswerOption[] => {
      const right = index === correctIndex && {
        right: true as const,
        ...(sanitizeText(because) && { because: sanitizeText(because) }),
      };
      return sanitizeText(text) === '' ? [] : [{ text: sanitizeText(text), ...right }];
    });
    const metadata = { ...getAttribution(), title: sanitizeText(title) };
    const isQuestionUnchanged = hasQuestion
      ? sanitizeText(question) === scenario.question && JSON.stringify(answers) === JSON.stringify(scenario.answers)
      : scenario.question === undefined;
    if (isQuestionUnchanged) session.getState().write(metadata);
    else
      session.getState().open({
        ...scenario,
        ...metadata,
        question: hasQuestion ? sanitizeText(question) : undefined,
        answers: hasQuestion ? answers : undefined,
        // `shownWhen` and `watch` belong to the preset's question. A new question is answered at the end of the run.
        ...(sanitizeText(question) !== scenario.question && { shownWhen: undefined, watch: undefined }),
      });
    markSent();
    onClose();
  };
  const field = (label: string, key: 'title' | 'question' | 'because' | 'name', maxLength: number) => (
    <label className={styles.field}>
      {label}
      <input value={fields[key]} maxLength={maxLength} onChange={({ target }) => change({ [key]: target.value })} />
    </label>
  );
  return (
    <Dialog
      title="What people read first"
      onClose={onClose}
      actions={
        <Button kind="primary" disabled={validationError !== undefined} onClick={submit}>
          Show it
        </Button>
      }
    >
      <div className={styles.fields}>
        {field('Title', 'title', 200)}
        {field('Question, to bet on before it plays', 'question', 600)}
        {hasQuestion && (
          <fieldset className={styles.answers}>
            <legend>Answers. Choose the right one.</legend>
            {texts.map((text, index) => (
              <div key={index} className={styles.answer}>
                <input
                  type="radio"
                  name={group}
                  checked={correctIndex === index}
                  aria-label={`Answer ${index + 1} is right`}
                  onChange={() => change({ correctIndex: index })}
                />
                <input
                  aria-label={`Answer ${index + 1}`}
                  value={text}
                  maxLength={300}
                  onChange={({ target }) => change({ texts: texts.with(index, target.value) })}
                />
              </div>
            ))}
            {field('Why it is right', 'because', 600)}
          </fieldset>
        )}
        {field('Your name, or your team’s', 'name', 60)}
        {warning}
        {validationError && <p role="status">{validationError}</p>}
      </div>
    </Dialog>
  );
}
