import { asSentence } from '../../../simulation/scenarios/validation.ts';
import { readLessons } from '../../../state/kept.ts';
import { useLessonPosition } from '../../../state/lessonPosition.ts';
import { useStored } from '../../../state/storage.ts';
import { Button, ChevronRightIcon, useIsPhone } from '../../../ui/index.ts';
import { setOpenDrawer } from '../../panels/drawerStore.ts';
import { useTheSession } from '../../panels/useSession.ts';
import { openCard } from './cards.ts';

/** Beside the answer: the way on in somebody's own lesson. */
export default function NextCard() {
  const session = useTheSession();
  const place = useLessonPosition();
  const isPhone = useIsPhone();
  const here = useStored(readLessons).find(({ key }) => key === place?.key);
  const next = (place?.card ?? -1) + 1;
  const card = here?.lesson.cards[next];
  const last = here?.lesson.cards[next - 1];
  // On a phone, what is said after the run stands with its card, and comes first.
  if (isPhone && (typeof last === 'string' || last?.after))
    return (
      <Button kind="primary" onClick={() => setOpenDrawer({ drawer: 'lesson' })}>
        Read on
      </Button>
    );
  if (here === undefined || card === undefined) return null;
  const goOn = async () => {
    const trouble = await openCard(here.lesson, { key: here.key, card: next }, place?.card).catch(String);
    if (trouble) return session.setState({ notice: `The next card can’t be opened: ${asSentence(trouble)}` });
    // On a phone the words of a card lie over the stage.
    if (isPhone && (typeof card === 'string' || card.say !== undefined)) setOpenDrawer({ drawer: 'lesson' });
  };
  return (
    <Button kind="primary" onClick={goOn}>
      {'Next card '}
      <ChevronRightIcon />
    </Button>
  );
}
