import { useEffect, useRef, useState } from 'react';
import type { GradedSituation } from '../../grader/gradeVersion.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { useParticipant } from '../../state/liveSession.ts';
import { Button, cx, LampGlyph, useIsPhone } from '../../ui/index.ts';
import { type Exercise, toWatch, type Version, versionsOf } from '../../worlds/exercise.ts';
import { useLessonRoom } from '../lessons/room.ts';
import styles from './Four.module.css';
import { inCode } from './inCode.tsx';
import { tryBeside } from './tries.ts';
import { Worse } from './Worse.tsx';
import { notePassed, useWritten, writeCode } from './written.ts';

const LETTERS = ['A', 'B', 'C', 'D'];
const NOT_TRIED = 'The page could not run this version. Press it again in a moment.';

/** What was tried stays known while the page is open: on a phone the cards go away with their sheet. */
const remembered = new Map<string, ReadonlyMap<string, Tried>>();

type Tried = { readonly situations: readonly GradedSituation[]; readonly isOver: boolean; readonly hasFailed?: true };

/** Which of four? One way to write the rule keeps every promise. A press on a card is the bet, and runs that version. */
export function Four({ exercise }: { readonly exercise: Exercise }) {
  const [tried, setTried] = useState<ReadonlyMap<string, Tried>>(() => remembered.get(exercise.id) ?? new Map());
  const [chosen, setChosen] = useState(() => [...(remembered.get(exercise.id)?.keys() ?? [])].at(-1));
  const isPhone = useIsPhone();
  const participant = useParticipant();
  const { onOpen } = useLessonRoom();
  const stop = useRef(() => {});
  useEffect(() => () => stop.current(), []);
  const versions = exercise.four.map((version) => versionsOf(exercise).find((one) => one.id === version)!);
  const { solution } = exercise;
  const { code } = useWritten(exercise);

  const choose = (version: string) => {
    setChosen(version);
    // What is chosen here is attacked in Test, unless somebody wrote a rule on this device.
    const isOwn = code !== undefined && versions.every((one) => one.code !== code);
    if (!isOwn) writeCode(exercise, versions.find(({ id }) => id === version)!.code, code);
    if (tried.get(version)?.isOver) return;
    stop.current();
    const situations: GradedSituation[] = [];
    // What this press stopped is no longer being tried.
    const over = [...tried].filter(([, { isOver }]) => isOver);
    setTried(new Map(over).set(version, { situations, isOver: false }));
    stop.current = tryBeside({ exercise: exercise.id, version }, (one) => {
      if (one === 'failed') return setTried(new Map(over).set(version, { situations, isOver: false, hasFailed: true }));
      if (one !== undefined) situations.push(one);
      const result = { situations: [...situations], isOver: one === undefined };
      setTried((before) => new Map(before).set(version, result));
      if (one !== undefined) return;
      if (!isOwn && !situations.some(isBroken)) notePassed(exercise);
      participant?.reportChecks(exercise.id, situations);
      remembered.set(exercise.id, new Map(remembered.get(exercise.id)).set(version, result));
      // On a phone the run would hide the verdict.
      if (!isPhone) watch(situations.find(isBroken) ?? situations[0]!);
    });
  };
  /** What makes a version right or wrong: a line that the solution doesn't have, or that it alone has. */
  const isTelling = (line: string, version: Version): boolean => {
    const others = versions.filter((one) => one !== version && (version === solution || one === solution));
    return others.every(({ code }) => !bodyOf(code).split('\n').includes(line));
  };
  const watch = ({ scenario, checks }: GradedSituation) => {
    allowCode(scenario.code!);
    onOpen(toWatch(scenario, checks.find(({ fault }) => fault)?.fault));
  };

  return (
    <section className={styles.four} aria-label={exercise.question}>
      <p>{inCode(exercise.task)}</p>
      <p className={styles.ask}>
        Only one of these four keeps every promise. Which? On a computer you can write your own.
      </p>
      <ol className={styles.cards}>
        {versions.map((version, place) => {
          const result = tried.get(version.id);
          const faults = result?.situations.flatMap(({ checks }) => checks.filter(({ fault }) => fault)) ?? [];
          const isRight = result?.isOver === true && faults.length === 0;
          return (
            <li
              key={version.id}
              className={cx(styles.card, isRight && styles.right, faults.length > 0 && styles.wrong)}
            >
              <button type="button" aria-pressed={chosen === version.id} onClick={() => choose(version.id)}>
                <strong className={styles.letter}>{LETTERS[place]}</strong>
                <code>
                  {bodyOf(version.code)
                    .split('\n')
                    .map((line) => (
                      <span key={line} className={cx(result?.isOver && isTelling(line, version) && styles.telling)}>
                        {line}
                      </span>
                    ))}
                </code>
              </button>
              {result && (
                <ul className={styles.checks} aria-live="polite">
                  {result.situations.map((one) =>
                    one.checks.map(({ id, title, fault }) => (
                      <li key={`${one.situation} ${id}`}>
                        <LampGlyph state={fault ? 'broken' : 'kept'} />
                        <span>
                          {title}
                          {fault && <span className={styles.because}>{` ${fault.because}`}</span>}
                          {fault && (
                            <Button size="small" onClick={() => watch(one)}>
                              See it happen
                            </Button>
                          )}
                        </span>
                      </li>
                    )),
                  )}
                  {!result.isOver && <li>{result.hasFailed ? NOT_TRIED : 'Trying it …'}</li>}
                </ul>
              )}
              {isRight && (
                <>
                  <p className={styles.won}>
                    This one keeps every promise. {exercise.lesson}{' '}
                    <Button size="small" onClick={() => watch(result.situations[0]!)}>
                      Watch it
                    </Button>
                  </p>
                  <Worse exercise={exercise} code={version.code} />
                </>
              )}
            </li>
          );
        })}
      </ol>
      <dl className={styles.words}>
        {exercise.words
          .filter(({ word }) => versions.some(({ code }) => code.includes(nameIn(word))))
          .map(({ word, means }) => (
            <div key={word}>
              <dt>
                <code>{word}</code>
              </dt>
              <dd>{means}</dd>
            </div>
          ))}
      </dl>
    </section>
  );
}

const isBroken = ({ checks }: GradedSituation): boolean => checks.some(({ fault }) => fault !== undefined);

/** What stands between the braces, without comments, which would give the answer away. */
const bodyOf = (code: string): string =>
  code
    .trim()
    .split('\n')
    .slice(1, -1)
    .map((line) => line.replace(/^ {2}/, '').replace(/\s*\/\/.*$/, ''))
    .filter((line) => line !== '')
    .join('\n');

/** `worker.waiting` → `waiting`, which our versions ask of whatever they call a worker; `retryAfter(ms)` → `retryAfter`. */
const nameIn = (word: string): string => word.replace(/\(.*/, '').replace(/.*\./, '');
