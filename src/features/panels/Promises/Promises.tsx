import { useContext } from 'react';
import type { PromiseLamp } from '../../../playback/types.ts';
import { Button, formatTime, Lamp, Panel } from '../../../ui/index.ts';
import { askSaved, askWeak } from '../Hindsight/asking.ts';
import { AnswersContext } from '../opening.ts';
import shared from '../parts/shared.module.css';
import { useJump } from '../parts/useJump.ts';
import { useFrame, useSession, useTheSession } from '../useSession.ts';
import { askWhy } from '../whyStore.ts';
import styles from './Promises.module.css';

/** Which promises hold? A lamp for each: those that break in this run first, with the way to the event. */
export function Promises() {
  const { promises } = useFrame();
  const frontier = useSession((state) => state.frontier.promises);
  const session = useTheSession();
  const isRecorded = useSession(({ scenario }) => scenario.rule !== undefined);
  const mayAnswer = useContext(AnswersContext);
  const all = promises.map((now, k) => ({ now, atLast: frontier[k]!.verdict }));
  const breaks = all.filter(({ atLast }) => atLast.kind === 'broken');
  const others = all.filter(({ atLast }) => atLast.kind !== 'broken');
  return (
    <Panel question="Which promises hold?">
      <p className={shared.soft}>Press a promise to read it.</p>
      <ul className={styles.list}>
        {[...breaks, ...others].map(({ now, atLast }) => (
          <li key={now.id}>
            <Promised {...now} atLast={atLast} />
          </li>
        ))}
      </ul>
      {breaks.length === 0 && !isRecorded && mayAnswer() && (
        <Button size="small" onClick={() => askWeak(session, 'crash')}>
          Where is it weak?
        </Button>
      )}
    </Panel>
  );
}

type PromisedProps = PromiseLamp & { readonly atLast: PromiseLamp['verdict'] };

function Promised({ id, title, sentence, verdict, atLast }: PromisedProps) {
  const jump = useJump();
  const session = useTheSession();
  // Another run asks what nobody has decided.
  const isRecorded = useSession(({ scenario }) => scenario.rule !== undefined);
  const mayAnswer = useContext(AnswersContext);
  if (verdict.kind !== 'kept')
    return (
      <>
        <Lamp state={verdict.kind} label={title} detail={wholeSentence(verdict.because)} />
        {verdict.kind === 'broken' && (
          <div className={styles.questions}>
            <Button
              size="small"
              aria-label={`Why is it broken? ${title}`}
              onClick={() => askWhy(session, { kind: 'promise', id })}
            >
              Why?
            </Button>
            {!isRecorded && mayAnswer() && (
              <Button
                size="small"
                aria-label={`What would have saved it? ${title}`}
                onClick={() => askSaved(session, id)}
              >
                What would have saved it?
              </Button>
            )}
          </div>
        )}
      </>
    );
  return (
    <>
      <details>
        <summary>
          <Lamp state="kept" label={title} />
        </summary>
        <p className={shared.soft}>{sentence}</p>
      </details>
      {atLast.kind === 'broken' && (
        <Button size="small" aria-label={`See how it breaks: ${title}`} onClick={() => jump(atLast.atMicros)}>
          {`Breaks at ${formatTime(atLast.atMicros)}: see how`}
        </Button>
      )}
    </>
  );
}

function wholeSentence(text: string): string {
  const whole = text.charAt(0).toUpperCase() + text.slice(1);
  return whole.endsWith('.') ? whole : `${whole}.`;
}

export default Promises;
