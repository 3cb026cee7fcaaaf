import { type ParticipantUpdate, parseParticipantUpdate, type SubmissionChange } from '#runs/live-protocol/messages.ts';
import { applyChange, EMPTY_SUBMISSION } from '#runs/live-protocol/submissions.ts';

/** What a phone sends if this is its only change. */
export const toUpdate = (change: SubmissionChange = {}): ParticipantUpdate => ({
  name: change.name ?? '',
  ...applyChange(EMPTY_SUBMISSION, change),
});

/** Parses an otherwise valid update, so that only these fields can get it refused. */
export const parseUpdateWith = (fields: object): ParticipantUpdate | undefined =>
  parseParticipantUpdate(JSON.stringify({ ...toUpdate(), ...fields }));
