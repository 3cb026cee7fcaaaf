import { useState } from 'react';
import { listCaseSteps } from '#engine/narration/caseSteps.ts';
import type { Answer } from '#engine/narration/why.ts';
import { toWhyRequest } from '#runs/stories/storyRequest.ts';
import type { AskedScore, WhyQuery } from '../../state/sidePanel/whyQuery.ts';
import { usePlayground } from '../controls/usePlayground.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import { useStory } from '../session/analysis/useStory.ts';
import { useSessionStore } from '../session/useSession.ts';
import { Explanations } from '../story/Explanations.tsx';
import { findCaseQuestion } from './caseQuestion.ts';
import { DraftNote } from './DraftNote.tsx';
import { RunSoFar } from './RunSoFar.tsx';
import { Steps } from './Steps.tsx';
import { listSteps } from './scoreSteps.ts';
import { useWhatHelps } from './useWhatHelps.ts';
import { WatchButton } from './WatchButton.tsx';
import { WhatHelps } from './WhatHelps.tsx';
import styles from './Why.module.css';

type AnswerProps = { readonly query: WhyQuery; readonly isEmbedded: boolean };
type ScoreAnswerProps = AnswerProps & { readonly score: AskedScore };

/** The answer about a playground's status line, or about a meter. It leads with the story of the run so far. */
export function ScoreAnswer(props: ScoreAnswerProps) {
  const { query, score } = props;
  const { answer, isLoading, side, scenario, askedMicros } = query;
  const playground = usePlayground();
  const search = useWhatHelps(score, askedMicros);
  const [request] = useState(() => toWhyRequest(scenario, askedMicros, score.asked?.id, score.meterId === undefined));
  const draft = useStory(request);
  const isOtherMeter = score.meterId !== undefined && score.meterId !== draft.story?.outcomeId;
  const story = draft.story?.kind === 'calm' || isOtherMeter ? undefined : draft.story;
  const traced = listSteps(score, answer, playground.fixes);
  // The trace explains what goes on now. Trouble that is over, or that never came, has only the story's steps.
  const isPast = traced.length === 0 && story !== undefined;
  const steps = isPast ? story.steps : traced;
  const question = isPast ? story.question : score.meter.kind === 'case' ? answer?.question : undefined;
  const isDrafting = draft.progress !== undefined;
  // The forecast waits for the story and its table, so that its buttons don't move away under a finger.
  const isWaiting = isDrafting || (story && draft.tableProgress) !== undefined;
  // The story says what a fix has done, and its table shows the other causes.
  const tellsFix = (story?.help ?? story?.failedAttempt) !== undefined;
  const note =
    tellsFix && ['purpose', 'backfired'].includes(score.fixNote?.kind ?? '') ? undefined : score.fixNote?.text;
  const detail = story?.kind === 'harm' || story?.kind === 'mitigation' ? story.stoppage : story?.detail;
  const lead = keepNumbersAttached([story?.headline, detail].filter(Boolean).join(' '));
  const remark = keepNumbersAttached([story?.failedAttempt, note].filter(Boolean).join(' '));
  // The steps of a system that coped already say why.
  const why = isPast && story.kind === 'survival' ? undefined : story?.why;
  return (
    <>
      <div className={styles.lead} aria-live="polite" data-lead="">
        <DraftNote {...draft} />
        {!isDrafting && lead && <p>{lead}</p>}
        {story && <Explanations why={why} help={story.help} earlier={lead} />}
        {!isDrafting && remark && <p>{remark}</p>}
      </div>
      {isLoading && <p className={styles.case}>Looking for the reason …</p>}
      {question && !isPast && <h3 className={styles.case}>{question}</h3>}
      {!isLoading && steps.length > 0 && (
        <Steps steps={steps} side={side} question={isPast ? undefined : question} subject={question}>
          <WatchButton request={request} title={score.fact} question={question} steps={steps} />
        </Steps>
      )}
      {story && <RunSoFar {...draft} />}
      {!isWaiting && <WhatHelps {...props} {...search} failure={story?.failure} />}
    </>
  );
}

/** The answer about a job, an event or a guarantee. It has offers if that is a case of a current harm. */
export function CaseAnswer({ answer, ...props }: AnswerProps & { readonly answer: Answer }) {
  const session = useSessionStore();
  const playground = usePlayground();
  const { about, side, scenario, knownMicros } = props.query;
  const [score] = useState(() => findCaseQuestion(session, playground, about, answer.invariantId));
  const [request] = useState(() => toWhyRequest(scenario, knownMicros, score?.asked?.id));
  const steps = listCaseSteps(answer, playground.fixes);
  return (
    <>
      <Steps steps={steps} side={side} subject={answer.question}>
        <WatchButton request={request} title={answer.question} question={undefined} steps={steps} />
      </Steps>
      {score && <CaseHelp {...props} score={score} />}
    </>
  );
}

function CaseHelp(props: ScoreAnswerProps) {
  const { score, query } = props;
  const search = useWhatHelps(score, query.askedMicros);
  const [request] = useState(() => toWhyRequest(query.scenario, query.askedMicros, score.asked?.id));
  const draft = useStory(request);
  if (draft.progress) return <DraftNote {...draft} />;
  const asked = draft.story?.outcomeId === score.asked?.id ? draft.story : undefined;
  return (
    <>
      <DraftNote {...draft} />
      {asked && <RunSoFar {...draft} />}
      {!(asked && draft.tableProgress) && <WhatHelps {...props} {...search} failure={asked?.failure} />}
    </>
  );
}
