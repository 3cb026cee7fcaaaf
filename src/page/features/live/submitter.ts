import {
  type ParticipantUpdate,
  parseSubmissionChange,
  type Submission,
  type SubmissionChange,
} from '#runs/live-protocol/messages.ts';
import { applyChange, EMPTY_SUBMISSION } from '#runs/live-protocol/submissions.ts';
import { migrateSubmission } from '../../state/migrations/room.ts';
import { type DeviceStorage, readRoomValue, writeRoomValue } from './browserStorage.ts';
import { type LiveConnection, postUntilAnswered } from './connection.ts';

/** The participant's name and submission. `bet` and `tried` repeat the latest entries. */
type SavedSubmission = SubmissionChange & { readonly name: string };

export type Submitter = {
  readonly read: () => SavedSubmission;
  /** Saves a change on this device, and sends it until the server has it. */
  readonly submit: (change: SubmissionChange) => void;
  /** Sends everything again. Call it whenever the server is a new one. */
  readonly resend: () => void;
};

type SubmitterOptions = {
  readonly workshop: string;
  readonly storage: DeviceStorage;
  readonly post: LiveConnection['post'];
  /** Called with the name that the server has assigned. */
  readonly onName: (name: string) => void;
  /** Called with what the server has accepted, and the participant's id there. */
  readonly onDelivered?: (submission: Submission, id: string) => void;
};

type Stored = { readonly workshop?: unknown; readonly news?: unknown } | null | undefined;

export const SUBMISSION_KEY = 'lockstep.said';

/** Keeps what a participant hands in, and delivers it. All tabs of a browser are one participant. */
export function createSubmitter({ workshop, storage, post, onName, onDelivered }: SubmitterOptions): Submitter {
  const parse = (stored: Stored) => parseSubmissionChange(JSON.stringify(stored?.news ?? {})) ?? {};
  const initial = migrateSubmission(SUBMISSION_KEY, storage.read(SUBMISSION_KEY)) as Stored;
  // From an earlier live session, only the name is kept.
  let latest: SubmissionChange = initial?.workshop === workshop ? parse(initial) : { name: parse(initial).name };
  let isDirty = false;
  let isSending = false;

  /** Reads the storage each time, so that a forgotten tab never sends an outdated bet. */
  function read(): SavedSubmission {
    const stored = readRoomValue(storage, SUBMISSION_KEY, workshop);
    if (stored !== undefined) latest = parse(stored);
    return { ...latest, name: latest.name ?? '' };
  }

  function save(change: SubmissionChange): void {
    const before = read();
    const submission = applyChange(applyChange(EMPTY_SUBMISSION, before), change);
    latest = { ...before, ...change, ...submission };
    writeRoomValue(storage, SUBMISSION_KEY, { workshop, news: latest });
  }

  async function send(): Promise<void> {
    isDirty = true;
    if (isSending) return;
    isSending = true;
    while (isDirty) {
      let sentName = '';
      let sent = EMPTY_SUBMISSION;
      const { reply } = await postUntilAnswered(() => {
        isDirty = false;
        const saved = read();
        sentName = saved.name;
        sent = applyChange(EMPTY_SUBMISSION, saved);
        return post('say', { name: sentName, ...sent } satisfies ParticipantUpdate);
      });
      if (reply !== undefined) onDelivered?.(sent, reply.id);
      // Keep a name that was entered while the request was in flight.
      if (reply === undefined || read().name !== sentName) continue;
      if (reply.name !== sentName) save({ name: reply.name });
      onName(reply.name);
    }
    isSending = false;
  }

  return {
    read,
    submit(change) {
      save(change);
      send();
    },
    resend: send,
  };
}
