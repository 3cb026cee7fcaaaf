import { createContext, type ReactNode, useContext, useEffect, useReducer, useState } from 'react';
import { useStore } from 'zustand';
import { PLAYGROUND_STEP_ID } from '#engine/curriculum/lesson.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { invariant } from '#engine/simulation/kernel/invariant.ts';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import { toSingleLine } from '#runs/live-protocol/messages.ts';
import { findSubmittedProgram } from '#runs/live-protocol/submissions.ts';
import { usePollStore } from '../../state/pollStore.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { useIsUnsaved } from '../../state/storage.ts';
import { Button, cx, useIsPhone, useNewVersion } from '../../ui/index.ts';
import { LimitedInput } from '../../ui/LimitedField.tsx';
import { useStepTask } from '../lessons/stepTask.ts';
import { getQuestionKey } from '../room/questionKey.ts';
import { useIsInSlowMotion, useSession } from '../session/useSession.ts';
import styles from './Live.module.css';
import { findAssignedServer, ParticipantVote } from './ParticipantVote.tsx';
import type { ParticipantClient } from './participantClient.ts';
import { SUBMISSION_KEY } from './submitter.ts';

const NO_CONNECTION = 'No connection to the screen. Trying again …';
const OUTDATED = 'The screen is on a different version. Reload this page.';
const UNKNOWN_SESSION =
  'Compare the address with the one on the screen. If they match, you’ll join automatically as soon as the workshop opens.';
const SESSION_FULL = 'You’ll join automatically as soon as a place is free. Until then, you can play on your own.';
const CODE_TOO_LONG = `Your levels count, but this code is too long to send (at most ${LIVE_LIMITS.maxProgramLength.toLocaleString('en')} characters).`;
const ANSWER_STATUS = {
  bet: { open: 'Place your bet.', answered: 'Your bet is in.' },
  goal: { open: 'Try it yourself.', answered: 'You did it.' },
  choice: { open: 'Vote for a fix.', answered: 'Your vote is in.' },
};
const NAME_UNSAVED = 'This browser can’t save your name, so a reload may lose it.';
const SENDING = 'Sending …';
const LATE_ANSWER = 'Your last answer arrived too late to count.';
const LATE_CHANGE = 'Your change came too late, so your earlier answer counted.';
const ALREADY_ANSWERED = 'This question is closed.';
const COUNTDOWN_INTERVAL_MS = 250;

export const ParticipantClientContext = createContext<ParticipantClient | undefined>(undefined);

function useClient(): ParticipantClient {
  const client = useContext(ParticipantClientContext);
  invariant(client !== undefined, 'a participant component is rendered outside ParticipantProvider');
  return client;
}

export function WaitingScreen() {
  const { store, stopFollowing } = useClient();
  const { isConnected, isFull, isSessionUnknown, hasRun } = useStore(store);
  const instruction = hasRun ? 'The workshop has begun. Press “Save” to join in.' : 'Look at the screen.';
  if (isFull)
    return (
      <main className={styles.welcome}>
        <h1>This workshop is full.</h1>
        <p role="status">{SESSION_FULL}</p>
        <Button onClick={stopFollowing}>On my own</Button>
      </main>
    );
  return (
    <main className={styles.welcome}>
      <h1>
        {isConnected ? 'You’re in.' : isSessionUnknown ? 'There’s no workshop at this address.' : 'Almost there.'}
      </h1>
      <p role="status">{isConnected ? instruction : isSessionUnknown ? UNKNOWN_SESSION : NO_CONNECTION}</p>
      <NameForm />
      <Button kind="plain" onClick={stopFollowing}>
        On my own
      </Button>
    </main>
  );
}

function NameForm() {
  const { store, submit, setNameDraft: setDraft } = useClient();
  const { name, nameDraft: draft, isNameDraftUnsaved } = useStore(store);
  const isNameUnsaved = useIsUnsaved(SUBMISSION_KEY);
  const [hasTyped, setHasTyped] = useState(false);
  if (name === '' && draft === undefined) return null;
  return (
    <>
      <form
        className={styles.name}
        onSubmit={(event) => {
          event.preventDefault();
          if (draft?.trim()) submit({ name: draft.trim() });
          setDraft(undefined);
        }}
      >
        <label>
          Your name, if you like
          <LimitedInput
            value={draft ?? name}
            maxLength={LIVE_LIMITS.maxNameLength}
            autoComplete="off"
            data-autosaves
            onChange={({ currentTarget }) => {
              setHasTyped(true);
              setDraft(currentTarget.value);
            }}
          />
        </label>
        <Button disabled={draft === undefined} type="submit">
          Save
        </Button>
      </form>
      {hasTyped && (isNameDraftUnsaved || isNameUnsaved) && <p role="alert">{NAME_UNSAVED}</p>}
    </>
  );
}

export function FollowButton() {
  const { store, startFollowing } = useClient();
  const isFollowing = useStore(store, (state) => state.isFollowing);
  const isProjectorAtPlayground = useStore(store, (state) => state.isProjectorAtPlayground);
  const isAtPlayground = usePositionStore(({ shown }) => shown?.step === PLAYGROUND_STEP_ID);
  const isWithProjector = isFollowing || (isProjectorAtPlayground && isAtPlayground);
  return (
    !isWithProjector && (
      <Button data-follow="" onClick={startFollowing}>
        With the screen
      </Button>
    )
  );
}

export function FollowingBar({ children }: { readonly children?: ReactNode }) {
  const { store, stopFollowing } = useClient();
  const isPhone = useIsPhone();
  const { isConnected, bets, closedQuestion, isBetLate, delivered, openPoll, areActionsAllowed, votes, name } =
    useStore(store);
  const server = findAssignedServer(votes, name);
  const opened = useSession((state) => state.opened);
  const hasPoll = usePollStore(({ poll }) => poll !== undefined);
  const isBetting = usePositionStore(({ presented }) => presented?.phase === 'bet') && !hasPoll;
  const isSlowed = useIsInSlowMotion();
  const isOutdated = useNewVersion(({ isAvailable }) => isAvailable);
  const showsActions = areActionsAllowed && !isBetting && !openPoll && !isBetLate;

  function getStatus(): string {
    if (isOutdated) return OUTDATED;
    if (server) return `You are ${formatAddress(server)}.`;
    if (isBetLate) return Object.hasOwn(bets, closedQuestion ?? '') ? LATE_CHANGE : LATE_ANSWER;
    if (!openPoll && !isBetting) return 'You’re following the screen.';
    const question = openPoll?.key ?? getQuestionKey(opened);
    const status = ANSWER_STATUS[openPoll?.kind ?? 'bet'];
    if (question === closedQuestion) return ALREADY_ANSWERED;
    if (!(question in bets)) return status.open;
    return delivered.bets[question] === bets[question] ? status.answered : SENDING;
  }

  return (
    <section className={styles.strip} aria-label="Live workshop">
      <p
        role="status"
        className={cx(isPhone && (showsActions || !isConnected || isOutdated || isBetLate) && styles.compact)}
      >
        {!isConnected ? NO_CONNECTION : showsActions ? <ActionStatus /> : getStatus()}
      </p>
      {isSlowed && <span className={styles.slowMotion}>Slow motion</span>}
      {children}
      <Button onClick={stopFollowing}>On my own</Button>
      {isPhone && <Vote />}
    </section>
  );
}

export function ProgramBar({ programId }: { readonly programId: string | undefined }) {
  const { store, stopFollowing } = useClient();
  const { isConnected, isFollowing, name, programs } = useStore(store);
  const isOutdated = useNewVersion(({ isAvailable }) => isAvailable);
  const isPhone = useIsPhone();
  if (programId === undefined && !isFollowing) return null;

  function findProblem(): string | undefined {
    if (!isConnected) return NO_CONNECTION;
    if (isOutdated) return OUTDATED;
    const sent = programId === undefined ? undefined : findSubmittedProgram({ programs }, programId);
    return sent && sent.code === undefined ? CODE_TOO_LONG : undefined;
  }

  const problem = findProblem();
  const sharing = `The trainer gets ${isPhone ? 'your code' : 'the code that you run'} and may show it${name && ` as ${name}’s`}.`;
  return (
    <section className={cx(styles.programBar, problem && styles.problem)} aria-label="Live workshop">
      <p role="status">{problem ?? (programId === undefined ? 'You’re following the screen.' : sharing)}</p>
      {isFollowing && (
        <Button size="small" onClick={stopFollowing}>
          On my own
        </Button>
      )}
    </section>
  );
}

export function Vote() {
  const { store, vote } = useClient();
  const { votes, name } = useStore(store);
  return <ParticipantVote votes={votes} server={findAssignedServer(votes, name)} onVote={vote} />;
}

/** The latest action by anyone, and a countdown until this participant may act again. */
function ActionStatus() {
  const { name, lastAction, nextActionAtMs } = useStore(useClient().store);
  const isPlaying = useSession((state) => state.playing);
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const waitSeconds = Math.ceil((nextActionAtMs - Date.now()) / 1000);
  useEffect(() => {
    if (waitSeconds <= 0) return;
    const timer = setTimeout(rerender, COUNTDOWN_INTERVAL_MS);
    return () => clearTimeout(timer);
  });
  if (waitSeconds > 0) return `${lastAction} Your next turn is in ${waitSeconds} s.`.trim();
  return lastAction || `You are ${name}. ${isPlaying ? 'Break it!' : 'Break it once the run plays.'}`;
}

/** A participant's text stays on their device until they send it. */
export function SendTask({ field, text }: { readonly field: string; readonly text: string }) {
  const { store, submit } = useClient();
  const sentences = useStore(store, (state) => state.sentences);
  const line = toSingleLine(text);
  // Sending an empty text withdraws the earlier one.
  const isUpToDate = (sentences[field] ?? '') === line;
  const isDelivered = useStore(store, ({ delivered }) => delivered.sentences[field] === sentences[field]);
  const sentLabel = isDelivered ? 'Sent' : SENDING;
  useStepTask({
    label: isUpToDate && line !== '' ? sentLabel : 'Send',
    isDisabled: isUpToDate,
    isDone: isUpToDate,
    onPress: () => submit({ sentences: { [field]: line } }),
  });
  return null;
}
