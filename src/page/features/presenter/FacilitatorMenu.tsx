import { isCustomLessonId } from '../../state/lessonPosition.ts';
import { withPlan } from '../../state/route.ts';
import { MenuButton, type MenuItem, MoreIcon } from '../../ui/index.ts';
import { usePlan } from '../lessons/planContext.ts';
import { useSessionStore } from '../session/useSession.ts';
import { getMinutesSince, restartClock } from './lessonClock.ts';
import { getTabId, setLessonClock, useLessonClock } from './projectorStore.ts';
import { useNow } from './useNow.ts';

type FacilitatorMenuProps = {
  readonly className?: string | undefined;
  /** Before and after *Facilitator notes*. */
  readonly firstItems: readonly MenuItem[];
  readonly laterItems?: readonly MenuItem[];
};

/** The minutes of the projected lesson, which open a menu with its notes and its clock. */
export function FacilitatorMenu({ className, firstItems, laterItems = [] }: FacilitatorMenuProps) {
  const session = useSessionStore();
  const clock = useLessonClock();
  const plan = usePlan();
  const nowMs = useNow();

  function openNotes(): void {
    // The notes get a custom lesson from this page, not from their URL.
    const url = `#/notes?${isCustomLessonId(clock.lesson) ? '' : `lesson=${clock.lesson}&`}tab=${getTabId()}`;
    if (window.open(withPlan(url, plan), `lockstep-notes-${getTabId()}`, 'popup,width=620,height=760') === null)
      session.setState({ notice: 'The browser has blocked the second window. Allow pop-ups for this page.' });
  }
  const items: MenuItem[] = [
    ...firstItems,
    {
      id: 'notes',
      label: 'Facilitator notes',
      sentence: 'Opens a second window, with a remote control for this one.',
      onSelect: openNotes,
    },
    ...laterItems,
    { id: 'clock', label: 'Start the clock again', onSelect: () => setLessonClock(restartClock(clock, Date.now())) },
  ];
  return (
    <MenuButton
      kind="plain"
      size="small"
      className={className}
      label="Facilitator"
      icon={<MoreIcon size={16} />}
      items={items}
    >
      {`${getMinutesSince(clock.startedAtMs ?? nowMs, nowMs)} min`}
    </MenuButton>
  );
}
