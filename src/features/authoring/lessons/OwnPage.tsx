import { useEffect, useState } from 'react';
import { asSentence } from '../../../simulation/scenarios/validation.ts';
import { keepLesson } from '../../../state/kept.ts';
import { Button, PlayIcon, Trouble } from '../../../ui/index.ts';
import { useAskedLesson } from './asked.ts';
import { openCard } from './cards.ts';
import styles from './Own.module.css';
import { OwnHead, OwnList } from './OwnList.tsx';

/** What a link to somebody's lesson opens: its list. From there on it stands beside each run. */
export default function OwnPage({
  name,
  query,
}: {
  readonly name: string | undefined;
  readonly query: URLSearchParams;
}) {
  const asked = useAskedLesson(query, name);
  const [trouble, setTrouble] = useState<string>();
  useEffect(() => {
    if (asked?.read.ok && !query.has('kept')) keepLesson({ key: asked.key, lesson: asked.read.value });
  }, [asked, query]);
  if (asked === undefined)
    return (
      <p role="status" className={styles.page}>
        Loading the lesson …
      </p>
    );
  const { key, read } = asked;
  if (!read.ok)
    return (
      <div className={styles.page}>
        <Trouble title="This lesson can’t be opened.">
          <p>{asSentence(read.problem.sentence)}</p>
        </Trouble>
      </div>
    );
  const open = (card: number) =>
    openCard(read.value, { key, card }).then(setTrouble, (error: Error) => setTrouble(error.message));
  return (
    <article className={`${styles.own} ${styles.page}`} lang={read.value.lang}>
      <OwnHead lesson={read.value} />
      <div className={styles.buttons}>
        <Button kind="primary" icon={<PlayIcon />} onClick={() => open(0)}>
          Begin
        </Button>
      </div>
      <OwnList lesson={read.value} onOpen={open} />
      {trouble && <p role="alert">{`This card can’t be opened: ${asSentence(trouble)}`}</p>}
    </article>
  );
}
