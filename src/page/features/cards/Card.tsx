import { type ReactNode, useRef } from 'react';
import { type CardSubject, formatCardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import { closeCard, useSidePanel } from '../../state/sidePanel/sidePanel.ts';
import { Lazy, lazyComponent, useEscape } from '../../ui/index.ts';
import { getWorldCardsModule } from '../session/cards/worldCards.ts';
import { SessionContext } from '../session/useSession.ts';
import styles from './Cards.module.css';
import { JobCard } from './JobCard.tsx';
import { MessageCard } from './MessageCard.tsx';
import { ProcessCard } from './ProcessCard.tsx';
import { StepCard } from './StepCard.tsx';
import { useCardFocus } from './useCardFocus.ts';

const LogEntryCard = lazyComponent('the log entry', () => import('./logEntry/LogEntryCard.tsx'));
const ElectionCard = lazyComponent('the election', () => import('./election/ElectionCard.tsx'));

const LABELS = {
  election: 'Election',
  job: 'Trace',
  message: 'Message',
  logEntry: 'Log entry',
  process: 'Process',
  step: 'Current step',
};

/** Shows the process, job, message, log entry, election or step that the user is looking into. */
export default function Card() {
  const card = useSidePanel((panel) => panel.card);
  const task = useSidePanel((panel) => panel.task);
  const element = useRef<HTMLElement>(null);
  useEscape(closeCard);
  useCardFocus(element, card && formatCardSubject(card));
  if (card === undefined) return null;
  const module = getWorldCardsModule(card.session.getState().world.id);
  return (
    <SessionContext value={card.session}>
      <section ref={element} className={styles.card} aria-label={LABELS[card.kind]} tabIndex={-1} data-card={card.kind}>
        {task && <p className={styles.task}>{task}</p>}
        <Lazy key={card.kind} name="the card" module={module}>
          {() => getContent(card)}
        </Lazy>
      </section>
    </SessionContext>
  );
}

function getContent(subject: CardSubject): ReactNode {
  switch (subject.kind) {
    case 'job':
      return <JobCard key={subject.id} id={subject.id} />;
    case 'message':
      return <MessageCard key={subject.id} id={subject.id} />;
    case 'logEntry':
      return <LogEntryCard index={subject.index} term={subject.term} />;
    case 'election':
      return <ElectionCard id={subject.id} shownEvent={subject.shownEvent} />;
    case 'process':
      return <ProcessCard key={subject.address} address={subject.address} />;
    case 'step':
      return <StepCard />;
  }
}
