/* Traps that the recipes of several topics share. */

export const NEW_MESSAGE_ID_TRAP =
  'Deduplicate by the job’s own id in the body. A redriven or rescheduled copy has a new `MessageId`.';
