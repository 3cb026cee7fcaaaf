import { useEffect, useState } from 'react';
import { asSentence } from '../../../simulation/scenarios/validation.ts';
import { keepLesson } from '../../../state/kept.ts';
import { Button, PlayIcon, Trouble } from '../../../ui/index.ts';
import { useAskedLesson } from './asked.ts';
import { openCard } from './cards.ts';
import styles from './Own.module.css';
import { OwnHead, OwnList } from './OwnList.tsx';

/** Overview page that a link to a custom lesson opens. Once a card is opened, the lesson moves to the sidebar. */
export default function OwnPage({
  name,
  query,
}: {
  readonly name: string | undefined;
  readonly query: URLSearchParams;
}) {
  const requested = useAskedLesson(query, name);
  const [openError, setOpenError] = useState<string>();
  useEffect(() => {
    if (requested?.read.ok && !query.has('kept')) keepLesson({ key: requested.key, lesson: requested.read.value });
  }, [requested, query]);
  if (requested === undefined)
    return (
      <p role="status" className={styles.page}>
        Loading the lesson …
      </p>
    );
  const { key, read } = requested;
  if (!read.ok)
    return (
      <div className={styles.page}>
        <Trouble title="This lesson can’t be opened.">
          <p>{asSentence(read.problem.sentence)}</p>
        </Trouble>
      </div>
    );
  const open = (card: number) =>
    openCard(read.value, { key, card }).then(setOpenError, (error: Error) => setOpenError(error.message));
  return (
    <article className={`${styles.own} ${styles.page}`} lang={read.value.lang}>
      <OwnHead lesson={read.value} />
      <div className={styles.buttons}>
        <Button kind="primary" icon={<PlayIcon />} onClick={() => open(0)}>
          Begin
        </Button>
      </div>
      <OwnList lesson={read.value} onOpen={open} />
      {openError && <p role="alert">{`This card can’t be opened: ${asSentence(openError)}`}</p>}
    </article>
  );
}
