import { asSentence } from '../../../simulation/scenarios/validation.ts';
import { useLessonPosition } from '../../../state/lessonPosition.ts';
import { readLessons } from '../../../state/savedLessons.ts';
import { useStored } from '../../../state/storage.ts';
import { Button, ChevronRightIcon, useIsPhone } from '../../../ui/index.ts';
import { setOpenDrawer } from '../../panels/drawerStore.ts';
import { useSessionStore } from '../../panels/useSession.ts';
import { openCard } from './customCards.ts';

/** Button next to the answer that advances to the next card of a custom lesson. */
export default function NextCardButton() {
  const session = useSessionStore();
  const position = useLessonPosition();
  const isPhone = useIsPhone();
  const saved = useStored(readLessons).find(({ key }) => key === position?.key);
  const next = (position?.card ?? -1) + 1;
  const card = saved?.lesson.cards[next];
  const currentCard = saved?.lesson.cards[next - 1];
  // On a phone, the text that follows the run is in the lesson drawer, so offer that first.
  if (isPhone && (typeof currentCard === 'string' || currentCard?.after))
    return (
      <Button kind="primary" onClick={() => setOpenDrawer({ drawer: 'lesson' })}>
        Read on
      </Button>
    );
  if (saved === undefined || card === undefined) return null;
  const openNext = async () => {
    const error = await openCard(saved.lesson, { key: saved.key, card: next }, position?.card).catch(String);
    if (error) return session.setState({ notice: `The next card can’t be opened: ${asSentence(error)}` });
    // On a phone, a card's text is in a drawer over the stage.
    if (isPhone && (typeof card === 'string' || card.say !== undefined)) setOpenDrawer({ drawer: 'lesson' });
  };
  return (
    <Button kind="primary" onClick={openNext}>
      {'Next card '}
      <ChevronRightIcon />
    </Button>
  );
}
