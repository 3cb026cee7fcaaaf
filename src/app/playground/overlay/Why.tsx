import { useContext, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import type { ShrunkRun } from '../../../analysis/worker.ts';
import { askSaved, closeAhead } from '../../../features/panels/Hindsight/asking.ts';
import { useRepairQuery } from '../../../features/panels/Hindsight/hindsightStore.ts';
import { askLab } from '../../../features/panels/labWorker.ts';
import { AnswersContext } from '../../../features/panels/opening.ts';
import { useJump } from '../../../features/panels/parts/useJump.ts';
import type { Show } from '../../../features/panels/Stage/index.ts';
import { standQuietly } from '../../../features/panels/standQuietly.ts';
import { useTheSession } from '../../../features/panels/useSession.ts';
import { closeWhy, type WhyQuery } from '../../../features/panels/whyStore.ts';
import type { Answer } from '../../../narration/why.ts';
import { splitTimeLinks } from '../../../narration/wording.ts';
import { type Session, whenThere } from '../../../playback/session.ts';
import { withTargetsOf } from '../../../playback/targets.ts';
import type { Command, Micros, Parameters } from '../../../simulation/kernel/types.ts';
import { getSideScenario } from '../../../simulation/scenarios/compare.ts';
import { sideBySide } from '../../../simulation/scenarios/sideBySide.ts';
import type { Scenario, SideName } from '../../../simulation/scenarios/types.ts';
import { isRound } from '../../../state/isRound.ts';
import { Button, CloseIcon, cx, IconButton, useEscape } from '../../../ui/index.ts';
import styles from './Why.module.css';

export type WhyProps = {
  readonly asked: WhyQuery;
  /** The picture, of which the card hides as little as it can. */
  readonly show?: Pick<Show, 'quietPlace'> | undefined;
  /** On a phone it lies at the lower edge, over what can be done there, and leaves the stage in view. */
  readonly isSheet?: boolean;
  /** Opens another run, at a moment or playing; *Back* leads to this one. */
  readonly onOpen: (scenario: Scenario, viewMicros?: Micros) => void;
};

/** In rem, the widest first. */
const WIDTHS = [27, 24, 21, 18];

/** The answer to "why?": at most three sentences, each time in them a way to that moment, and what would have helped. */
export function Why({ asked, show, isSheet, onOpen }: WhyProps) {
  const { about, answer, isLoading, hasFailed, scenario, side } = asked;
  const mayAnswer = useContext(AnswersContext);
  const id = useId();
  const card = useRef<HTMLElement>(null);
  const hasAnswer = answer !== undefined;
  useLayoutEffect(() => {
    const element = card.current!;
    if (hasAnswer) element.focus({ preventScroll: true });
    if (show !== undefined) standQuietly(element, show, WIDTHS);
  }, [show, hasAnswer]);
  useEscape(closeWhy);
  return (
    <section
      ref={card}
      className={cx(styles.card, isSheet && styles.sheet)}
      aria-labelledby={id}
      aria-busy={isLoading}
      tabIndex={-1}
      data-why=""
    >
      <div className={styles.head}>
        <h2 id={id} className={styles.question}>
          {answer?.question ?? (isLoading ? 'Looking for the reason …' : 'No answer')}
        </h2>
        <IconButton label="Close the answer" size="small" icon={<CloseIcon />} onClick={closeWhy} />
      </div>
      {answer === undefined && !isLoading && (
        <p>
          {hasFailed ? 'The answer could not be worked out. Ask again.' : 'Nothing went wrong here at this moment.'}
        </p>
      )}
      {answer && <Reasons answer={answer} isSheet={isSheet} onOpen={onOpen} />}
      {answer && about.kind === 'promise' && scenario.rule === undefined && !isRound(scenario) && (
        <div className={styles.next}>
          {mayAnswer() && <WhatSavesIt promise={about.id} />}
          <WhatItTook scenario={scenario} side={side} promise={about.id} onOpen={onOpen} />
        </div>
      )}
    </section>
  );
}

function Reasons({
  answer: { steps, remedy },
  isSheet,
  onOpen,
}: Pick<WhyProps, 'isSheet' | 'onOpen'> & { readonly answer: Answer }) {
  const session = useTheSession();
  return (
    <>
      <ol className={styles.steps}>
        {steps.map(({ text }) => (
          <li key={text}>
            <Sentence text={text} />
          </li>
        ))}
      </ol>
      {remedy && (
        <div className={styles.remedy}>
          <p>
            <Sentence text={remedy.text} />
          </p>
          <Button
            size="small"
            onClick={() => {
              if (remedy.act !== undefined) return doNow(session, remedy.act);
              onOpen(besideIt(session, remedy), session.getState().frontierMicros);
              // There it would lie over what is tried.
              if (isSheet) closeWhy();
            }}
          >
            {remedy.act === undefined ? 'Try it' : remedy.label}
          </Button>
        </div>
      )}
    </>
  );
}

/** One change that would have kept the promise, as soon as it is known, and the way to all of them. */
function WhatSavesIt({ promise }: { readonly promise: string }) {
  const session = useTheSession();
  const [first] = useRepairQuery(promise)?.rows ?? [];
  useEffect(() => {
    askSaved(session, promise, true);
    return closeAhead;
  }, [session, promise]);
  return (
    <>
      {first && (
        <p>
          <b>{first.words}</b>
          {` would have saved it, ${first.when}.`}
        </p>
      )}
      <Button size="small" onClick={() => askSaved(session, promise)}>
        What would have saved it?
      </Button>
    </>
  );
}

type WhatItTookProps = Pick<WhyProps, 'onOpen'> & {
  readonly scenario: Scenario;
  readonly side: SideName;
  readonly promise: string;
};

/** The shortest run that breaks the promise, too: what is not in it was not needed. */
function WhatItTook({ onOpen, ...wish }: WhatItTookProps) {
  const [short, setShort] = useState<ShrunkRun | 'none' | 'looking'>('none');
  const unhear = useRef(() => {});
  useEffect(() => () => unhear.current(), []);
  if (typeof short === 'string')
    return (
      <Button
        size="small"
        disabled={short === 'looking'}
        onClick={() => {
          setShort('looking');
          unhear.current = askLab({ kind: 'shrink', ...wish }, (message) =>
            setShort((message.kind === 'shrunk' && message.short) || 'none'),
          );
        }}
      >
        {short === 'looking' ? 'Leaving out what is not needed …' : 'What did it take?'}
      </Button>
    );
  return (
    <div className={styles.took}>
      {short.words.map((text) => (
        <p key={text}>{text}</p>
      ))}
      <Button size="small" onClick={() => onOpen(short.scenario)}>
        Watch the short run
      </Button>
    </div>
  );
}

/** Each time in it is a way to that moment. */
function Sentence({ text }: { readonly text: string }) {
  const jump = useJump();
  return splitTimeLinks(text).map(({ text: part, atMicros }) =>
    atMicros === undefined ? (
      part
    ) : (
      <button key={`${atMicros} ${part}`} type="button" className={styles.moment} onClick={() => jump(atMicros)}>
        {part}
      </button>
    ),
  );
}

/** The run goes on from where it has come to, with what is done there. */
function doNow(session: Session, act: Command): void {
  closeWhy();
  const { seek, frontierMicros } = session.getState();
  seek(frontierMicros);
  whenThere(session, () => {
    session.getState().perform(act);
    session.getState().play();
  });
}

/** The run beside itself with the other settings. */
function besideIt(session: Session, { set, label }: { readonly set: Parameters; readonly label: string }): Scenario {
  const { scenario, side, frontier } = session.getState();
  const now = withTargetsOf(frontier, getSideScenario(scenario, side));
  const other = { ...now, parameters: { ...now.parameters, ...set } };
  return sideBySide(now, other, { first: 'As it was', second: label });
}
