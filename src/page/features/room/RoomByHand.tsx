import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { usePollStore } from '../../state/pollStore.ts';
import { useStored } from '../../state/storage.ts';
import { Button, Dialog } from '../../ui/index.ts';
import { isProgramShown } from '../lessons/panelStore.ts';
import { type Room, useProvidedRoom } from '../lessons/roomStore.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { AnswerBars, RoomResult } from './answerComponents.tsx';
import { HandFields } from './HandFields.tsx';
import {
  deleteHandRecord,
  getHandCounts,
  getHandRecordKey,
  type HandRecord,
  readHandRecord,
  saveHandRecord,
  summarizeHandRecord,
  updateHandRecord,
} from './handRecord.ts';
import { getQuestionKey } from './questionKey.ts';
import { addPoll, addQuestion, createRunTracker, getRunLinks } from './recordedRuns.ts';

/** After a break this long, the people may be new. */
const LONG_BREAK_MS = 2 * 60 * 60_000;

function isFromEarlierGroup(record: HandRecord): boolean {
  const { runs, polls, sentences } = summarizeHandRecord(record, '');
  return runs.length + polls.length + sentences.length > 0 && Date.now() - record.updatedAtMs > LONG_BREAK_MS;
}

type RoomByHandProps = {
  readonly lesson: Lesson;
  /** Leads back to the lesson's start. */
  readonly onNewWorkshop: () => void;
};

/** The room of a lesson without a live server. It records the runs, and the numbers that the trainer enters. */
export function RoomByHand({ lesson: { id, title }, onNewWorkshop }: RoomByHandProps) {
  const record = useStored(() => readHandRecord(id));
  const [isOfferOpen, setOfferOpen] = useState(() => isFromEarlierGroup(record));
  const recordQuestion = useRunRecording(id);
  const opened = useSession((state) => state.opened);
  const poll = usePollStore((state) => state.poll);
  const key = useMemo(() => poll?.key ?? getQuestionKey(opened), [poll, opened]);
  const counts = getHandCounts(record, key);

  const room = useMemo(
    (): Room => ({
      counts,
      areRevealed: true,
      recordQuestion,
      keep: () => saveHandRecord(id, title),
      Result: RoomResult,
      byHand: {
        Bars: AnswerBars,
        Fields: HandFields,
        setCounts: (entered) =>
          updateHandRecord(id, ({ counts, polls }) => ({
            counts: { ...counts, [key]: entered },
            polls: poll ? addPoll(polls, poll) : polls,
          })),
        texts: record.texts,
        setText: (field, text) => updateHandRecord(id, ({ texts }) => ({ texts: { ...texts, [field]: text } })),
        storageKey: getHandRecordKey(id),
        offerNewWorkshop: () => setOfferOpen(true),
      },
    }),
    [id, title, key, poll, counts, record.texts, recordQuestion],
  );
  useProvidedRoom(room);

  if (!isOfferOpen) return null;
  const close = () => setOfferOpen(false);
  function startNewWorkshop(): void {
    deleteHandRecord(id);
    close();
    onNewWorkshop();
  }
  const day = new Intl.DateTimeFormat('en', { dateStyle: 'long' }).format(record.updatedAtMs || Date.now());
  return (
    <Dialog
      title="Start a new workshop?"
      onClose={close}
      actions={
        <>
          <Button kind="plain" onClick={close}>
            Go on with this one
          </Button>
          <Button onClick={room.keep}>Keep this workshop</Button>
          <Button kind="primary" onClick={startNewWorkshop}>
            Start a new workshop
          </Button>
        </>
      }
    >
      <p>
        {`This browser has the runs and answers of your workshop on ${day}. A new workshop deletes them, so press “Keep this workshop” first if you still need them. It also resets the screen’s sliders and its editor, where you can bring your code back.`}
      </p>
    </Dialog>
  );
}

/** Records each run that the projector plays or changes. Returns the function that records its question. */
function useRunRecording(lessonId: string): Room['recordQuestion'] {
  const session = useSessionStore();
  const [trackRun] = useState(createRunTracker);
  const recordRun = useCallback(() => {
    const state = session.getState();
    const links = isProgramShown() ? undefined : getRunLinks(state);
    if (links) updateHandRecord(lessonId, ({ runs }) => ({ runs: trackRun(runs, state.opened, links, state.playing) }));
  }, [session, lessonId, trackRun]);

  useEffect(() => {
    if (session.getState().playing) recordRun();
    return session.subscribe((state, before) => {
      const hasChanged = state.playing !== before.playing || state.scenario !== before.scenario;
      if (hasChanged && (state.playing || state.opened === before.opened)) recordRun();
    });
  }, [session, recordRun]);

  return useCallback(
    (opened: Scenario) => {
      recordRun();
      updateHandRecord(lessonId, ({ asked }) => ({ asked: addQuestion(asked, opened) }));
    },
    [lessonId, recordRun],
  );
}
