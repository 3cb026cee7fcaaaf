import { useEffect, useRef, useState } from 'react';
import { isFromLink, type KeptLesson } from '../../../state/kept.ts';
import { setLessonPosition } from '../../../state/lessonPosition.ts';
import { Button, ChevronLeftIcon, PlayIcon, PlusIcon, Select, StatusLine, useIsPhone } from '../../../ui/index.ts';
import { UndoIcon } from '../../panels/actionIcons.tsx';
import { setOpenDrawer } from '../../panels/drawerStore.ts';
import { useSession, useTheSession } from '../../panels/useSession.ts';
import { AuthorTools } from './AuthorTools.tsx';
import { cardOf } from './cards.ts';
import { EditCard } from './EditCard.tsx';
import { FromWorkshop } from './FromWorkshop.tsx';
import styles from './Own.module.css';
import { OwnHead, OwnList } from './OwnList.tsx';
import { type OwnWork, useOwnLesson } from './useOwnLesson.ts';

/** A lesson of one's own beside the run, or somebody else's: its cards, and what one can do with them. */
export function OwnColumn({ onClose }: { readonly onClose: () => void }) {
  const work = useOwnLesson();
  const { kept, here, isOwn, said, before, undo, deleted, bringBack } = work;
  const undoing = useRef<HTMLButtonElement>(null);
  // The keys go on at the way back, where the button that was pressed has gone.
  useEffect(() => {
    if ((before || deleted) && document.activeElement === document.body)
      undoing.current?.focus({ preventScroll: true });
  }, [before, deleted]);
  return (
    <div className={styles.own}>
      <div className={styles.buttons}>
        <Button size="small" icon={<ChevronLeftIcon />} onClick={onClose}>
          The workshops
        </Button>
        {kept.length > (here ? 1 : 0) && (
          <Select
            label="Your lessons"
            hideLabel
            value={here?.key ?? ''}
            options={[
              ...(here ? [] : [{ value: '', label: 'Your lessons …' }]),
              ...kept.map((one) => ({ value: one.key, label: nameOf(one) })),
            ]}
            onChange={(key) => setLessonPosition({ key })}
          />
        )}
      </div>
      {here === undefined ? (
        <>
          <h2 className={styles.title}>Make a lesson</h2>
          <p>
            A lesson is a list of runs with your words. Add the run that stands on the stage, then open another one and
            add that, too. Or begin with what a workshop has.
          </p>
        </>
      ) : (
        <OwnHead lesson={here.lesson} />
      )}
      <Work work={work} />
      {isOwn && here && <AuthorTools work={work} />}
      {!isOwn && (
        <Button size="small" onClick={work.copy}>
          Make it yours, and change it
        </Button>
      )}
      <div className={styles.buttons}>
        <StatusLine>{said}</StatusLine>
        {before && (
          <Button ref={undoing} size="small" icon={<UndoIcon />} onClick={undo}>
            Undo
          </Button>
        )}
        {deleted && (
          <Button ref={before ? undefined : undoing} size="small" icon={<UndoIcon />} onClick={bringBack}>
            {`Bring back “${deleted.lesson.title}”`}
          </Button>
        )}
      </div>
    </div>
  );
}

/** One's own and the copy that came back by a link may have the same title. */
const nameOf = (kept: KeptLesson): string =>
  isFromLink(kept) ? `${kept.lesson.title} (from ${kept.lesson.by ?? 'a link'})` : kept.lesson.title;

/** The cards, and for their author what is done with the one on the stage. */
function Work({ work: { here, card, isOwn, open, change, changeCards } }: { readonly work: OwnWork }) {
  const session = useTheSession();
  const isPhone = useIsPhone();
  const scenario = useSession((state) => state.scenario);
  /** The card whose words are being written. */
  const [written, write] = useState<number>();
  const cards = here?.lesson.cards ?? [];
  // On a phone the words of a card lie over its run; words alone have none.
  const shown = card === undefined ? undefined : cards[card];
  const hasStage = isPhone && (typeof shown === 'string' || shown?.run !== undefined);
  const addHere = (one: (typeof cards)[number]) => {
    const at = card === undefined ? cards.length : card + 1;
    changeCards(cards.toSpliced(at, 0, one), at);
    write(at);
  };
  return (
    <>
      {here && (
        <OwnList lesson={here.lesson} current={card} onOpen={open}>
          {card !== undefined && (
            <>
              {isOwn && written === card && (
                <EditCard
                  cards={cards}
                  at={card}
                  runHere={() => cardOf(session.getState().scenario)}
                  onWrite={(next) => change({ cards: cards.with(card, next) }, card)}
                  onChange={(next, at) => {
                    write(at);
                    changeCards(next, at);
                  }}
                />
              )}
              <div className={styles.buttons}>
                {hasStage && (
                  <Button size="small" kind="primary" icon={<PlayIcon />} onClick={() => setOpenDrawer(undefined)}>
                    To the run
                  </Button>
                )}
                {card < cards.length - 1 && (
                  <Button
                    size="small"
                    kind={hasStage ? undefined : 'primary'}
                    icon={hasStage ? undefined : <PlayIcon />}
                    onClick={() => open(card + 1)}
                  >
                    Next card
                  </Button>
                )}
                {isOwn && (
                  <>
                    <Button size="small" onClick={() => write(written === card ? undefined : card)}>
                      {written === card ? 'Done' : 'Change this card'}
                    </Button>
                    <Button
                      size="small"
                      kind="danger"
                      onClick={() => {
                        write(undefined);
                        changeCards(cards.toSpliced(card, 1), undefined, 'The card is removed.');
                      }}
                    >
                      Remove
                    </Button>
                  </>
                )}
              </div>
            </>
          )}
        </OwnList>
      )}
      {isOwn && (
        <div className={styles.buttons}>
          <Button size="small" icon={<PlusIcon />} onClick={() => addHere(cardOf(scenario))}>
            Add this run
          </Button>
          <Button size="small" onClick={() => addHere({ say: 'Your words' })}>
            Add words
          </Button>
          <FromWorkshop onTake={(more) => changeCards(cards.toSpliced((card ?? cards.length) + 1, 0, ...more), card)} />
        </div>
      )}
    </>
  );
}
