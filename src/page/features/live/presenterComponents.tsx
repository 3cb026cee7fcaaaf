import { createContext, useCallback, useContext, useEffect, useState, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { invariant } from '#engine/simulation/kernel/invariant.ts';
import { getNumberParameter } from '#engine/simulation/scenarios/parameters.ts';
import type { AnswerOption } from '#engine/simulation/scenarios/types.ts';
import { JOIN_HELP_HREF } from '../../state/liveSession.ts';
import { hasBegun } from '../../state/runProgress.ts';
import { Button, Switch } from '../../ui/index.ts';
import { setJoining, useIsJoining } from '../presenter/projectorStore.ts';
import { countBets } from '../presenter/scores.ts';
import { AnswerBars } from '../room/answerComponents.tsx';
import { getQuestionKey } from '../room/questionKey.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { RoomQrDialog } from '../share/RoomQrDialog.tsx';
import styles from './Live.module.css';
import { canPerformNow, isBreakableRun } from './participantActions.ts';
import type { PresenterClient } from './presenterClient.ts';
import { RecordControls } from './recordComponents.tsx';
import { formatVoters } from './voteCoordinator.ts';
import { WorkshopPicker } from './WorkshopPicker.tsx';

/** How long the join dialog waits for a first participant before it points to the help. */
const TROUBLESHOOTING_DELAY_MS = 60_000;

export const PresenterClientContext = createContext<PresenterClient | undefined>(undefined);

export function useClient(): PresenterClient {
  const client = useContext(PresenterClientContext);
  invariant(client !== undefined, 'a presenter component is rendered outside PresenterProvider');
  return client;
}

/** “17 here”. Opens the join dialog. */
export function ParticipantsBadge() {
  const { store, takeOver } = useClient();
  const { participantCount, isConnected, isReplaced, isRecordSaved } = useStore(store);
  const [isDialogOpen, setDialogOpen] = useState(false);
  const isJoining = useIsJoining();
  if (isReplaced)
    return (
      <div className={styles.replaced}>
        <p role="alert">The phones are following another window.</p>
        <Button onClick={takeOver}>Lead from here</Button>
      </div>
    );
  return (
    <>
      <Button kind="plain" className={styles.badge} title="Show the QR code" onClick={() => setDialogOpen(true)}>
        <span className={isConnected ? styles.up : styles.down} aria-hidden="true" />
        {isConnected ? `${participantCount} here` : 'No connection'}
        {!isRecordSaved && ' · Not saved'}
      </Button>
      {(isDialogOpen || isJoining) && (
        <JoinDialog
          onClose={() => {
            setJoining(false);
            setDialogOpen(false);
          }}
        />
      )}
    </>
  );
}

function JoinDialog({ onClose }: { readonly onClose: () => void }) {
  const client = useClient();
  const { store, notes } = client;
  const { participantCount, joinUrls, areActionsAllowed, actionObstacle } = useStore(store);
  const [url, ...otherUrls] = joinUrls;
  const [hasWaited, setHasWaited] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setHasWaited(true), TROUBLESHOOTING_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <RoomQrDialog title={`Join with your phone: ${participantCount} here`} url={url} onClose={onClose}>
      {participantCount === 0 && hasWaited && (
        <p className={styles.troubleshooting} role="status">
          No phone has joined yet. {/* In a new tab, so that the projector stays as it is. */}
          <a href={JOIN_HELP_HREF} target="_blank" rel="noopener">
            Use a hotspot, a tunnel or a shared server
          </a>
          .
        </p>
      )}
      {url === undefined && (
        <p>This computer isn’t on a network, so phones can’t join. Connect to Wi-Fi and run the command again.</p>
      )}
      {otherUrls.length > 0 && <p className={styles.others}>If it doesn’t open: {otherUrls.join(' or ')}</p>}
      <WorkshopPicker notes={notes} onDone={onClose} />
      <Switch
        label="Everyone may break it"
        description={actionObstacle}
        checked={areActionsAllowed}
        onChange={(isOpen) => notes.execute({ do: 'letAct', isOpen })}
      />
      <RecordControls client={client} />
    </RoomQrDialog>
  );
}

/** A question's answers. The number of bets on each stays hidden until the presenter reveals it, or runs it. */
export function Bets({ answers }: { readonly answers: readonly AnswerOption[] }) {
  const { store, notes } = useClient();
  const { totalCount, bets, revealedQuestion, areBetsFinal } = useStore(store);
  const question = useSession(({ opened }) => getQuestionKey(opened));
  const total = countBets(bets, answers.length);
  const isRunning = useSession(hasBegun);
  const isRevealed = isRunning || areBetsFinal || revealedQuestion === question;
  return (
    <>
      <AnswerBars answers={answers} counts={isRevealed ? bets : undefined} />
      <div className={styles.betting}>
        <p role="status">
          {total} of {Math.max(total, totalCount)} have bet
        </p>
        {!isRevealed && <Button onClick={() => notes.execute({ do: 'showBets' })}>Show the bets</Button>}
        {areBetsFinal && !isRunning && <AskAgainButton />}
      </div>
    </>
  );
}

export function AskAgainButton() {
  return (
    <Button
      title="The room has seen the answer, so the numbers stay as they are until you ask again."
      onClick={useClient().askAgain}
    >
      Ask again
    </Button>
  );
}

export function RecentActions() {
  const { areActionsAllowed, isRunOpen, isConnected, recentActions } = useStore(useClient().store);
  const session = useSessionStore();
  const isBreakable = useSession(isBreakableRun);
  const acceptsActions = useSession(() => canPerformNow(session)) && isRunOpen && isConnected;
  if (!(areActionsAllowed && isBreakable) && recentActions.length === 0) return null;
  return (
    <section className={styles.recentActions} aria-label="What people do">
      {acceptsActions && recentActions.length === 0 && <p>Everyone may break it.</p>}
      {recentActions.map((action, index) => (
        <p key={recentActions.length - index + action}>{action}</p>
      ))}
    </section>
  );
}

export function Sentences({ field, hasCount }: { readonly field: string; readonly hasCount?: boolean }) {
  const { totalCount, sentences, shownSentences } = useStore(useClient().store);
  const written = sentences[field] ?? [];
  return (
    <>
      <ul className={styles.sentences}>
        {[...new Set(written)]
          .filter((text) => shownSentences.includes(text))
          .map((text) => (
            <li key={text}>{text}</li>
          ))}
      </ul>
      {hasCount && <p role="status">{`${written.length} of ${Math.max(written.length, totalCount)} have written`}</p>}
    </>
  );
}

export function Voters() {
  const { store, getVoters } = useClient();
  const session = useSessionStore();
  const count = useSession(({ scenario }) => getNumberParameter(scenario.parameters, 'servers'));
  // The assignments change with the participants, and with the run.
  const subscribe = useCallback(
    (listener: () => void) => {
      const unsubscribes = [store.subscribe(listener), session.subscribe(listener)];
      return () => {
        for (const unsubscribe of unsubscribes) unsubscribe();
      };
    },
    [store, session],
  );
  const lines = useSyncExternalStore(subscribe, () =>
    Array.from({ length: count }, (_, index) => {
      const names = getVoters(createAddress('server', index + 1));
      return `Server ${index + 1}: ${names.length === 0 ? 'the screen' : formatVoters(names)}`;
    }).join('\n'),
  );
  return (
    <ul aria-label="Who is which server">
      {lines.split('\n').map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
