import type { ReactNode } from 'react';
import { getRoomNotes } from '#engine/curriculum/roomKind.ts';
import { isPlayed, type Phase, type Step } from '#engine/curriculum/step.ts';
import type { Verdicts } from '#engine/curriculum/verdict.ts';
import { isServedLive } from '../../state/absoluteUrl.ts';
import { useAnswerKey } from './answerKey.tsx';
import styles from './NotesPage.module.css';
import type { LiveSessionStatus, NotesCommand, NotesRun } from './notesProtocol.ts';
import { ParticipantAnswers } from './ParticipantAnswers.tsx';
import { StepMarkup } from './StepMarkup.tsx';
import { countBets } from './scores.ts';

const PHASE_NAMES: { readonly [phase in Phase]: string } = {
  read: 'the text',
  bet: 'the bet',
  run: 'the run',
  verdict: 'the answer',
};

type StepNotesProps = {
  readonly step: Step;
  /** Undefined if the notes don't follow a projector. */
  readonly phase: Phase | undefined;
  readonly verdicts: Verdicts;
  /** The projector's run, which may not be the step's. */
  readonly run: NotesRun | undefined;
  readonly liveStatus: LiveSessionStatus | undefined;
  readonly sendCommand: (command: NotesCommand) => void;
};

/** What the room sees of a step, and what only the facilitator does. */
export function StepNotes({ step, phase, verdicts, run, liveStatus, sendCommand }: StepNotesProps) {
  const key = useAnswerKey(step, run);
  const { notes, ifRunningLate } = getRoomNotes(step, liveStatus || isServedLive() ? 'live' : 'hosted');
  const text = (markup: string | undefined) => <StepMarkup step={step}>{markup}</StepMarkup>;
  const concept = isPlayed(step) && step.own === undefined ? verdicts[step.preset]?.concept : undefined;
  const getAnswers = (field: string | undefined) =>
    liveStatus && field && <ParticipantAnswers field={field} liveStatus={liveStatus} sendCommand={sendCommand} />;
  const tally =
    liveStatus && run && phase === 'bet'
      ? `: ${countBets(liveStatus.bets, run.answers.length)} of ${liveStatus.here} are in`
      : '';
  const isPollOpen = phase === 'read' || phase === 'bet';
  const isProgram = step.kind === 'program';
  const phaseName = isProgram ? 'the program' : phase && PHASE_NAMES[phase];
  const shown = run?.poll && isPollOpen ? `the ${run.poll}` : phaseName;
  return (
    <>
      <section className={styles.card} aria-label="On the screen" aria-live="polite">
        {phase && <p className={styles.muted}>{`The screen shows ${shown}${tally}.`}</p>}
        <h2 dir="auto" lang={step.titleLang}>
          {step.title}
        </h2>
        {'say' in step && text(step.say)}
        {step.kind === 'ask' && getAnswers(step.recalls)}
        {key && !isProgram && (
          <p dir="auto" lang={key.lang}>
            <strong>{key.question}</strong>
          </p>
        )}
        {step.kind === 'ask' && getAnswers(step.field)}
      </section>
      <dl className={styles.notes} aria-label="For you">
        {notes && <Note name="Notes">{text(notes)}</Note>}
        {key?.answer && <Note name={isProgram ? key.question : key.label}>{key.answer}</Note>}
        {concept && <Note name="Concept">{concept}</Note>}
        {isPlayed(step) && step.after && <Note name="Afterwards">{text(step.after)}</Note>}
        {step.kind === 'ask' && step.misconception && <Note name="Misconception">{text(step.misconception)}</Note>}
        {ifRunningLate && <Note name="If you are late">{text(ifRunningLate)}</Note>}
      </dl>
    </>
  );
}

function Note({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
