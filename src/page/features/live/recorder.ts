import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Poll, PresenterRun, SessionUpdate } from '#runs/live-protocol/messages.ts';
import { EMPTY_SUBMISSION, mergeSubmissions, splitIntoBatches } from '#runs/live-protocol/submissions.ts';
import type { ShownGame, ShownSetting } from '../lessons/tallies.ts';
import { addPoll, addQuestion, createRunTracker } from '../room/recordedRuns.ts';
import type { DeviceStorage } from './browserStorage.ts';
import { applyBettingStatus, type BettingStatus } from './closedBets.ts';
import { getServerId, type LiveConnection, postUntilAnswered } from './connection.ts';
import { createRecord, getRecordKey, readRecord, type WorkshopRecord } from './workshopRecord.ts';

export type Recorder = {
  readonly read: () => WorkshopRecord;
  readonly update: (change: Partial<WorkshopRecord>) => void;
  /** Records a run that is on the presenter's page, or updates its entry. */
  readonly recordRun: (opened: Scenario, links: PresenterRun, isPlaying: boolean) => void;
  /** Records that the room was asked a run's question. */
  readonly recordQuestion: (opened: Scenario) => void;
  readonly recordPoll: (poll: Poll) => void;
  readonly recordBettingStatus: (ask: string, status: BettingStatus) => void;
  readonly recordGame: (game: ShownGame) => void;
  readonly recordSetting: (setting: ShownSetting) => void;
  /** Records the submissions in an update, and hands the record to a server that has restarted. */
  readonly onUpdate: (update: SessionUpdate) => void;
};

type RecorderOptions = {
  readonly workshop: string;
  readonly storage: DeviceStorage;
  readonly post: LiveConnection['post'];
  /** Called after each write, with whether the browser has saved it. */
  readonly onWrite: (isSaved: boolean) => void;
};

/** Adds an entry, or updates it in its place. */
const addEntry = <Entry>(entries: readonly Entry[], added: Entry, getKey: (entry: Entry) => unknown) => [
  ...new Map([...entries, added].map((entry) => [getKey(entry), entry])).values(),
];

/** Keeps the record of a live session. Each change starts from the stored record, so several tabs can share it. */
export function createRecorder({ workshop, storage, post, onWrite }: RecorderOptions): Recorder {
  const key = getRecordKey(workshop);
  // Set a record aside that this release can't read, instead of overwriting it.
  if (readRecord(workshop, storage) === undefined && storage.read(key) !== undefined)
    storage.write(`${key}.unreadable`, storage.read(key));
  const initial = createRecord(workshop);
  const read = () => readRecord(workshop, storage) ?? initial;
  const trackRun = createRunTracker();
  let serverId: string | undefined;

  function update(change: Partial<WorkshopRecord>): void {
    const record = read();
    const next = { ...record, ...change };
    if (JSON.stringify(next) !== JSON.stringify(record))
      onWrite(storage.write(key, { ...next, updatedAtMs: Date.now() }));
  }

  async function restore(): Promise<void> {
    for (const batch of splitIntoBatches(read().submissions)) await postUntilAnswered(() => post('restore', batch));
  }

  return {
    read,
    update,
    recordRun: (opened, links, isPlaying) => update({ runs: trackRun(read().runs, opened, links, isPlaying) }),
    recordQuestion: (opened) => update({ asked: addQuestion(read().asked, opened) }),
    recordPoll: (poll) => update({ polls: addPoll(read().polls, poll) }),
    recordBettingStatus: (ask, status) => update({ closedBets: applyBettingStatus(read(), ask, status) }),
    recordGame: (game) => update({ games: addEntry(read().games, game, ({ rounds }) => rounds[0]?.key) }),
    recordSetting: (setting) => update({ settings: addEntry(read().settings, setting, ({ key }) => key) }),
    onUpdate(message) {
      if (message.submissions !== undefined) {
        // The server heard these from the participants after it started, so they are never older than the record.
        const { submissions } = read();
        const merged = Object.entries(message.submissions).map(
          ([id, submission]) => [id, mergeSubmissions(submissions[id] ?? EMPTY_SUBMISSION, submission)] as const,
        );
        update({ submissions: { ...submissions, ...Object.fromEntries(merged) } });
      }
      if (getServerId(message) !== serverId) restore();
      serverId = getServerId(message);
    },
  };
}
