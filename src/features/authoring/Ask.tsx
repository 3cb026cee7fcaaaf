import { useId, useState } from 'react';
import type { Answer } from '../../simulation/scenarios/types.ts';
import { Button, Dialog } from '../../ui/index.ts';
import { useTheSession } from '../panels/useSession.ts';
import styles from './Ask.module.css';
import { keepOwnName, ownName, signed } from './own.ts';
import { plain } from './plain.ts';

const ANSWERS = 3;

/** The title, and a question with its answers: what others read before they play this run. */
export function Ask({ onClose }: { readonly onClose: () => void }) {
  const session = useTheSession();
  const { scenario } = session.getState();
  const given = scenario.answers ?? [];
  const [title, setTitle] = useState(scenario.title);
  const [question, setQuestion] = useState(scenario.question ?? '');
  const [texts, setTexts] = useState(() =>
    Array.from({ length: Math.max(ANSWERS, given.length) }, (_, at) => given[at]?.text ?? ''),
  );
  const [chosen, choose] = useState(() =>
    Math.max(
      0,
      given.findIndex((answer) => answer.right),
    ),
  );
  const [because, setBecause] = useState(given.find((answer) => answer.right)?.because ?? '');
  const [name, setName] = useState(ownName);
  const group = useId();

  const asks = question.trim() !== '';
  const isWhole = texts[chosen]!.trim() !== '' && texts.filter((text) => text.trim() !== '').length >= 2;
  const trouble =
    title.trim() === ''
      ? 'The run needs a title.'
      : asks && !isWhole
        ? 'A question needs two answers, and the right one.'
        : undefined;

  const finish = () => {
    keepOwnName(plain(name));
    const answers = texts.flatMap((text, at): readonly Answer[] => {
      const right = at === chosen && { right: true as const, ...(plain(because) && { because: plain(because) }) };
      return plain(text) === '' ? [] : [{ text: plain(text), ...right }];
    });
    const words = { ...signed(), title: plain(title) };
    const isSame = asks
      ? plain(question) === scenario.question && JSON.stringify(answers) === JSON.stringify(scenario.answers)
      : scenario.question === undefined;
    if (isSame) session.getState().write(words);
    else
      session.getState().open({
        ...scenario,
        ...words,
        question: asks ? plain(question) : undefined,
        answers: asks ? answers : undefined,
        // The library says when its own question is answered, and where to look. Another one is answered when the run has ended.
        ...(plain(question) !== scenario.question && { shownWhen: undefined, watch: undefined }),
      });
    onClose();
  };
  const field = (label: string, value: string, set: (value: string) => void, most: number) => (
    <label className={styles.field}>
      {label}
      <input value={value} maxLength={most} onChange={({ target }) => set(target.value)} />
    </label>
  );
  return (
    <Dialog
      title="What people read first"
      onClose={onClose}
      actions={
        <Button kind="primary" disabled={trouble !== undefined} onClick={finish}>
          Show it
        </Button>
      }
    >
      <div className={styles.fields}>
        {field('Title', title, setTitle, 200)}
        {field('Question, to bet on before it plays', question, setQuestion, 600)}
        {asks && (
          <fieldset className={styles.answers}>
            <legend>Answers. Choose the right one.</legend>
            {texts.map((text, at) => (
              <div key={at} className={styles.answer}>
                <input
                  type="radio"
                  name={group}
                  checked={chosen === at}
                  aria-label={`Answer ${at + 1} is right`}
                  onChange={() => choose(at)}
                />
                <input
                  aria-label={`Answer ${at + 1}`}
                  value={text}
                  maxLength={300}
                  onChange={({ target }) => setTexts(texts.with(at, target.value))}
                />
              </div>
            ))}
            {field('Why it is right', because, setBecause, 600)}
          </fieldset>
        )}
        {field('Your name, or your team’s', name, setName, 60)}
        {trouble && <p role="status">{trouble}</p>}
      </div>
    </Dialog>
  );
}
