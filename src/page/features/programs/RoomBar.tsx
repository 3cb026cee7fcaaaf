import { useEffect } from 'react';
import { readFileReport } from '../../state/fileReports.ts';
import { fileTabStore } from '../../state/fileTab.ts';
import { type ParticipantSession, useParticipant } from '../../state/liveSession.ts';
import { toSubmittedProgram } from '../../state/programSubmission.ts';
import type { RunStore } from './pageStore.ts';

/** Whether the room has the participant's file, which another tab may have sent. */
function isWorkingOnFile(participant: ParticipantSession, programId: string): boolean {
  const file = readFileReport(programId);
  const sent = participant.findSentProgram(programId);
  if (file === undefined || sent === undefined || fileTabStore.getState().prefersDraft) return false;
  // A long file is sent without its code.
  return sent.code === undefined || sent.code === file.code;
}

/** In a live room, submits the participant's own code whenever it runs, and says so. `ParticipantProvider` submits a file. */
export function RoomBar({ store }: { readonly store: RunStore }) {
  const participant = useParticipant();
  const { program } = store;
  const isDraft = store.kind === 'browser' && store.getState().link === undefined;
  useEffect(() => {
    if (participant === undefined || !isDraft) return;
    const openedCode = store.getState().code;
    return store.subscribe(({ ranCode: code, results, failures, mistake }, before) => {
      const hasNewGrade = results !== before.results && Object.keys(results).length > 0;
      const hasNewMistake = mistake !== undefined && mistake !== before.mistake;
      if (!(hasNewGrade || hasNewMistake) || code === program.starter) return;
      // Each step runs the draft by itself, so only an edited draft replaces a file.
      if (code === openedCode && isWorkingOnFile(participant, program.id)) return;
      const { earlyLevel } = fileTabStore.getState();
      participant.reportProgram(
        toSubmittedProgram({ program: program.id, code, results, failures, mistake, earlyLevel }),
      );
    });
  }, [participant, isDraft, store, program]);
  const isOwn = isDraft || store.kind === 'served';
  return participant && <participant.ProgramBar programId={isOwn ? program.id : undefined} />;
}
